import JSON

/// The recorded load behind a sizing, and its forecast.
package struct HistorySummary: Codable, Sendable {
    /// The daily peaks of one figure of the whole cluster, its forecast, and the limits that it leads to.
    package struct Series: Codable, Sendable {
        package enum Metric: String, CaseIterable, Codable, Sendable { case memory, keys, requests }

        package struct Day: Codable, Sendable {
            /// The day, such as `2026-11-27`.
            package var date: String
            /// Its highest value.
            package var peak: Double

            package init(date: String, peak: Double) {
                self.date = date
                self.peak = peak
            }
        }

        package struct Forecast: Codable, Sendable {
            /// The months from the date of the workload.
            package var months: Double
            /// The expected peak.
            package var peak: Double
            /// The low end of its range.
            package var low: Double
            /// The high end of its range.
            package var high: Double

            package init(months: Double, peak: Double, low: Double, high: Double) {
                self.months = months
                self.peak = peak
                self.low = low
                self.high = high
            }
        }

        package struct Limit: Codable, Sendable {
            /// The limit's ID, such as `memory.maxmemory`.
            package var name: String
            /// The value of this figure at which the limit is reached.
            package var value: Double

            package init(name: String, value: Double) {
                self.name = name
                self.value = value
            }
        }

        /// `memory` is the bytes of one copy of the data; `requests` is the reads and writes per second.
        package var metric: Metric
        /// The days with data, the oldest first.
        package var days: [Day]
        /// Empty if the growth is unknown.
        package var forecast: [Forecast]
        /// The lowest first.
        package var limits: [Limit]

        package init(metric: Metric, days: [Day], forecast: [Forecast], limits: [Limit]) {
            self.metric = metric
            self.days = days
            self.forecast = forecast
            self.limits = limits
        }
    }

    /// A comparison of the model with the history.
    package struct Check: Codable, Sendable {
        package enum Kind: String, CaseIterable, Codable, Sendable { case forecast, thread }

        /// `forecast` compares the forecast from the older days with the later ones; `thread` compares the modelled CPU
        /// use of the busiest main thread with the observed one.
        package var kind: Kind
        /// False if the observation is outside the range; nil if the history does not allow this check.
        package var agrees: Bool?
        /// The result as a sentence.
        package var text: String

        package init(kind: Kind, agrees: Bool?, text: String) {
            self.kind = kind
            self.agrees = agrees
            self.text = text
        }
    }

    /// The URL or the file.
    package var source: String
    /// Sentences on the peaks, the growth, unusual days and the quietest hours.
    package var sentences: [String]
    package var checks: [Check]
    package var series: [Series]
    /// The hour of the day, from 0 to 23, at which the three quietest hours begin.
    @OmittedIfNil package var quietestHour: Int?

    package init(source: String, sentences: [String], checks: [Check], series: [Series], quietestHour: Int?) {
        self.source = source
        self.sentences = sentences
        self.checks = checks
        self.series = series
        self.quietestHour = quietestHour
    }
}

/// When a limit is reached at the two ends of a forecast from a history.
package struct LimitDates: Codable, Sendable {
    /// The months at the high end of the forecast.
    package var earliestMonths: Double
    /// The months at its low end; nil beyond 50 years.
    package var latestMonths: Double?
    /// The date that `earliestMonths` corresponds to.
    package var earliest: String?
    /// The date that `latestMonths` corresponds to.
    package var latest: String?
    /// The range in words, such as `February to September 2027`.
    package var text: String

    package init(earliestMonths: Double, latestMonths: Double?, earliest: String?, latest: String?, text: String) {
        self.earliestMonths = earliestMonths
        self.latestMonths = latestMonths
        self.earliest = earliest
        self.latest = latest
        self.text = text
    }
}
