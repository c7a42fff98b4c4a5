/// The placement on which advice is based: the known one, or the scheduler's likeliest. Shards count from 0.
package struct AssumedPlacement: Codable, Sendable {
    package struct Server: Codable, Sendable {
        /// The server's name. It is omitted in a proposal that does not say which server goes where.
        @OmittedIfNil package var server: String?
        /// The server's worker.
        package var machine: String?
        /// True for a master, and false for a replica.
        package var master: Bool
        /// The shard's number, from 0.
        package var shard: Int

        package init(server: String? = nil, machine: String? = nil, master: Bool, shard: Int) {
            self.server = server
            self.machine = machine
            self.master = master
            self.shard = shard
        }

    }

    package struct SlotRange: Codable, Sendable {
        /// The shard's number, from 0.
        package var shard: Int
        /// The range of slots.
        package var slots: String

        package init(shard: Int, slots: String) {
            self.shard = shard
            self.slots = slots
        }

    }

    /// False if the placement is unknown, and this is the likeliest one.
    package var known: Bool
    /// The probability of this placement.
    package var probability: Double
    /// The number of placements that were sampled; nil if all were enumerated.
    package var trials: Int?
    /// The worker and the role of each server.
    package var servers: [Server]
    /// The slots of each shard.
    package var slots: [SlotRange]?
    /// True if `cluster-require-full-coverage` is on. All shards then refuse writes until each has a master.
    package var fullCoverage: Bool?
    /// The number of placements that are about as likely, if there are several.
    @OmittedIfNil package var alike: Int?

    package init(
        known: Bool, probability: Double, trials: Int? = nil, servers: [Server], slots: [SlotRange]? = nil,
        fullCoverage: Bool? = nil, alike: Int? = nil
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
