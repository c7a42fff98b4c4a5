/// The load on one worker, with all workers up and after the loss of each other worker.
package struct WorkerUsage: Codable, Sendable {
    package struct Situation: Codable, Sendable {
        /// The worker that is lost; nil if all are up.
        package var lost: String?
        package var pods: Int
        package var masters: Int
        package var steady: Double?
        package var largest: Double?
        /// The peak memory if the lost worker's pods move here too.
        package var largestWithAll: Double?
        package var threads: Double?
        package var sent: Double?
        package var received: Double?
        package var shardsLost: Int

        package init(
            lost: String?, pods: Int, masters: Int, steady: Double?, largest: Double?, largestWithAll: Double?,
            threads: Double?, sent: Double?, received: Double?, shardsLost: Int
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

    package var name: String
    package var memory: Double?
    package var cores: Double?
    package var situations: [Situation]

    package init(name: String, memory: Double?, cores: Double?, situations: [Situation]) {
        self.name = name
        self.memory = memory
        self.cores = cores
        self.situations = situations
    }
}
