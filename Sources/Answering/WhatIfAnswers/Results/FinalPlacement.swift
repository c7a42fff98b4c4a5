package import Documents

/// The placement and roles at the end of a scenario, over many runs.
package struct FinalPlacement: Codable, Sendable {
    package struct Machine: Codable, Sendable {
        /// The worker's name.
        package var name: String
        /// The mean number of masters.
        package var masters: Double
        /// The mean number of replicas.
        package var replicas: Double
        /// The runs in which this worker is a single point of failure.
        package var fatal: ShareValue

        package init(name: String, masters: Double, replicas: Double, fatal: ShareValue) {
            self.name = name
            self.masters = masters
            self.replicas = replicas
            self.fatal = fatal
        }

    }

    /// The most frequent master of a slot range.
    package struct Master: Codable, Sendable {
        /// The range of slots.
        package var slots: String
        /// The master's name; nil if the slots are down.
        package var master: String?
        /// The master's worker.
        package var machine: String?
        /// The runs that end this way.
        package var share: ShareValue
    }

    /// The number of runs analysed: at most the first 200.
    package var replications: Int
    /// The number of workers.
    package var of: Int?
    /// The runs in which at least one worker is a single point of failure.
    package var anyFatal: ShareValue
    /// The final state of each worker.
    package var machines: [Machine]
    package var masters: [Master]?
}
