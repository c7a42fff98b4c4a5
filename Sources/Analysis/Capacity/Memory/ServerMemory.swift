import Glibc
import Statistics
import SystemModel

/// The activities that have their own memory peak.
package enum MemoryState: String, Sendable, CaseIterable {
    case steady
    case doubling = "table doubling"
    case rewrite = "AOF rewrite"
    case snapshot
    case resync = "full resync"
    /// A peak or a fork that the server has had. It is listed only if it exceeds all forecasts.
    case measured = "measured peak"
}

/// One server's memory in one state, as named parts in bytes.
package struct MemoryStack: Sendable, Equatable {
    package struct Part: Sendable, Equatable {
        package let name: String
        package let bytes: Double
    }

    package let state: MemoryState
    package let parts: [Part]

    /// Resident bytes, as counted by the kernel's OOM killer.
    package var resident: Double { parts.reduce(0) { $0 + $1.bytes } }
}

/// The memory model of one server, based on its data and activity. Units are bytes and seconds.
///
/// Constants are for 7.0.15 in cluster mode, measured by `measure-capacity`; the report shows their errors.
package struct ServerMemory: Sendable {
    /// The size of a command's latency histogram, allocated on its first call (server.c, `latency-tracking`), and the
    /// assumed number of distinct commands in use.
    package static let histogram = 24_600.0
    package static let commandsInUse = 20.0
    /// Code, stacks and libraries: resident memory outside the allocator.
    package static let program = 5_800_000.0
    /// The query and reply buffers of an idle connection and of an active one.
    package static let idleConnection = 2257.0
    package static let activeConnection = 38_090.0
    /// A connection counts as idle after 2 s (server.c, clientsCronResizeQueryBuffer).
    package static let idleAfter = 2.0
    /// The cost of a peer and its two bus links (cluster.h): a 2 KiB slot bitmap, names, and 1 KiB buffers.
    package static let peer = 5120.0

    /// `used_memory_startup`: tables of 16384 slots and shared objects.
    package var empty: Double
    package var keyspace: KeyspaceMemory
    /// See `SlotTables`.
    package var slotTables: Double
    /// Resident bytes per allocated byte; 1 means no fragmentation.
    package var fragmentation: Double
    package var connections: Double
    /// Requests per second on each connection.
    package var requestsPerConnection: Double
    /// The number of other servers in the cluster.
    package var peers: Double
    /// The size of the replication backlog.
    package var backlog: Double
    package var keys: Double
    /// The model of the pages that writes touch during a fork.
    package var copyOnWrite: CopyOnWrite
    package var writesPerSecond: Double
    /// Bytes per second of the replication stream.
    package var streamPerSecond: Double
    /// Seconds that a child needs to write the dataset to a file.
    package var childSeconds: Double
    package var resync: FullResync
    package var isMaster: Bool
    /// The states that the configuration allows, starting with the steady one.
    var states: [MemoryState] = MemoryState.allCases.filter { $0 != .measured }
    /// The files, if they are on a memory-backed volume. Unlike the page cache, they can't be reclaimed.
    package var filesInMemory: FileUse?
    var observed = ObservedMemory()
    var peaks = MeasuredPeaks()

    /// The buffers of client connections: those used in the last 2 s have their full size.
    package var clients: Double {
        let activeFraction = 1 - exp(-requestsPerConnection * Self.idleAfter)
        let perConnection = activeFraction * Self.activeConnection + (1 - activeFraction) * Self.idleConnection
        return max(observed.clients, connections * perConnection)
    }

    /// `used_memory` at rest, which counts against `maxmemory`. It includes the backlog, but not the replicas' output
    /// buffers beyond it (evict.c, freeMemoryGetNotCountedMemory).
    package var used: Double {
        fixedOverhead + slotTables + keyspace.total + clients + backlog + (observed.counted - observed.clients)
    }

    /// Memory without keys and clients.
    private var fixedOverhead: Double { empty + Self.histogram * Self.commandsInUse + peers * Self.peer }

    /// Resident bytes that a fork shares.
    package var heap: Double { used * fragmentation }

    /// The replication stream that accumulates during a full resync.
    package var resyncBuffer: Double { streamPerSecond * resync.seconds }

    /// The memory breakdown for each state, starting with the steady state.
    package var stacks: [MemoryStack] {
        let forecasts: [MemoryStack] = forecastStacks
        guard peaks.excess > 0 || peaks.copied > 0 else { return forecasts }
        let measured: MemoryStack = stack(.measured)
        return forecasts.contains { $0.resident >= measured.resident } ? forecasts : forecasts + [measured]
    }

    /// The resident bytes in the largest state that a new size must allow for, apart from the measured peak's excess.
    var largestToPlanFor: Double {
        let withFork = max(Self.sum(steadyParts), peaks.resident) + max(peaks.copied, peaks.copiedInBurst)
        return forecastStacks.map(\.resident).reduce(withFork, max)
    }

    private var forecastStacks: [MemoryStack] {
        let steady: [MemoryStack.Part] = Self.nonEmpty(steadyParts)
        return states.map { MemoryStack(state: $0, parts: steady + Self.nonEmpty(extraParts(in: $0))) }
    }

    /// The peak resident bytes without any failure: during an AOF rewrite or snapshot, if these are configured.
    var routinePeak: Double { stack(states.first { $0 == .rewrite || $0 == .snapshot } ?? .steady).resident }

    /// The same server, if forks and full resyncs take `factor` times as long.
    func slowed(by factor: Double) -> ServerMemory {
        var slower = self
        slower.childSeconds *= factor
        slower.resync.seconds *= factor
        slower.resync.childSeconds *= factor
        return slower
    }

    private typealias Parts = [(name: String, bytes: Double)]

    private var steadyParts: Parts {
        [
            ("program and empty server", Self.program + fixedOverhead), ("tables of slots", slotTables),
            ("values", keyspace.values), ("keys and entries", keyspace.keys), ("hash tables", keyspace.tables),
            ("expiries", keyspace.expiries), ("client buffers", clients), ("replication backlog", backlog),
            ("fragmentation", used * (fragmentation - 1)), ("files in memory", filesInMemory?.atRest ?? 0),
            ("cluster bus buffers", observed.links), ("cached scripts", observed.scripts),
            ("other measured memory", observed.other), ("buffers of replicas and the AOF", observed.buffers),
            ("other resident memory", observed.excess),
        ]
    }

    package func stack(_ state: MemoryState) -> MemoryStack {
        MemoryStack(state: state, parts: Self.nonEmpty(steadyParts + extraParts(in: state)))
    }

    private func extraParts(in state: MemoryState) -> Parts {
        switch state {
        case .steady: []
        case .doubling: [("the next hash table", keyspace.nextDoubling)]
        case .rewrite, .snapshot: forkParts(during: streamPerSecond * childSeconds) + newFile
        case .resync where isMaster:
            Self.larger(
                masterResyncPartsWithChild(streamPerSecond * resync.childSeconds), masterResyncParts(resyncBuffer))
        case .resync: replicaResyncParts(resyncBuffer)
        case .measured:
            [("measured resident memory", peaks.resident - Self.sum(steadyParts))].filter { $0.1 > 0 }
                + Self.larger([("copy on write of the last fork", peaks.copied)], [("used_memory_peak", peaks.excess)])
        }
    }

    private static func nonEmpty(_ parts: Parts) -> [MemoryStack.Part] {
        parts.compactMap { $0.bytes > 0 ? MemoryStack.Part(name: $0.name, bytes: $0.bytes) : nil }
    }

    /// How many bytes of the replication stream may accumulate before each phase of a full resync exceeds a limit.
    /// The value is -1 for a phase that exceeds the memory limit even without writes.
    func streamLimits(memoryLimit: Double?) -> ShardLoad.StreamLimits {
        var limits = ShardLoad.StreamLimits()
        limits.outputBuffer = resync.bufferCapacity
        guard let memoryLimit else { return limits }
        let freeBytes = memoryLimit - Self.sum(steadyParts)
        func limit(_ parts: (Double) -> Parts) -> Double {
            guard Self.sum(parts(0)) <= freeBytes else { return -1 }
            return Bisection.first(in: 1...1e15, within: 1.001) { Self.sum(parts($0)) > freeBytes } ?? .infinity
        }
        limits.masterWithChild = limit(masterResyncPartsWithChild)
        limits.master = limit(masterResyncParts)
        limits.replica = limit(replicaResyncParts)
        return limits
    }

    private static func sum(_ parts: Parts) -> Double { parts.reduce(0) { $0 + $1.bytes } }

    private static func larger(_ one: Parts, _ other: Parts) -> Parts { sum(one) > sum(other) ? one : other }

    /// A snapshot or a rewritten AOF exists beside the old one until it is complete.
    private var newFile: Parts {
        guard let files = filesInMemory else { return [] }
        let writesFiles = files.peak > 0
        return [("the new file in memory", writesFiles ? files.snapshot : 0)]
    }

    /// The memory cost of a fork during which the server applies this many bytes of writes.
    private func forkParts(during streamBytes: Double) -> Parts {
        let writes = streamPerSecond > 0 ? streamBytes / streamPerSecond * writesPerSecond : 0
        let copied = copyOnWrite.duplicated(keys: keys, writes: writes, fragmentation: fragmentation)
        return [("copy on write", copied), ("the child's page tables", CopyOnWrite.pageTables(resident: heap))]
    }

    /// A master's extra memory once this many bytes have been written since the fork. The replicas' output buffer
    /// shares memory with the backlog.
    private func masterResyncParts(_ streamBytes: Double) -> Parts {
        let bufferedOnMaster = min(streamBytes - resync.bufferOnReplica, resync.bufferOnMaster)
        return [("replicas' output buffer", max(0, bufferedOnMaster - backlog))]
    }

    private func masterResyncPartsWithChild(_ streamBytes: Double) -> Parts {
        forkParts(during: streamBytes) + masterResyncParts(streamBytes)
    }

    /// The larger of a replica's two phases: loading the snapshot, and catching up while its own child is running.
    private func replicaResyncParts(_ streamBytes: Double) -> Parts {
        let buffered = min(streamBytes, resync.bufferOnReplica)
        let oldDatasetBytes = resync.keepsOldDataset ? (keyspace.total + slotTables) * fragmentation : 0
        let loading: Parts =
            [("the old dataset", oldDatasetBytes), ("buffered replication stream", buffered)] + newFile
        guard resync.replicaForks else { return loading }
        // The child keeps the old dataset alive, and freeing it may copy each of its pages. The buffer drains into the
        // backlog, which the resync has emptied.
        let catchingUp: Parts =
            [("the old dataset", 2 * oldDatasetBytes), ("buffered replication stream", max(0, buffered - backlog))]
            + forkParts(during: streamBytes + streamPerSecond * childSeconds) + newFile
        return Self.larger(loading, catchingUp)
    }
}
