/// The shards, servers and workers that a future workload needs.
package struct FutureCapacity: Codable, Sendable {
    package struct Server: Codable, Sendable {
        package var memoryRequest: Double?
        package var memoryLimit: Double?
        package var maxmemory: Double?
        package var volume: Double?
        package var cores: Double?

        package init(memoryRequest: Double?, memoryLimit: Double?, maxmemory: Double?, volume: Double?, cores: Double?)
        {
            self.memoryRequest = memoryRequest
            self.memoryLimit = memoryLimit
            self.maxmemory = maxmemory
            self.volume = volume
            self.cores = cores
        }
    }

    package struct Worker: Codable, Sendable {
        package var count: Int
        package var memory: Double?
        package var cores: Double?

        package init(count: Int, memory: Double?, cores: Double?) {
            self.count = count
            self.memory = memory
            self.cores = cores
        }
    }

    package var months: Double
    package var date: String?
    package var keys: Double?
    package var readsPerSecond: Double?
    package var writesPerSecond: Double?
    package var shards: Int
    package var servers: Int
    package var server: Server
    package var worker: Worker

    package init(
        months: Double, date: String?, keys: Double?, readsPerSecond: Double?, writesPerSecond: Double?, shards: Int,
        servers: Int, server: Server, worker: Worker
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
