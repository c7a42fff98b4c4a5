/// The servers of each worker.
package struct ServerPlacement: Codable, Sendable {
    package struct Server: Codable, Sendable {
        /// The server's name.
        package var name: String
        /// The shard's number, from 1.
        package var shard: Int
        package var role: ServerRole

    }

    package struct Worker: Codable, Sendable {
        /// The worker's name.
        package var name: String
        /// The servers on this worker.
        package var servers: [Server]
    }

    /// The probability that the scheduler chooses this placement; 1 if it is known.
    package var probability: Double
    /// The workers with their servers.
    package var workers: [Worker]
    /// The number of servers without a worker.
    package var unplaced: Int?
}
