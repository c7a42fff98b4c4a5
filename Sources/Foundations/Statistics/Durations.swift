/// Statistics of durations in ns. A duration that had not ended when its run did counts as infinite, and so does a
/// quantile that reaches it.
package struct Durations: Sendable, Equatable {
    package let count: Int
    package let unended: Int
    package let p50: Estimate
    package let p90: Estimate
    package let p95: Estimate
    package let p99: Estimate
    /// Over those that ended; nil if none did.
    package let mean: Estimate?

    /// Nil if `lengths` is empty. Durations that did not end are infinite.
    package init?(_ lengths: [Double]) {
        guard let summary = Summary(lengths) else { return nil }
        count = lengths.count
        unended = lengths.count { $0 == .infinity }
        p50 = summary.unboundedQuantileEstimate(0.50)
        p90 = summary.unboundedQuantileEstimate(0.90)
        p95 = summary.unboundedQuantileEstimate(0.95)
        p99 = summary.tailEstimate
        mean = Summary(lengths.filter(\.isFinite))?.meanEstimate(atLeast: 0)
    }
}
