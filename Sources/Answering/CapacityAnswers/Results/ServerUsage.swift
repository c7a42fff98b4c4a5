package import Documents

// One entry of `CapacityResult.servers`, computed for today's workload. A snapshot is an RDB file, and "table doubling"
// is the resizing of the hash table of keys.

/// The memory, files and traffic of one server.
package struct ServerUsage: Codable, Sendable {
    package struct MemoryPart: Codable, Sendable {
        /// The purpose of the memory.
        package let name: String
        /// Its size in bytes.
        package let bytes: Double
    }

    /// The resident memory in one state, such as an AOF rewrite.
    package struct MemoryState: Codable, Sendable {
        /// `steady`, `table doubling`, `AOF rewrite`, `snapshot`, `full resync` or `measured peak`.
        package let state: String
        /// The resident memory, in bytes.
        package let resident: Double
        /// The parts of the resident memory.
        package let parts: [MemoryPart]
    }

    package struct Memory: Codable, Sendable {
        /// The memory request, in bytes.
        package let request: Double?
        /// The memory limit, in bytes.
        package let limit: Double?
        /// The value of `maxmemory`, in bytes.
        package let maxmemory: Double?
        /// The value of `used_memory`, in bytes.
        package let used: Double
        package let states: [MemoryState]
    }

    package struct Files: Codable, Sendable {
        /// The size of the volume, in bytes.
        package let volume: Double?
        /// The size of a snapshot, in bytes.
        package let snapshot: Double?
        /// The size of an older snapshot that is kept beside the AOF, in bytes.
        package let kept: Double?
        /// The largest size of the AOF, in bytes.
        package let largestAppendOnly: Double?
        /// The peak size of all files during an AOF rewrite, in bytes.
        package let rewritePeak: Double?
        /// The peak size of all files during a snapshot, in bytes.
        package let snapshotPeak: Double?
        /// The growth of the AOF, in bytes per second.
        package let growthPerSecond: Double?
        /// The number of AOF rewrites per day.
        package let rewritesPerDay: Double?
        /// The number of snapshots per day.
        package let snapshotsPerDay: Double?
        /// The bytes written to storage per second.
        package let writtenPerSecond: Double?
    }

    package struct Network: Codable, Sendable {
        /// The bytes per second received from clients.
        package let clientsIn: Double?
        /// The bytes per second sent to clients.
        package let clientsOut: Double?
        /// The bytes per second received from the master.
        package let replicationIn: Double?
        /// The bytes per second sent to replicas.
        package let replicationOut: Double?
        /// The bytes per second received on the cluster bus.
        package let busIn: Double?
        /// The bytes per second sent on the cluster bus.
        package let busOut: Double?
    }

    /// The server's name.
    package let name: String
    /// The shard's number, from 0.
    package let shard: Int
    package let role: ServerRole
    /// The server's worker.
    package let worker: String?
    /// The number of keys.
    package let keys: Double
    /// The number of reads per second.
    package let readsPerSecond: Double
    /// The number of writes per second.
    package let writesPerSecond: Double
    /// The memory settings, and the memory in use.
    package let memory: Memory
    /// The utilisation of the main thread, as a fraction.
    package let thread: Double?
    /// The duration of a fork, in seconds.
    package let forkPause: Double?
    /// The time that the replication backlog covers, in seconds.
    package let backlogSeconds: Double?
    /// The use of storage.
    package let files: Files
    /// The network traffic.
    package let network: Network
}
