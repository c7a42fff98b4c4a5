/// The probability of a rare event, estimated by importance sampling.
package struct RareResult: CommandResult {
    package static let format = "rehearse.rare/v1"

    package struct Cause: Codable, Sendable {
        package enum Direction: String, Codable, Sendable { case long, short }

        package var delay: String
        package var unusually: Direction
        package var draws: Double?

        package init(delay: String, unusually: Direction, draws: Double?) {
            self.delay = delay
            self.unusually = unusually
            self.draws = draws
        }
    }

    @Inline package var header: ResultHeader
    package var model: String
    package var scenario: String
    package var set: [String]
    package var seed: UInt64
    package var event: String
    package var replications: Int
    package var hits: Int
    package var effectiveHits: Double?
    /// The number of runs, including those of the search.
    package var searched: Int
    package var probability: Numeral?
    /// The two ends of the probability's 95 % interval.
    package var interval: [Numeral?]
    package var trusted: Bool
    package var meanLikelihoodRatio: Double?
    package var likelihoodRatioInterval: Bounds?
    /// An upper bound on the probability of cases that the sampling missed.
    package var unseenAtMost: Numeral?
    package var causes: [Cause]
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, model: String, scenario: String, set: [String], seed: UInt64, event: String,
        replications: Int, hits: Int, effectiveHits: Double?, searched: Int, probability: Numeral?,
        interval: [Numeral?], trusted: Bool, meanLikelihoodRatio: Double?, likelihoodRatioInterval: Bounds?,
        unseenAtMost: Numeral?, causes: [Cause], provenance: ResultProvenance
    ) {
        self.header = header
        self.model = model
        self.scenario = scenario
        self.set = set
        self.seed = seed
        self.event = event
        self.replications = replications
        self.hits = hits
        self.effectiveHits = effectiveHits
        self.searched = searched
        self.probability = probability
        self.interval = interval
        self.trusted = trusted
        self.meanLikelihoodRatio = meanLikelihoodRatio
        self.likelihoodRatioInterval = likelihoodRatioInterval
        self.unseenAtMost = unseenAtMost
        self.causes = causes
        self.provenance = provenance
    }
}
