/// The placement on which advice is based: the known one, or the scheduler's likeliest. Shards count from 0.
package struct AssumedPlacement: Codable, Sendable {
    package struct Server: Codable, Sendable {
        /// Omitted in a proposal that does not say which server goes where.
        @OmittedIfNil package var server: String?
        package var machine: String?
        package var master: Bool
        package var shard: Int

        package init(server: String? = nil, machine: String?, master: Bool, shard: Int) {
            self.server = server
            self.machine = machine
            self.master = master
            self.shard = shard
        }
    }

    package struct SlotRange: Codable, Sendable {
        package var shard: Int
        package var slots: String

        package init(shard: Int, slots: String) {
            self.shard = shard
            self.slots = slots
        }
    }

    package var known: Bool
    package var probability: Double
    /// The number of placements that were sampled; nil if all were enumerated.
    package var trials: Int?
    package var servers: [Server]
    package var slots: [SlotRange]?
    /// `cluster-require-full-coverage`.
    package var fullCoverage: Bool?
    /// The number of placements that are about as likely, if there are several.
    @OmittedIfNil package var alike: Int?

    package init(
        known: Bool, probability: Double, trials: Int?, servers: [Server], slots: [SlotRange]?, fullCoverage: Bool?,
        alike: Int? = nil
    ) {
        self.known = known
        self.probability = probability
        self.trials = trials
        self.servers = servers
        self.slots = slots
        self.fullCoverage = fullCoverage
        self.alike = alike
    }
}
