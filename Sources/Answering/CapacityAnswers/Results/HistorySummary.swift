package import Documents
import JSON

/// The recorded load behind a sizing, and its forecast.
package struct HistorySummary: Codable, Sendable {
    /// The daily peaks of one figure of the whole cluster, its forecast, and the limits that it leads to.
    package struct Series: Codable, Sendable {
        package enum Metric: String, CaseIterable, Codable, Sendable { case memory, keys, requests }

        package struct Day: Codable, Sendable {
            /// The day, such as `2026-11-27`.
            package let date: String
            /// Its highest value.
            package let peak: Double
        }

        package struct Forecast: Codable, Sendable {
            /// The months from the date of the workload.
            package let months: Double
            /// The expected peak.
            package let peak: Double
            /// The low end of its range.
            package let low: Double
            /// The high end of its range.
            package let high: Double
        }

        package struct Limit: Codable, Sendable {
            /// The limit's ID, such as `memory.maxmemory`.
            package let name: String
            /// The value of this figure at which the limit is reached.
            package let value: Double
        }

        /// `memory` is the bytes of one copy of the data; `requests` is the reads and writes per second.
        package let metric: Metric
        /// The days with data, the oldest first.
        package let days: [Day]
        /// Empty if the growth is unknown.
        package let forecast: [Forecast]
        /// The lowest first.
        package let limits: [Limit]
    }

    /// A comparison of the model with the history.
    package struct Check: Codable, Sendable {
        package enum Kind: String, CaseIterable, Codable, Sendable { case forecast, thread }

        /// `forecast` compares the forecast from the older days with the later ones; `thread` compares the modelled CPU
        /// use of the busiest main thread with the observed one.
        package let kind: Kind
        /// False if the observation is outside the range; nil if the history does not allow this check.
        package let agrees: Bool?
        /// The result as a sentence.
        package let text: String
    }

    /// The URL or the file.
    package let source: String
    /// Sentences on the peaks, the growth, unusual days and the quietest hours.
    package let sentences: [String]
    package let checks: [Check]
    package let series: [Series]
    /// The hour of the day, from 0 to 23, at which the three quietest hours begin.
    @OmittedIfNil package private(set) var quietestHour: Int?
}
