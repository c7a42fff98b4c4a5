/// The differences between two models, and their effects in each common scenario.
package struct ModelComparisonResult: CommandResult {
    package static let format = "rehearse.compare-models/v1"

    package struct Difference: Codable, Sendable {
        package var section: String
        package var name: String
        package var first: String?
        package var second: String?

        package init(section: String, name: String, first: String?, second: String?) {
            self.section = section
            self.name = name
            self.first = first
            self.second = second
        }
    }

    package struct Statistic: Codable, Sendable {
        package var first: EstimateValue
        package var second: EstimateValue
        package var unit: StatisticUnit
        package var difference: DifferenceValue?

        package init(first: EstimateValue, second: EstimateValue, unit: StatisticUnit, difference: DifferenceValue?) {
            self.first = first
            self.second = second
            self.unit = unit
            self.difference = difference
        }
    }

    package struct Scenario: Codable, Sendable {
        package var scenario: String
        package var question: String
        /// The number of runs of each model.
        package var replications: [Int]
        package var differences: [Difference]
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
    package var first: String
    package var second: String
    package var seed: UInt64
    package var differences: [Difference]
    package var scenarios: [Scenario]
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, first: String, second: String, seed: UInt64, differences: [Difference],
        scenarios: [Scenario], provenance: ResultProvenance
    ) {
        self.header = header
        self.first = first
        self.second = second
        self.seed = seed
        self.differences = differences
        self.scenarios = scenarios
        self.provenance = provenance
    }
}
