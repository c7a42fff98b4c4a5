extension Demand {
    /// Measurements that totals and formulas don't capture. They are lower bounds for the servers that showed them.
    package struct Observed: Sendable, Equatable {
        package var servers: [ObservedServer] = []
        /// The parts of a measured workload that the measurement could not quantify.
        package var gaps: [Gap] = []

        /// The servers' memory was measured, but not how high it has been.
        package var lacksPeaks: Bool {
            servers.contains { $0.residentMemory > 0 } && !servers.contains { $0.peakMemory > 0 }
        }

        package init() {}
    }

    /// A part of a workload that exists, but whose amount is unknown. The raw values appear in workload files.
    package enum Gap: String, Sendable, CaseIterable {
        case keys, valueSizes, requests, shards, replies, peaks
    }

    /// The state of one server when it was measured. Sizes are in bytes. An amount is 0 if it was not measured.
    package struct ObservedServer: Sendable, Hashable {
        /// Its address or pod; empty if unknown.
        package var name: String = ""
        /// The position of its shard in the order of the first slots; nil if unknown.
        package var shard: Int?
        package var isMaster: Bool = true

        package var keys: Double = 0
        /// The memory of its keys and values.
        package var dataMemory: Double = 0
        /// The memory that counts against `maxmemory`.
        package var usedMemory: Double = 0
        /// The parts of `usedMemory` that are not keys.
        package var clientMemory: Double = 0
        package var linkMemory: Double = 0
        package var scriptMemory: Double = 0
        package var otherMemory: Double = 0
        /// The output buffers of replicas and the AOF buffer, which don't count against `maxmemory`.
        package var bufferMemory: Double = 0
        package var residentMemory: Double = 0
        /// The resident memory that neither its allocations nor the workload's fragmentation explain.
        package var excessMemory: Double = 0
        /// Its `used_memory_peak`, and the part of that which `maxmemory` allowed, if it is far above today's use.
        package var peakMemory: Double = 0
        package var peakUsedMemory: Double = 0
        /// The memory that its last snapshot or AOF rewrite copied, and the seconds that this fork took.
        package var copiedMemory: Double = 0
        package var forkSeconds: Double = 0
        /// The writes since its start that neither its data nor its measured load explains.
        package var burstBytes: Double = 0
        /// The memory of its host, according to the server.
        package var hostMemory: Double = 0
        /// Its own `maxmemory` and `maxclients`, if they differ from the cluster's.
        package var maxMemory: Double = 0
        package var maxClients: Double = 0

        /// Client connections, and those of replicas and of the cluster bus.
        package var connections: Double = 0
        package var otherConnections: Double = 0

        /// Reads and writes per second.
        package var requests: Double = 0
        /// The CPU time of its main thread per second, and the part of it that reads and writes don't cause.
        package var cores: Double = 0
        package var otherCores: Double = 0
        /// The command that took most of that time; empty if unknown.
        package var command: String = ""

        /// It was refusing writes with OOM, refusing clients, or evicting keys.
        package var refusesWrites: Bool = false
        package var refusesClients: Bool = false
        package var evicts: Bool = false
        /// Its `aof_delayed_fsync` was rising.
        package var delaysFsyncs: Bool = false

        /// The most memory that it is known to have needed.
        package var neededMemory: Double { max(peakMemory, residentMemory + copiedMemory) }

        package init() {}
    }
}
