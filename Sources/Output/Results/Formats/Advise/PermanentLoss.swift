/// The effect of losing one server, worker or zone permanently, by the rules of the protocol.
package struct PermanentLoss: Codable, Sendable {
    /// Probabilities over all placements.
    package struct Probabilities: Codable, Sendable {
        package var losesMajority: Double?
        package var losesShard: Double?
        package var recovers: Double?
        package var recoversAfterFailover: Double?

        package init(losesMajority: Double?, losesShard: Double?, recovers: Double?, recoversAfterFailover: Double?) {
            self.losesMajority = losesMajority
            self.losesShard = losesShard
            self.recovers = recovers
            self.recoversAfterFailover = recoversAfterFailover
        }
    }

    package var name: String
    package var mastersLost: [String]
    package var votersLeft: Int
    package var quorum: Int
    package var shardsWithoutCopy: [String]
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
    package var kind: String
    package var label: String
    package var value: String
    package var machines: [String]

    package init(loss: PermanentLoss, kind: String, label: String, value: String, machines: [String]) {
        self.loss = loss
        self.kind = kind
        self.label = label
        self.value = value
        self.machines = machines
    }
}
