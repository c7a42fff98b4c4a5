/// The probability of a rare event, estimated by importance sampling.
package struct RareResult: CommandResult {
    package static let format = "rehearse.rare/v1"

    package struct Cause: Codable, Sendable {
        package enum Direction: String, CaseIterable, Codable, Sendable { case long, short }

        /// The name of the delay.
        package var delay: String
        /// The direction in which it is unusual.
        package var unusually: Direction
        /// The number of extra draws of such a delay.
        package var draws: Double?

        package init(delay: String, unusually: Direction, draws: Double? = nil) {
            self.delay = delay
            self.unusually = unusually
            self.draws = draws
        }
    }

    @Inline package var header: ResultHeader
    /// The name of the model.
    package var model: String
    /// The name of the scenario.
    package var scenario: String
    /// The `--set` options.
    package var set: [String]
    /// The random seed.
    package var seed: UInt64
    /// The event of `--event`.
    package var event: String
    /// The number of runs for the estimate.
    package var replications: Int
    /// The number of runs with the event.
    package var hits: Int
    /// The effective sample size of the hits.
    package var effectiveHits: Double?
    /// The number of runs, including those of the search.
    package var searched: Int
    /// The estimated probability of the event.
    package var probability: Numeral?
    /// The two ends of the probability's 95 % interval.
    package var interval: [Numeral?]
    /// True from 20 effective hits on.
    package var trusted: Bool
    /// The mean weight of a run, which should be near 1.
    package var meanLikelihoodRatio: Double?
    /// The interval of `meanLikelihoodRatio`. As a sanity check, it should contain 1.
    package var likelihoodRatioInterval: Bounds?
    /// An upper bound on the probability that the event occurs without an unusual delay.
    package var unseenAtMost: Numeral?
    /// The delays that are unusual in the runs with the event, the strongest first.
    package var causes: [Cause]
    /// True if the command was interrupted, so that the result is incomplete.
    @OmittedIfNil package var interrupted: Bool?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, model: String, scenario: String, set: [String], seed: UInt64, event: String,
        replications: Int, hits: Int, effectiveHits: Double? = nil, searched: Int, probability: Numeral? = nil,
        interval: [Numeral?], trusted: Bool, meanLikelihoodRatio: Double? = nil, likelihoodRatioInterval: Bounds? = nil,
        unseenAtMost: Numeral? = nil, causes: [Cause], interrupted: Bool? = nil, provenance: ResultProvenance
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
        self.interrupted = interrupted
        self.provenance = provenance
    }
}
