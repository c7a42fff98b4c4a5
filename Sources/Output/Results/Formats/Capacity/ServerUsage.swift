// One entry of `CapacityResult.servers`, computed for today's workload. A snapshot is an RDB file, and "table doubling"
// is the resizing of the hash table of keys.

/// The memory, files and traffic of one server.
package struct ServerUsage: Codable, Sendable {
    package struct MemoryPart: Codable, Sendable {
        /// The purpose of the memory.
        package var name: String
        /// Its size in bytes.
        package var bytes: Double

        package init(name: String, bytes: Double) {
            self.name = name
            self.bytes = bytes
        }
    }

    /// The resident memory in one state, such as an AOF rewrite.
    package struct MemoryState: Codable, Sendable {
        /// `steady`, `table doubling`, `AOF rewrite`, `snapshot`, `full resync` or `measured peak`.
        package var state: String
        /// The resident memory, in bytes.
        package var resident: Double
        /// The parts of the resident memory.
        package var parts: [MemoryPart]

        package init(state: String, resident: Double, parts: [MemoryPart]) {
            self.state = state
            self.resident = resident
            self.parts = parts
        }
    }

    package struct Memory: Codable, Sendable {
        /// The memory request, in bytes.
        package var request: Double?
        /// The memory limit, in bytes.
        package var limit: Double?
        /// The value of `maxmemory`, in bytes.
        package var maxmemory: Double?
        /// The value of `used_memory`, in bytes.
        package var used: Double
        package var states: [MemoryState]

        package init(
            request: Double? = nil, limit: Double? = nil, maxmemory: Double? = nil, used: Double, states: [MemoryState]
        ) {
            self.request = request
            self.limit = limit
            self.maxmemory = maxmemory
            self.used = used
            self.states = states
        }
    }

    package struct Files: Codable, Sendable {
        /// The size of the volume, in bytes.
        package var volume: Double?
        /// The size of a snapshot, in bytes.
        package var snapshot: Double?
        /// The size of an older snapshot that is kept beside the AOF, in bytes.
        package var kept: Double?
        /// The largest size of the AOF, in bytes.
        package var largestAppendOnly: Double?
        /// The peak size of all files during an AOF rewrite, in bytes.
        package var rewritePeak: Double?
        /// The peak size of all files during a snapshot, in bytes.
        package var snapshotPeak: Double?
        /// The growth of the AOF, in bytes per second.
        package var growthPerSecond: Double?
        /// The number of AOF rewrites per day.
        package var rewritesPerDay: Double?
        /// The number of snapshots per day.
        package var snapshotsPerDay: Double?
        /// The bytes written to storage per second.
        package var writtenPerSecond: Double?

        package init(
            volume: Double? = nil, snapshot: Double? = nil, kept: Double? = nil, largestAppendOnly: Double? = nil,
            rewritePeak: Double? = nil, snapshotPeak: Double? = nil, growthPerSecond: Double? = nil,
            rewritesPerDay: Double? = nil, snapshotsPerDay: Double? = nil, writtenPerSecond: Double? = nil
        ) {
            self.volume = volume
            self.snapshot = snapshot
            self.kept = kept
            self.largestAppendOnly = largestAppendOnly
            self.rewritePeak = rewritePeak
            self.snapshotPeak = snapshotPeak
            self.growthPerSecond = growthPerSecond
            self.rewritesPerDay = rewritesPerDay
            self.snapshotsPerDay = snapshotsPerDay
            self.writtenPerSecond = writtenPerSecond
        }
    }

    package struct Network: Codable, Sendable {
        /// The bytes per second received from clients.
        package var clientsIn: Double?
        /// The bytes per second sent to clients.
        package var clientsOut: Double?
        /// The bytes per second received from the master.
        package var replicationIn: Double?
        /// The bytes per second sent to replicas.
        package var replicationOut: Double?
        /// The bytes per second received on the cluster bus.
        package var busIn: Double?
        /// The bytes per second sent on the cluster bus.
        package var busOut: Double?

        package init(
            clientsIn: Double? = nil, clientsOut: Double? = nil, replicationIn: Double? = nil,
            replicationOut: Double? = nil, busIn: Double? = nil, busOut: Double? = nil
        ) {
            self.clientsIn = clientsIn
            self.clientsOut = clientsOut
            self.replicationIn = replicationIn
            self.replicationOut = replicationOut
            self.busIn = busIn
            self.busOut = busOut
        }
    }

    /// The server's name.
    package var name: String
    /// The shard's number, from 0.
    package var shard: Int
    package var role: ServerRole
    /// The server's worker.
    package var worker: String?
    /// The number of keys.
    package var keys: Double
    /// The number of reads per second.
    package var readsPerSecond: Double
    /// The number of writes per second.
    package var writesPerSecond: Double
    /// The memory settings, and the memory in use.
    package var memory: Memory
    /// The utilisation of the main thread, as a fraction.
    package var thread: Double?
    /// The duration of a fork, in seconds.
    package var forkPause: Double?
    /// The time that the replication backlog covers, in seconds.
    package var backlogSeconds: Double?
    /// The use of storage.
    package var files: Files
    /// The network traffic.
    package var network: Network

    package init(
        name: String, shard: Int, role: ServerRole, worker: String? = nil, keys: Double, readsPerSecond: Double,
        writesPerSecond: Double, memory: Memory, thread: Double? = nil, forkPause: Double? = nil,
        backlogSeconds: Double? = nil, files: Files, network: Network
    ) {
        self.name = name
        self.shard = shard
        self.role = role
        self.worker = worker
        self.keys = keys
        self.readsPerSecond = readsPerSecond
        self.writesPerSecond = writesPerSecond
        self.memory = memory
        self.thread = thread
        self.forkPause = forkPause
        self.backlogSeconds = backlogSeconds
        self.files = files
        self.network = network
    }
}
