/// The effect of each estimated setting on the mean downtime, when it alone is halved or doubled.
package struct SensitivityTable: Codable, Sendable {
    package struct Effect: Codable, Sendable {
        /// The changed value of the setting.
        package var value: String
        package var mean: Double?
        package var difference: Double?
        /// The 95 % interval of the difference.
        package var interval: Bounds
        package var promoted: Double?

        package init(value: String, mean: Double?, difference: Double?, interval: Bounds, promoted: Double?) {
            self.value = value
            self.mean = mean
            self.difference = difference
            self.interval = interval
            self.promoted = promoted
        }
    }

    package struct Setting: Codable, Sendable {
        package var setting: String
        package var value: String
        package var source: String
        package var low: Effect?
        package var high: Effect?

        package init(setting: String, value: String, source: String, low: Effect?, high: Effect?) {
            self.setting = setting
            self.value = value
            self.source = source
            self.low = low
            self.high = high
        }
    }

    package var statistic: String
    package var replications: Int
    package var mean: Double?
    package var promoted: Double?
    package var complete: Bool
    /// The largest effect first.
    package var settings: [Setting]

    package init(
        statistic: String, replications: Int, mean: Double?, promoted: Double?, complete: Bool, settings: [Setting]
    ) {
        self.statistic = statistic
        self.replications = replications
        self.mean = mean
        self.promoted = promoted
        self.complete = complete
        self.settings = settings
    }
}
