import SystemModel

/// The resources that one server uses for a workload. Bytes, and bytes per second.
package struct ServerUse: Sendable {
    package var server: ClusterSite.Server
    package let keys: Double
    /// The keys that it would hold without eviction, and those that it may not evict.
    let wantedKeys: Double
    let lastingKeys: Double
    package let reads: Double
    /// Client writes at a master, replicated writes at a replica.
    package let writes: Double
    package let memory: ServerMemory
    /// Resident bytes at rest, and the state in which it is largest.
    package let steady: Double
    package let largest: MemoryStack
    package let files: FileUse
    package let mainThread: Thread
    package let network: Network
    /// In seconds: the pause of a fork, and how long a replica may be disconnected before it needs a full resync.
    package let forkPause: Double
    package let backlogSeconds: Double
    /// The measurements of the servers with its shard and role.
    let observed: [Demand.ObservedServer]

    package struct Thread: Sendable {
        /// The cores that it needs if every turn of its event loop is full; can exceed 1.
        package let leastCores: Double
        /// The cores that it takes if nothing limits it.
        package let cores: Double
        /// The fraction of its time that it waits for fsyncs if every turn is full.
        package let waiting: Double
    }

    /// The load of its main thread, as a fraction of the load that saturates it on a core of its own; can exceed 1.
    package var thread: Double { mainThread.leastCores + mainThread.waiting }

    /// Bytes per second in and out of a server, without its storage.
    package struct Network: Sendable, Equatable {
        package var clientsIn = 0.0
        package var clientsOut = 0.0
        package var replicationIn = 0.0
        package var replicationOut = 0.0
        package var bus = 0.0

        package var received: Double { clientsIn + replicationIn + bus }
        package var sent: Double { clientsOut + replicationOut + bus }
    }

    package func stacks() -> [MemoryStack] { memory.stacks }
}
