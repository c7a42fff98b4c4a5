/// The statistics of one scenario under several alternative settings.
package struct SweepTable: CommandResult {
    package static let format = "rehearse.sweep/v1"

    package struct Statistic: IntervalEstimate, Codable, Sendable {
        package var value: Double?
        package var interval: Bounds?
        package var unit: StatisticUnit
        /// The difference from the baseline.
        package var difference: DifferenceValue?

        package init(value: Double?, interval: Bounds?, unit: StatisticUnit, difference: DifferenceValue?) {
            self.value = value
            self.interval = interval
            self.unit = unit
            self.difference = difference
        }
    }

    package struct Alternative: Codable, Sendable {
        package var set: OrderedMap<String>
        package var replications: Int
        package var complete: Bool
        package var precision: PrecisionOutcome?
        package var expectations: [ExpectationOutcome]
        package var statistics: OrderedMap<Statistic>

        package init(
            set: OrderedMap<String>, replications: Int, complete: Bool, precision: PrecisionOutcome?,
            expectations: [ExpectationOutcome], statistics: OrderedMap<Statistic>
        ) {
            self.set = set
            self.replications = replications
            self.complete = complete
            self.precision = precision
            self.expectations = expectations
            self.statistics = statistics
        }
    }

    @Inline package var header: ResultHeader
    package var model: String
    package var scenario: String
    package var seed: UInt64
    package var engine: String
    package var question: String
    package var set: [String]
    /// The values of each varied setting.
    package var vary: OrderedMap<[String]>
    package var meanings: OrderedMap<String?>
    package var digest: String
    package var complete: Bool
    package var baseline: String
    package var alternatives: [Alternative]
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, model: String, scenario: String, seed: UInt64, engine: String, question: String,
        set: [String], vary: OrderedMap<[String]>, meanings: OrderedMap<String?>, digest: String, complete: Bool,
        baseline: String, alternatives: [Alternative], provenance: ResultProvenance
    ) {
        self.header = header
        self.model = model
        self.scenario = scenario
        self.seed = seed
        self.engine = engine
        self.question = question
        self.set = set
        self.vary = vary
        self.meanings = meanings
        self.digest = digest
        self.complete = complete
        self.baseline = baseline
        self.alternatives = alternatives
        self.provenance = provenance
    }
}
