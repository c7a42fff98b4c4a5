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
    }

    package struct Statistic: Codable, Sendable {
        /// The value in the first model.
        package var first: EstimateValue
        /// The value in the second model.
        package var second: EstimateValue
        package var unit: StatisticUnit
        package var difference: DifferenceValue?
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
    @Inline package var provenance: ResultProvenance
}
