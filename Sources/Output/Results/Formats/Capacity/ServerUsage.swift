/// The memory, files and traffic of one server.
package struct ServerUsage: Codable, Sendable {
    package struct MemoryPart: Codable, Sendable {
        package var name: String
        package var bytes: Double

        package init(name: String, bytes: Double) {
            self.name = name
            self.bytes = bytes
        }
    }

    /// The resident memory in one state, such as an AOF rewrite.
    package struct MemoryState: Codable, Sendable {
        package var state: String
        package var resident: Double
        package var parts: [MemoryPart]

        package init(state: String, resident: Double, parts: [MemoryPart]) {
            self.state = state
            self.resident = resident
            self.parts = parts
        }
    }

    package struct Memory: Codable, Sendable {
        package var request: Double?
        package var limit: Double?
        package var maxmemory: Double?
        package var used: Double
        package var states: [MemoryState]

        package init(request: Double?, limit: Double?, maxmemory: Double?, used: Double, states: [MemoryState]) {
            self.request = request
            self.limit = limit
            self.maxmemory = maxmemory
            self.used = used
            self.states = states
        }
    }

    package struct Files: Codable, Sendable {
        package var volume: Double?
        package var snapshot: Double?
        /// The size of an older snapshot that is kept.
        package var kept: Double?
        package var largestAppendOnly: Double?
        package var rewritePeak: Double?
        package var snapshotPeak: Double?
        package var growthPerSecond: Double?
        package var rewritesPerDay: Double?
        package var snapshotsPerDay: Double?
        package var writtenPerSecond: Double?

        package init(
            volume: Double?, snapshot: Double?, kept: Double?, largestAppendOnly: Double?, rewritePeak: Double?,
            snapshotPeak: Double?, growthPerSecond: Double?, rewritesPerDay: Double?, snapshotsPerDay: Double?,
            writtenPerSecond: Double?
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
        package var clientsIn: Double?
        package var clientsOut: Double?
        package var replicationIn: Double?
        package var replicationOut: Double?
        package var busIn: Double?
        package var busOut: Double?

        package init(
            clientsIn: Double?, clientsOut: Double?, replicationIn: Double?, replicationOut: Double?, busIn: Double?,
            busOut: Double?
        ) {
            self.clientsIn = clientsIn
            self.clientsOut = clientsOut
            self.replicationIn = replicationIn
            self.replicationOut = replicationOut
            self.busIn = busIn
            self.busOut = busOut
        }
    }

    package var name: String
    package var shard: Int
    package var role: ServerRole
    package var worker: String?
    package var keys: Double
    package var readsPerSecond: Double
    package var writesPerSecond: Double
    package var memory: Memory
    /// The utilisation of the main thread.
    package var thread: Double?
    package var forkPause: Double?
    package var backlogSeconds: Double?
    package var files: Files
    package var network: Network

    package init(
        name: String, shard: Int, role: ServerRole, worker: String?, keys: Double, readsPerSecond: Double,
        writesPerSecond: Double, memory: Memory, thread: Double?, forkPause: Double?, backlogSeconds: Double?,
        files: Files, network: Network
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
