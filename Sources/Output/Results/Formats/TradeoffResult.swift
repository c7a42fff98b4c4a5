/// Downtime against false failovers, for several node timeouts. Timeouts are in ms.
package struct TradeoffResult: CommandResult {
    package static let format = "rehearse.tradeoff/v1"

    package struct Cause: Codable, Sendable {
        /// The kind of event.
        package var cause: String
        /// The display text.
        package var words: String?
        /// The number of such events per month.
        package var eventsPerMonth: Double
        /// The probability that one event causes a false failover.
        package var probability: EstimateValue
        /// The number of false failovers that they cause per month.
        package var perMonth: EstimateValue

        package init(
            cause: String, words: String? = nil, eventsPerMonth: Double, probability: EstimateValue,
            perMonth: EstimateValue
        ) {
            self.cause = cause
            self.words = words
            self.eventsPerMonth = eventsPerMonth
            self.probability = probability
            self.perMonth = perMonth
        }
    }

    package struct Point: Codable, Sendable {
        /// The value of `cluster-node-timeout`, in ms.
        package var timeout: Int
        /// The downtime after the loss of a master, in ms.
        package var outage: DurationSummary
        /// The runs in which a replica is promoted.
        package var promoted: ShareValue
        /// The number of false failovers per month. Each run finds the shortest pause that causes a failover, among 32
        /// lengths from 0.8 to 4 timeouts. The lengths are weighted by the environment's distribution.
        package var falseFailoversPerMonth: EstimateValue
        /// The false failovers by cause.
        package var causes: [Cause]

        package init(
            timeout: Int, outage: DurationSummary, promoted: ShareValue, falseFailoversPerMonth: EstimateValue,
            causes: [Cause]
        ) {
            self.timeout = timeout
            self.outage = outage
            self.promoted = promoted
            self.falseFailoversPerMonth = falseFailoversPerMonth
            self.causes = causes
        }

    }

    @Inline package var header: ResultHeader
    @Inline package var study: StudySummary
    /// The model's `cluster-node-timeout`, in ms.
    package var modelTimeout: Int
    /// The recommended timeout; nil if the curve has no knee. The knee is the point farthest below the curve's chord,
    /// with downtime and the logarithm of false failovers each scaled from 0 to 1. The model's own timeout is kept if
    /// it is within 0.08 of that. Without `--runs`, it comes from the same runs as in the overview and `advise`.
    package var knee: Int?
    /// The shortest timeout with less than one false failover a month.
    package var shortestQuiet: Int?
    /// The result for each timeout.
    package var points: [Point]
    @Inline package var advice: ChangeAdvice
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, modelTimeout: Int, knee: Int? = nil, shortestQuiet: Int? = nil,
        points: [Point], advice: ChangeAdvice, provenance: ResultProvenance
    ) {
        self.header = header
        self.study = study
        self.modelTimeout = modelTimeout
        self.knee = knee
        self.shortestQuiet = shortestQuiet
        self.points = points
        self.advice = advice
        self.provenance = provenance
    }
}
