/// The load on one worker, with all workers up and after the loss of each other worker.
package struct WorkerUsage: Codable, Sendable {
    package struct Situation: Codable, Sendable {
        /// The worker that is lost; nil if all are up.
        package var lost: String?
        /// The number of the worker's own pods.
        package var pods: Int
        /// The number of masters on the worker.
        package var masters: Int
        /// The memory in normal use, in bytes.
        package var steady: Double?
        /// The memory in use with each of these pods at its peak, in bytes.
        package var largest: Double?
        /// The peak memory including the lost pods that are recreated here, in bytes.
        package var largestWithAll: Double?
        /// The total utilisation of the servers' main threads, in cores.
        package var threads: Double?
        /// The bytes sent per second.
        package var sent: Double?
        /// The bytes received per second.
        package var received: Double?
        /// The number of shards that have no server left.
        package var shardsLost: Int

        package init(
            lost: String? = nil, pods: Int, masters: Int, steady: Double? = nil, largest: Double? = nil,
            largestWithAll: Double? = nil, threads: Double? = nil, sent: Double? = nil, received: Double? = nil,
            shardsLost: Int
        ) {
            self.lost = lost
            self.pods = pods
            self.masters = masters
            self.steady = steady
            self.largest = largest
            self.largestWithAll = largestWithAll
            self.threads = threads
            self.sent = sent
            self.received = received
            self.shardsLost = shardsLost
        }
    }

    /// The worker's name.
    package var name: String
    /// The worker's memory, in bytes.
    package var memory: Double?
    /// The number of its CPU cores.
    package var cores: Double?
    /// The load with all workers up, and with each other worker lost.
    package var situations: [Situation]

    package init(name: String, memory: Double? = nil, cores: Double? = nil, situations: [Situation]) {
        self.name = name
        self.memory = memory
        self.cores = cores
        self.situations = situations
    }
}
