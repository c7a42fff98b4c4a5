package import Documents
import JSON

/// The verdict of a sizing as values, and the other data at the top of its report.
package struct CapacitySummary: Codable, Sendable {
    package enum Outcome: String, CaseIterable, Codable, Sendable { case fits, atRisk, doesNotFit, unknown }

    /// The simulated latency of today's busiest master under one load.
    package struct LatencyPoint: Codable, Sendable {
        /// The reads and writes per second of the whole cluster.
        package let requestsPerSecond: Double
        /// The latency at the quantile of `demand.expectations`, in seconds.
        package let seconds: Double

        package init(requestsPerSecond: Double, seconds: Double) {
            self.requestsPerSecond = requestsPerSecond
            self.seconds = seconds
        }
    }

    package struct Bound: Codable, Sendable {
        /// The bytes of data without replicas, or the requests per second.
        package let amount: Double
        /// The ID of the limit that a larger amount exceeds.
        package let limit: String
    }

    /// The first words of `verdict`. They apply to the whole planning period.
    package let outcome: Outcome
    /// The day from which all months count: the workload's date, or else the day of the command.
    @OmittedIfNil package private(set) var start: String?
    /// Sentences on the assumptions behind the verdict, and on the failures that the cluster does not survive.
    package let caveats: [String]
    /// The loads that the search for the latency limit tried in its first run, the lowest first.
    package let latency: [LatencyPoint]
    /// The verdict and the first step of the order, in one or two sentences.
    @OmittedIfNil package private(set) var headline: String? = nil
    /// The reasons for the verdict, and the assumptions behind it.
    @OmittedIfNil package private(set) var notes: [AnswerNote]? = nil
    /// The command to run next.
    @OmittedIfNil package private(set) var next: String? = nil
    /// Without a workload: the most data that fits with few writes, in bytes without replicas.
    @OmittedIfNil package private(set) var mostData: Bound? = nil
    /// Without a workload: the most requests per second with half of that data, if a fifth of them are writes.
    @OmittedIfNil package private(set) var mostTraffic: Bound? = nil

    package init(
        outcome: Outcome, start: String?, caveats: [String], latency: [LatencyPoint], headline: String? = nil,
        notes: [AnswerNote]? = nil, next: String? = nil, mostData: Bound? = nil, mostTraffic: Bound? = nil
    ) {
        self.outcome = outcome
        self.start = start
        self.caveats = caveats
        self.latency = latency
        self.headline = headline
        self.notes = notes
        self.next = next
        self.mostData = mostData
        self.mostTraffic = mostTraffic
    }
}
