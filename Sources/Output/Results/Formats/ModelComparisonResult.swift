/// The differences between two models, and their effects in each common scenario.
package struct ModelComparisonResult: CommandResult {
    package static let format = "rehearse.compare-models/v1"

    package struct Difference: Codable, Sendable {
        /// The part of the model, such as `topology`.
        package var section: String
        /// The setting or object that differs.
        package var name: String
        /// The value in the first model.
        package var first: String?
        /// The value in the second model.
        package var second: String?

        package init(section: String, name: String, first: String? = nil, second: String? = nil) {
            self.section = section
            self.name = name
            self.first = first
            self.second = second
        }
    }

    package struct Statistic: Codable, Sendable {
        /// The value in the first model.
        package var first: EstimateValue
        /// The value in the second model.
        package var second: EstimateValue
        package var unit: StatisticUnit
        package var difference: DifferenceValue?

        package init(
            first: EstimateValue, second: EstimateValue, unit: StatisticUnit, difference: DifferenceValue? = nil
        ) {
            self.first = first
            self.second = second
            self.unit = unit
            self.difference = difference
        }
    }

    package struct Scenario: Codable, Sendable {
        /// The name of the scenario.
        package var scenario: String
        /// The question that the scenario answers.
        package var question: String
        /// The number of runs of each model.
        package var replications: [Int]
        /// The differences between the two versions of the scenario.
        package var differences: [Difference]
        /// The statistics by name, such as `outage.anySlot p50`.
        package var statistics: OrderedMap<Statistic>
        /// One for each model, if a precision was requested.
        @OmittedIfNil package var precision: [PrecisionOutcome]?

        package init(
            scenario: String, question: String, replications: [Int], differences: [Difference],
            statistics: OrderedMap<Statistic>, precision: [PrecisionOutcome]? = nil
        ) {
            self.scenario = scenario
            self.question = question
            self.replications = replications
            self.differences = differences
            self.statistics = statistics
            self.precision = precision
        }
    }

    @Inline package var header: ResultHeader
    /// The first model.
    package var first: String
    /// The second model.
    package var second: String
    /// The random seed.
    package var seed: UInt64
    /// The differences between the models' files.
    package var differences: [Difference]
    /// The scenarios that both models have.
    package var scenarios: [Scenario]
    /// True if the command was interrupted, so that the result is incomplete.
    @OmittedIfNil package var interrupted: Bool?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, first: String, second: String, seed: UInt64, differences: [Difference],
        scenarios: [Scenario], interrupted: Bool? = nil, provenance: ResultProvenance
    ) {
        self.header = header
        self.first = first
        self.second = second
        self.seed = seed
        self.differences = differences
        self.scenarios = scenarios
        self.interrupted = interrupted
        self.provenance = provenance
    }
}
