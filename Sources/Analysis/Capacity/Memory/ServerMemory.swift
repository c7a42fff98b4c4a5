import Glibc

/// The activities that have their own memory peak.
package enum MemoryState: String, Sendable, CaseIterable {
    case steady
    case doubling = "table doubling"
    case rewrite = "AOF rewrite"
    case snapshot
    case resync = "full resync"
}

/// One server's memory in one state, as named parts in bytes.
package struct MemoryStack: Sendable, Equatable {
    package struct Part: Sendable, Equatable {
        package let name: String
        package let bytes: Double
    }

    package let state: MemoryState
    package let parts: [Part]

    /// Resident bytes: what the kernel's OOM killer counts.
    package var resident: Double { parts.reduce(0) { $0 + $1.bytes } }
}

/// The memory of one server from what it holds and does. Bytes and seconds.
///
/// Constants are for 7.0.15 in cluster mode, measured by `measure-capacity`; the report shows their errors.
package struct ServerMemory: Sendable {
    /// The histogram of a command's latencies, which its first call makes (server.c, `latency-tracking`), and how many
    /// different commands applications use.
    package static let histogram = 24_600.0
    package static let commandsInUse = 20.0
    /// Code, stacks and libraries: resident beyond what the allocator gave out.
    package static let program = 5_800_000.0
    /// A connection that has been idle for some seconds, and one in use: buffers for queries and replies.
    package static let idleConnection = 2257.0
    package static let activeConnection = 38_090.0
    /// A connection counts as idle after 2 s (server.c, clientsCronResizeQueryBuffer).
    package static let idleAfter = 2.0
    /// A known node and its two links (cluster.h): 2 KiB of slots, names and buffers of 1 KiB.
    package static let peer = 5120.0

    /// `used_memory_startup`: tables of 16384 slots and shared objects.
    package var empty: Double
    package var keyspace: KeyspaceMemory
    /// See `SlotTables`.
    package var slotTables: Double
    package var fragmentation: Double
    package var connections: Double
    /// Requests per second on each connection.
    package var requestsPerConnection: Double
    package var peers: Double
    package var backlog: Double
    package var keys: Double
    /// Which pages its writes touch.
    package var copyOnWrite: CopyOnWrite
    package var writesPerSecond: Double
    /// Bytes of the replication stream.
    package var streamPerSecond: Double
    /// Seconds that a child needs to write the dataset to a file.
    package var childSeconds: Double
    package var resync: FullResync
    package var isMaster: Bool
    /// The hard limit of a replica's output buffer, and by default of the buffer on the replica;
    /// `infinity` without a limit.
    package var outputBufferLimit: Double

    /// The buffers of client connections: those used within 2 s are in full size.
    package var clients: Double {
        let active = 1 - exp(-requestsPerConnection * Self.idleAfter)
        return connections * (active * Self.activeConnection + (1 - active) * Self.idleConnection)
    }

    /// `used_memory` at rest, which counts against `maxmemory`. It includes the backlog, but not the replicas' output
    /// buffers beyond it (evict.c, freeMemoryGetNotCountedMemory).
    package var used: Double { fixed + slotTables + keyspace.total + clients + backlog }

    /// Memory without keys and clients.
    private var fixed: Double { empty + Self.histogram * Self.commandsInUse + peers * Self.peer }

    /// Resident bytes that a fork shares.
    package var heap: Double { used * fragmentation }

    /// The replication stream that accumulates during a full resync.
    package var resyncBuffer: Double { streamPerSecond * resync.seconds }

    /// The stack of every state, the steady state first.
    package var stacks: [MemoryStack] { MemoryState.allCases.map(stack) }

    /// The same server, if forks and full resyncs take `factor` times as long.
    func slowed(by factor: Double) -> ServerMemory {
        var slower = self
        slower.childSeconds *= factor
        slower.resync.seconds *= factor
        slower.resync.childSeconds *= factor
        return slower
    }

    private typealias Parts = [(name: String, bytes: Double)]

    package func stack(_ state: MemoryState) -> MemoryStack {
        let steady: Parts = [
            ("program and empty server", Self.program + fixed), ("tables of slots", slotTables),
            ("values", keyspace.values), ("keys and entries", keyspace.keys), ("hash tables", keyspace.tables),
            ("expiries", keyspace.expiries), ("client buffers", clients), ("replication backlog", backlog),
            ("fragmentation", used * (fragmentation - 1)),
        ]
        let extra: Parts =
            switch state {
            case .steady: []
            case .doubling: [("the next hash table", keyspace.nextDoubling)]
            case .rewrite, .snapshot: fork(withWritesOf: childSeconds)
            case .resync: isMaster ? sendingResync : receivingResync
            }
        let parts = (steady + extra).filter { $0.bytes > 0 }.map { MemoryStack.Part(name: $0.name, bytes: $0.bytes) }
        return MemoryStack(state: state, parts: parts)
    }

    /// The cost of a child that lives while the server applies the writes of this many seconds.
    private func fork(withWritesOf seconds: Double) -> Parts {
        let copied = copyOnWrite.duplicated(keys: keys, writes: writesPerSecond * seconds, fragmentation: fragmentation)
        return [("copy on write", copied), ("the child's page tables", CopyOnWrite.pageTables(resident: heap))]
    }

    private var bufferedStream: Double { min(resyncBuffer, outputBufferLimit) }

    /// The output buffer shares its memory with the backlog.
    private var sendingResync: Parts {
        fork(withWritesOf: resync.childSeconds) + [("replicas' output buffer", max(0, bufferedStream - backlog))]
    }

    /// The larger of a replica's two phases: loading the snapshot, and catching up while its own child lives.
    private var receivingResync: Parts {
        let buffered = resync.buffersOnReplica ? bufferedStream : 0
        let old = resync.keepsOldDataset ? (keyspace.total + slotTables) * fragmentation : 0
        let loading: Parts = [("the old dataset", old), ("buffered replication stream", buffered)]
        guard resync.replicaForks else { return loading }
        // The child keeps the old dataset alive, and freeing it may copy each of its pages. The buffer drains into the
        // backlog, which the resync has emptied.
        let catchingUp: Parts =
            [("the old dataset", 2 * old), ("buffered replication stream", max(0, buffered - backlog))]
            + fork(withWritesOf: resync.seconds + childSeconds)
        func sum(_ parts: Parts) -> Double { parts.reduce(0) { $0 + $1.bytes } }
        return sum(loading) > sum(catchingUp) ? loading : catchingUp
    }
}
