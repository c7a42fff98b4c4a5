/// The effect of losing one server, worker or zone permanently, by the rules of the protocol.
package struct PermanentLoss: Codable, Sendable {
    /// Probabilities over all placements.
    package struct Probabilities: Codable, Sendable {
        /// The probability that too few masters remain for a quorum.
        package var losesMajority: Double?
        /// The probability that some shard has no server left.
        package var losesShard: Double?
        /// The probability that all slots accept writes again.
        package var recovers: Double?
        /// The probability of recovery if one failover to a random replica came before the loss.
        package var recoversAfterFailover: Double?

        package init(
            losesMajority: Double? = nil, losesShard: Double? = nil, recovers: Double? = nil,
            recoversAfterFailover: Double? = nil
        ) {
            self.losesMajority = losesMajority
            self.losesShard = losesShard
            self.recovers = recovers
            self.recoversAfterFailover = recoversAfterFailover
        }
    }

    /// The name of the server, worker or zone.
    package var name: String
    /// The masters that are lost.
    package var mastersLost: [String]
    /// The number of masters that can still vote.
    package var votersLeft: Int
    /// The number of votes that a failover needs.
    package var quorum: Int
    /// The shards that have no server left, named by their masters.
    package var shardsWithoutCopy: [String]
    /// True if all slots accept writes again, with the simulated roles.
    package var recovers: Bool
    package var probabilities: Probabilities
    /// The replicas whose promotion would make this loss fatal.
    package var fatalAfterPromotionOf: [String]
    @Inline package var verdict: VerdictValue
    /// The fraction of runs that survive; present only if the simulation contradicts the rules.
    @OmittedIfNil package var simulated: Double?

    package init(
        name: String, mastersLost: [String], votersLeft: Int, quorum: Int, shardsWithoutCopy: [String], recovers: Bool,
        probabilities: Probabilities, fatalAfterPromotionOf: [String], verdict: VerdictValue, simulated: Double? = nil
    ) {
        self.name = name
        self.mastersLost = mastersLost
        self.votersLeft = votersLeft
        self.quorum = quorum
        self.shardsWithoutCopy = shardsWithoutCopy
        self.recovers = recovers
        self.probabilities = probabilities
        self.fatalAfterPromotionOf = fatalAfterPromotionOf
        self.verdict = verdict
        self.simulated = simulated
    }
}

/// The loss of a zone or another fault domain, with all its workers.
package struct ZoneLoss: Codable, Sendable {
    @Inline package var loss: PermanentLoss
    /// The kind of fault domain, such as `zone` or `rack`.
    package var kind: String
    /// The label that assigns workers to it.
    package var label: String
    /// The value of that label.
    package var value: String
    /// The names of its workers.
    package var machines: [String]

    package init(loss: PermanentLoss, kind: String, label: String, value: String, machines: [String]) {
        self.loss = loss
        self.kind = kind
        self.label = label
        self.value = value
        self.machines = machines
    }
}
