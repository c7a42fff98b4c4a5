/// The observations of a real incident, beside the forecast.
package struct ObservedIncident: Codable, Sendable {
    /// A measured quantity and its predicted quantiles.
    package struct Measurement: FieldGroup, Codable, Sendable {
        package static let requiredKey = "seen"
        package var seen: Double?
        package var range: Bounds
        package var trials: Int
        package var unit: StatisticUnit
        package var p5: Double?
        package var p50: Double?
        package var p95: Double?
        /// The middle 98 % of the prediction.
        package var band: Bounds

        package init(
            seen: Double?, range: Bounds, trials: Int, unit: StatisticUnit, p5: Double?, p50: Double?, p95: Double?,
            band: Bounds
        ) {
            self.seen = seen
            self.range = range
            self.trials = trials
            self.unit = unit
            self.p5 = p5
            self.p50 = p50
            self.p95 = p95
            self.band = band
        }
    }

    /// A counted event and its predicted probability.
    package struct Frequency: FieldGroup, Codable, Sendable {
        package static let requiredKey = "event"
        package var event: String
        package var times: Int
        package var trials: Int
        package var value: Double?
        package var interval: Bounds

        package init(event: String, times: Int, trials: Int, value: Double?, interval: Bounds) {
            self.event = event
            self.times = times
            self.trials = trials
            self.value = value
            self.interval = interval
        }
    }

    package struct Value: Codable, Sendable {
        @OmittedIfNil package var quantity: String?
        @InlineIfPresent package var measurement: Measurement?
        @InlineIfPresent package var frequency: Frequency?
        /// True if it fits the forecast.
        package var possible: Bool
        package var note: String

        package init(
            quantity: String? = nil, measurement: Measurement?, frequency: Frequency?, possible: Bool, note: String
        ) {
            self.quantity = quantity
            self.measurement = measurement
            self.frequency = frequency
            self.possible = possible
            self.note = note
        }
    }

    package var source: String
    package var values: [Value]

    package init(source: String, values: [Value]) {
        self.source = source
        self.values = values
    }
}
