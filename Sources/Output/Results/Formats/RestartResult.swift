/// The race between a master's restart and the promotion of its replica.
package struct RestartResult: CommandResult {
    package static let format = "rehearse.restart/v1"

    package struct Outcome: Codable, Sendable {
        /// The runs in which a replica is promoted.
        package var promoted: ShareValue
        /// The downtime, in ms.
        package var outage: DurationSummary

        package init(promoted: ShareValue, outage: DurationSummary) {
            self.promoted = promoted
            self.outage = outage
        }
    }

    package struct Point: Codable, Sendable {
        /// The time for which the master is down, in ms.
        package var away: Double
        @Inline package var outcome: Outcome

        package init(away: Double, outcome: Outcome) {
            self.away = away
            self.outcome = outcome
        }
    }

    package struct Curve: Codable, Sendable {
        /// The address at which the master returns: `sameAddress` or `newAddress`.
        package var returns: String
        /// The display text.
        package var words: String?
        /// The master's time down at which half of the runs have a promotion, in ms.
        package var crossing: EstimateValue?
        /// The outcome for each length of absence.
        package var points: [Point]

        package init(returns: String, words: String? = nil, crossing: EstimateValue? = nil, points: [Point]) {
            self.returns = returns
            self.words = words
            self.crossing = crossing
            self.points = points
        }
    }

    @Inline package var header: ResultHeader
    @Inline package var study: StudySummary
    /// One curve for a master that keeps its address, and one for a master that gets a new one.
    package var curves: [Curve]
    /// The outcome of deleting a master's pod, with the environment's own start and stop times.
    package var asModelled: Outcome?
    /// The outcome of killing a master's server, with the environment's own start and stop times.
    package var crashed: Outcome?
    @Inline package var advice: ChangeAdvice
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, curves: [Curve], asModelled: Outcome? = nil, crashed: Outcome? = nil,
        advice: ChangeAdvice, provenance: ResultProvenance
    ) {
        self.header = header
        self.study = study
        self.curves = curves
        self.asModelled = asModelled
        self.crashed = crashed
        self.advice = advice
        self.provenance = provenance
    }
}
