import Wording

/// The statistics that summarise a distribution.
package enum SummaryStatistic: String, CaseIterable, Sendable { case mean, p50, p90, p95, p99 }

/// One value for each summary statistic.
package protocol SummaryValues {
    associatedtype Value
    var mean: Value? { get }
    var p50: Value? { get }
    var p90: Value? { get }
    var p95: Value? { get }
    var p99: Value? { get }
}

extension SummaryValues {
    package subscript(statistic: SummaryStatistic) -> Value? {
        switch statistic {
        case .mean: mean
        case .p50: p50
        case .p90: p90
        case .p95: p95
        case .p99: p99
        }
    }
}

/// A duration over many runs, in ms. A quantile is nil if it lies among the runs that did not end. It has no p95.
package struct DurationSummary: SummaryValues, Codable, Sendable {
    package struct Intervals: SummaryValues, Codable, Sendable {
        /// The interval of the median.
        package var p50: Bounds?
        /// The interval of the 90th percentile.
        package var p90: Bounds?

        /// The interval of the 99th percentile.
        package var p99: Bounds?
        /// The interval of the mean.
        @OmittedIfNil package var mean: Bounds?

        package init(p50: Bounds? = nil, p90: Bounds? = nil, p99: Bounds? = nil, mean: Bounds? = nil) {
            self.p50 = p50
            self.p90 = p90
            self.p99 = p99
            self.mean = mean
        }

        package var p95: Bounds? { nil }
    }

    /// The number of runs.
    package var count: Int
    /// The number of runs in which it lasted until the end of the simulation.
    package var unended: Int
    /// The mean of the runs in which it ended.
    @OmittedIfNil package var mean: Double?
    /// The median.
    package var p50: Double?
    /// The 90th percentile.
    package var p90: Double?

    /// The 99th percentile; with fewer than 100 runs, the worst run.
    package var p99: Double?
    /// The 95 % intervals of the mean (Student's t) and the quantiles (order statistics). An end is nil if there are
    /// too few runs to bound it.
    package var intervals: Intervals?

    package init(
        count: Int, unended: Int, mean: Double? = nil, p50: Double? = nil, p90: Double? = nil, p99: Double? = nil,
        intervals: Intervals? = nil
    ) {
        self.count = count
        self.unended = unended
        self.mean = mean
        self.p50 = p50
        self.p90 = p90
        self.p99 = p99
        self.intervals = intervals
    }

    package var p95: Double? { nil }

    /// The name of `p99` in text. With few runs, it is the worst of them.
    package var tailName: String { Phrase.tail(runs: count) }

    /// Labels the formatted `p99`: "p99 9 s", or "worst of 12: 9 s".
    package func labellingTail(_ time: String) -> String {
        "\(tailName)\(count < Phrase.runsForP99 ? ":" : "") \(time)"
    }

    package func estimate(_ statistic: SummaryStatistic) -> EstimateValue {
        EstimateValue(value: self[statistic], interval: intervals?[statistic])
    }
}
