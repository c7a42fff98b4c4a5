package import Documents

/// The observations of a real incident, beside the forecast.
package struct ObservedIncident: Codable, Sendable {
    /// A measured quantity and its predicted quantiles.
    package struct Measurement: FieldGroup, Codable, Sendable {
        package static let requiredKey = "seen"
        /// The observed value.
        package var seen: Double?
        /// The range of the observed values.
        package var range: Bounds
        /// The number of observed trials.
        package var trials: Int
        package var unit: StatisticUnit
        /// The 5th percentile of the forecast.
        package var p5: Double?
        /// The median of the forecast.
        package var p50: Double?
        /// The 95th percentile of the forecast.
        package var p95: Double?
        /// The middle 98 % of the prediction.
        package var band: Bounds
    }

    /// A counted event and its predicted probability.
    package struct Frequency: FieldGroup, Codable, Sendable {
        package static let requiredKey = "event"
        /// The event that was counted.
        package var event: String
        /// The number of trials with the event.
        package var times: Int
        /// The number of observed trials.
        package var trials: Int
        /// The event's probability in the forecast.
        package var value: Double?
        /// The 95 % confidence interval.
        package var interval: Bounds
    }

    package struct Value: Codable, Sendable {
        /// The quantity that was measured.
        @OmittedIfNil package var quantity: String?
        @InlineIfPresent package var measurement: Measurement?
        @InlineIfPresent package var frequency: Frequency?
        /// True if it fits the forecast.
        package var possible: Bool
        /// A remark on the observation.
        package var note: String
    }

    /// The source of the observations.
    package var source: String
    /// The observations. Each has either a `quantity` or an `event`.
    package var values: [Value]
}
