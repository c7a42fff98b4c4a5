/// Two systems under common random numbers: the second minus the first, run by run.
package struct PairedDifference: Sendable, Equatable {
    /// A summary of the differences, second minus first.
    package let differences: Summary
    /// The correlation of the pairs in -1 ... 1, which shows the gain from common random numbers. 0 if one side does
    /// not vary.
    package let correlation: Double

    /// Nil if there are no pairs, the counts differ, or a value is not a number.
    package init?(first: [Double], second: [Double]) {
        guard first.count == second.count, let one = Summary(first), let other = Summary(second),
            let differences = Summary(zip(first, second).map { $1 - $0 })
        else { return nil }
        self.differences = differences
        let products = zip(first, second).lazy.map { x, y in (x - one.mean) * (y - other.mean) }.reduce(0, +)
        let scale = one.standardDeviation * other.standardDeviation * Double(first.count - 1)
        correlation = scale > 0 ? min(max(products / scale, -1), 1) : 0
    }

    /// The mean difference, with Student's interval of the pairs.
    package func meanEstimate(confidence: Double = 0.95) -> Estimate {
        differences.meanEstimate(confidence: confidence)
    }
}
