/// The shards, servers and workers that a future workload needs.
package struct FutureCapacity: Codable, Sendable {
    package struct Server: Codable, Sendable {
        /// The memory request, in bytes.
        package var memoryRequest: Double?
        /// The memory limit, in bytes.
        package var memoryLimit: Double?
        /// The value of `maxmemory`, in bytes.
        package var maxmemory: Double?
        /// The size of the volume, in bytes.
        package var volume: Double?
        /// The number of CPU cores.
        package var cores: Double?

        package init(
            memoryRequest: Double? = nil, memoryLimit: Double? = nil, maxmemory: Double? = nil, volume: Double? = nil,
            cores: Double? = nil
        ) {
            self.memoryRequest = memoryRequest
            self.memoryLimit = memoryLimit
            self.maxmemory = maxmemory
            self.volume = volume
            self.cores = cores
        }

    }

    package struct Worker: Codable, Sendable {
        /// The number of workers.
        package var count: Int
        /// The bytes of memory that each needs for its servers after another worker is lost.
        package var memory: Double?
        /// The cores that each needs for its servers after another worker is lost.
        package var cores: Double?

        package init(count: Int, memory: Double? = nil, cores: Double? = nil) {
            self.count = count
            self.memory = memory
            self.cores = cores
        }
    }

    /// The time of `--in`, in months.
    package var months: Double
    /// The date that `months` corresponds to.
    package var date: String?
    /// The number of keys.
    package var keys: Double?
    /// The number of reads per second.
    package var readsPerSecond: Double?
    /// The number of writes per second.
    package var writesPerSecond: Double?
    /// The number of shards needed.
    package var shards: Int
    /// The number of servers needed.
    package var servers: Int
    /// The sizes that each server needs.
    package var server: Server
    /// The workers that are needed.
    package var worker: Worker

    package init(
        months: Double, date: String? = nil, keys: Double? = nil, readsPerSecond: Double? = nil,
        writesPerSecond: Double? = nil, shards: Int, servers: Int, server: Server, worker: Worker
    ) {
        self.months = months
        self.date = date
        self.keys = keys
        self.readsPerSecond = readsPerSecond
        self.writesPerSecond = writesPerSecond
        self.shards = shards
        self.servers = servers
        self.server = server
        self.worker = worker
    }
}
