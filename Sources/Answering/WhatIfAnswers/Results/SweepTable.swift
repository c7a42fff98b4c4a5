package import Documents

/// The statistics of one scenario under several alternative settings.
package struct SweepTable: CommandResult {
    package static let format = "rehearse.sweep/v1"

    package struct Statistic: IntervalEstimate, Codable, Sendable {
        /// The estimate; nil if it is infinite or unknown.
        package var value: Double?
        /// The 95 % confidence interval.
        package var interval: Bounds?
        package var unit: StatisticUnit
        /// The difference from the baseline.
        package var difference: DifferenceValue?
    }

    package struct Alternative: Codable, Sendable {
        /// The value of each varied setting.
        package var set: OrderedMap<String>
        /// The number of runs.
        package var replications: Int
        /// False if interrupted. The results listed are still valid.
        package var complete: Bool
        package var precision: PrecisionOutcome?
        package var expectations: [ExpectationOutcome]
        /// The statistics by name, such as `outage.anySlot p50`.
        package var statistics: OrderedMap<Statistic>
    }

    @Inline package var header: ResultHeader
    /// The name of the model.
    package var model: String
    /// The name of the scenario.
    package var scenario: String
    /// The random seed.
    package var seed: UInt64
    /// The server and its version, such as `redis:7.0`.
    package var engine: String
    /// The question that the scenario answers.
    package var question: String
    /// The `--set` options.
    package var set: [String]
    /// The values of each varied setting.
    package var vary: OrderedMap<[String]>
    /// A description of each varied setting, or nil if it needs none.
    package var meanings: OrderedMap<String?>
    /// The digest of all inputs.
    package var digest: String
    /// False if interrupted. The results listed are still valid.
    package var complete: Bool
    /// The alternative that the others are compared with.
    package var baseline: String
    /// The result for each combination of values.
    package var alternatives: [Alternative]
    @Inline package var provenance: ResultProvenance
}
