/// The servers of each worker.
package struct ServerPlacement: Codable, Sendable {
    package struct Server: Codable, Sendable {
        /// The server's name.
        package var name: String
        /// The shard's number, from 1.
        package var shard: Int
        package var role: ServerRole

        package init(name: String, shard: Int, role: ServerRole) {
            self.name = name
            self.shard = shard
            self.role = role
        }

    }

    package struct Worker: Codable, Sendable {
        /// The worker's name.
        package var name: String
        /// The servers on this worker.
        package var servers: [Server]

        package init(name: String, servers: [Server]) {
            self.name = name
            self.servers = servers
        }
    }

    /// The probability that the scheduler chooses this placement; 1 if it is known.
    package var probability: Double
    /// The workers with their servers.
    package var workers: [Worker]
    /// The number of servers without a worker.
    package var unplaced: Int?

    package init(probability: Double, workers: [Worker], unplaced: Int? = nil) {
        self.probability = probability
        self.workers = workers
        self.unplaced = unplaced
    }
}
