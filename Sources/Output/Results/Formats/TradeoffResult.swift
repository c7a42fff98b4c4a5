/// Downtime against false failovers, for several node timeouts. Timeouts are in ms.
package struct TradeoffResult: CommandResult {
    package static let format = "rehearse.tradeoff/v1"

    package struct Cause: Codable, Sendable {
        package var cause: String
        package var words: String?
        package var eventsPerMonth: Double
        /// The probability that one event causes a false failover.
        package var probability: EstimateValue
        package var perMonth: EstimateValue

        package init(
            cause: String, words: String?, eventsPerMonth: Double, probability: EstimateValue, perMonth: EstimateValue
        ) {
            self.cause = cause
            self.words = words
            self.eventsPerMonth = eventsPerMonth
            self.probability = probability
            self.perMonth = perMonth
        }
    }

    package struct Point: Codable, Sendable {
        package var timeout: Int
        package var outage: DurationSummary
        package var promoted: ShareValue
        package var falseFailoversPerMonth: EstimateValue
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
    package var modelTimeout: Int
    /// The timeout at which the curve bends.
    package var knee: Int?
    /// The shortest timeout with less than one false failover a month.
    package var shortestQuiet: Int?
    package var points: [Point]
    @Inline package var advice: ChangeAdvice
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, modelTimeout: Int, knee: Int?, shortestQuiet: Int?, points: [Point],
        advice: ChangeAdvice, provenance: ResultProvenance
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
