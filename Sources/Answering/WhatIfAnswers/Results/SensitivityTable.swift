package import Documents

/// The effect of each estimated setting on the mean downtime, when it alone is halved or doubled.
package struct SensitivityTable: Codable, Sendable {
    package struct Effect: Codable, Sendable {
        /// The changed value of the setting.
        package var value: String
        /// The mean downtime up to the horizon, in ms.
        package var mean: Double?
        /// The change of the mean in ms, from pairs of runs.
        package var difference: Double?
        /// The 95 % interval of the difference.
        package var interval: Bounds
        /// The probability of a promotion.
        package var promoted: Double?
    }

    package struct Setting: Codable, Sendable {
        /// The setting's name.
        package var setting: String
        /// The value that was used.
        package var value: String
        /// The source of the value.
        package var source: String
        /// The result with the lower value.
        package var low: Effect?
        /// The result with the higher value.
        package var high: Effect?
    }

    /// The statistic that is compared.
    package var statistic: String
    /// The number of runs compared, at most 200.
    package var replications: Int
    /// The mean downtime up to the horizon, in ms.
    package var mean: Double?
    /// The probability of a promotion.
    package var promoted: Double?
    /// False if interrupted. The results listed are still valid.
    package var complete: Bool
    /// The settings, sorted by their effect on the mean, the largest first.
    package var settings: [Setting]
}
