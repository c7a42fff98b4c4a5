import Documents

/// The load on one worker, with all workers up and after the loss of each other worker.
package struct WorkerUsage: Codable, Sendable {
    package struct Situation: Codable, Sendable {
        /// The worker that is lost; nil if all are up.
        package let lost: String?
        /// The number of the worker's own pods.
        package let pods: Int
        /// The number of masters on the worker.
        package let masters: Int
        /// The memory in normal use, in bytes.
        package let steady: Double?
        /// The memory in use with each of these pods at its peak, in bytes.
        package let largest: Double?
        /// The peak memory including the lost pods that are recreated here, in bytes.
        package let largestWithAll: Double?
        /// The total utilisation of the servers' main threads, in cores.
        package let threads: Double?
        /// The bytes sent per second.
        package let sent: Double?
        /// The bytes received per second.
        package let received: Double?
        /// The number of shards that have no server left.
        package let shardsLost: Int
    }

    /// The worker's name.
    package let name: String
    /// The worker's memory, in bytes.
    package let memory: Double?
    /// The number of its CPU cores.
    package let cores: Double?
    /// The load with all workers up, and with each other worker lost.
    package let situations: [Situation]
}
