/// The placement and roles at the end of a scenario, over many runs.
package struct FinalPlacement: Codable, Sendable {
    package struct Machine: Codable, Sendable {
        package var name: String
        /// The mean number of masters.
        package var masters: Double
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
        package var slots: String
        package var master: String?
        package var machine: String?
        package var share: ShareValue

        package init(slots: String, master: String?, machine: String?, share: ShareValue) {
            self.slots = slots
            self.master = master
            self.machine = machine
            self.share = share
        }
    }

    package var replications: Int
    /// The number of workers.
    package var of: Int?
    package var anyFatal: ShareValue
    package var machines: [Machine]
    package var masters: [Master]?

    package init(replications: Int, of: Int?, anyFatal: ShareValue, machines: [Machine], masters: [Master]?) {
        self.replications = replications
        self.of = of
        self.anyFatal = anyFatal
        self.machines = machines
        self.masters = masters
    }
}
