import Documents

/// The shards, servers and workers that a future workload needs.
package struct FutureCapacity: Codable, Sendable {
    package struct Server: Codable, Sendable {
        /// The memory request, in bytes.
        package let memoryRequest: Double?
        /// The memory limit, in bytes.
        package let memoryLimit: Double?
        /// The value of `maxmemory`, in bytes.
        package let maxmemory: Double?
        /// The size of the volume, in bytes.
        package let volume: Double?
        /// The number of CPU cores.
        package let cores: Double?

    }

    package struct Worker: Codable, Sendable {
        /// The number of workers.
        package let count: Int
        /// The bytes of memory that each needs for its servers after another worker is lost.
        package let memory: Double?
        /// The cores that each needs for its servers after another worker is lost.
        package let cores: Double?
    }

    /// The time of `--in`, in months.
    package let months: Double
    /// The date that `months` corresponds to.
    package let date: String?
    /// The number of keys.
    package let keys: Double?
    /// The number of reads per second.
    package let readsPerSecond: Double?
    /// The number of writes per second.
    package let writesPerSecond: Double?
    /// The number of shards needed.
    package let shards: Int
    /// The number of servers needed.
    package let servers: Int
    /// The sizes that each server needs.
    package let server: Server
    /// The workers that are needed.
    package let worker: Worker
}
