package import Quantities

/// The mean and quantiles of one quantity over all runs. A value is nil if it is infinite or never occurs.
package struct Spread: SummaryValues, Codable, Sendable {
    package struct Intervals: SummaryValues, Codable, Sendable {
        /// The interval of the mean.
        @OmittedIfNil package var mean: Bounds?
        /// The interval of the median.
        package var p50: Bounds?
        /// The interval of the 90th percentile.
        package var p90: Bounds?
        /// The interval of the 95th percentile.
        package var p95: Bounds?
        /// The interval of the 99th percentile.
        package var p99: Bounds?

        package init(
            mean: Bounds? = nil, p50: Bounds? = nil, p90: Bounds? = nil, p95: Bounds? = nil, p99: Bounds? = nil
        ) {
            self.mean = mean
            self.p50 = p50
            self.p90 = p90
            self.p95 = p95
            self.p99 = p99
        }
    }

    /// The mean over the runs.
    package var mean: Double?
    /// The median.
    package var p50: Double?
    /// The 90th percentile.
    package var p90: Double?
    /// The 95th percentile.
    package var p95: Double?
    /// The 99th percentile.
    package var p99: Double?
    /// The 95 % intervals of the mean (Student's t) and the quantiles (order statistics). An end is nil if there are
    /// too few runs to bound it.
    @OmittedIfNil package var intervals: Intervals?

    package init(
        mean: Double? = nil, p50: Double? = nil, p90: Double? = nil, p95: Double? = nil, p99: Double? = nil,
        intervals: Intervals? = nil
    ) {
        self.mean = mean
        self.p50 = p50
        self.p90 = p90
        self.p95 = p95
        self.p99 = p99
        self.intervals = intervals
    }
}

/// The distribution of a downtime, in ms. Downtime beyond the horizon counts as infinite, which is written as null.
package struct Downtime: SummaryValues, Codable, Sendable {
    /// The number of runs in which it lasted until the end of the simulation.
    package var unended: Int
    /// The mean of the runs in which it ended.
    @OmittedIfNil package var mean: Double?
    /// The median.
    package var p50: Double?
    /// The 90th percentile.
    package var p90: Double?
    /// The 95th percentile.
    package var p95: Double?
    /// The 99th percentile.
    package var p99: Double?
    /// The 95 % intervals of the mean (Student's t) and the quantiles (order statistics). An end is nil if there are
    /// too few runs to bound it.
    package var intervals: Spread.Intervals
    /// The points of the cumulative distribution, as `[fraction of runs, ms]`.
    package var distribution: [CumulativePoint]

    package init(
        unended: Int, mean: Double? = nil, p50: Double? = nil, p90: Double? = nil, p95: Double? = nil,
        p99: Double? = nil, intervals: Spread.Intervals, distribution: [CumulativePoint]
    ) {
        self.unended = unended
        self.mean = mean
        self.p50 = p50
        self.p90 = p90
        self.p95 = p95
        self.p99 = p99
        self.intervals = intervals
        self.distribution = distribution
    }
}

/// A point of a cumulative distribution, written as `[fraction, time]`.
package struct CumulativePoint: Codable, Sendable {
    package var fraction: Double
    /// Nil if the downtime has not ended.
    package var time: Double?

    package init(fraction: Double, time: Double?) {
        self.fraction = fraction
        self.time = time
    }

    package init(from decoder: any Decoder) throws {
        var pair = try decoder.unkeyedContainer()
        fraction = try pair.decode(Double.self)
        time = try pair.decode(Double?.self)
    }

    package func encode(to encoder: any Encoder) throws { try [fraction, time].encode(to: encoder) }
}

/// The spread of each `Figure`, under the figure's name. Older results lack some figures.
package struct FigureSpreads: Codable, Sendable {
    private var spreads: [Figure: Spread] = [:]

    package init(_ spread: (Figure) throws -> Spread?) rethrows {
        for figure in Figure.allCases { spreads[figure] = try spread(figure) }
    }

    package subscript(figure: Figure) -> Spread? { spreads[figure] }

    package init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: Figure.self)
        try self.init { try container.decodeIfPresent(Spread.self, forKey: $0) }
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: Figure.self)
        for figure in Figure.allCases { try container.encode(spreads[figure], forKey: figure) }
    }
}
