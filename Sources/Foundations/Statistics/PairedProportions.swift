/// Paired yes-or-no outcomes: how much more often the second is yes.
package struct PairedProportions: Sendable, Equatable {
    package let both: Int
    package let onlyFirst: Int
    package let onlySecond: Int
    package let neither: Int

    /// Nil if there are no pairs or the counts differ.
    package init?(first: [Bool], second: [Bool]) {
        guard first.count == second.count, !first.isEmpty else { return nil }
        both = zip(first, second).count { one, other in one && other }
        onlyFirst = first.count(where: \.self) - both
        onlySecond = second.count(where: \.self) - both
        neither = first.count - both - onlyFirst - onlySecond
    }

    package var count: Int { both + onlyFirst + onlySecond + neither }

    /// The second proportion minus the first, with Newcombe's interval for paired data: the two Wilson intervals
    /// combined by squaring and adding, corrected for their correlation (Statistics in Medicine 17, 1998, method 10).
    /// Unlike Student's interval, it does not shrink to a point if the pairs happen to agree.
    package func difference(confidence: Double = 0.95) -> Estimate {
        let one = both + onlyFirst
        let other = both + onlySecond
        guard let first = Proportion(one, of: count), let second = Proportion(other, of: count) else {
            return Estimate(value: 0, interval: Interval(low: -1, high: 1))
        }
        let firstInterval = first.wilson(confidence: confidence)
        let secondInterval = second.wilson(confidence: confidence)
        let difference = second.value - first.value
        let secondDown = second.value - secondInterval.low
        let secondUp = secondInterval.high - second.value
        let firstDown = first.value - firstInterval.low
        let firstUp = firstInterval.high - first.value
        let phi = correlation(one, other)
        func joined(_ a: Double, _ b: Double) -> Double { max(0, a * a - 2 * phi * a * b + b * b).squareRoot() }
        return Estimate(
            value: difference,
            interval: Interval(
                low: max(-1, difference - joined(secondDown, firstUp)),
                high: min(1, difference + joined(secondUp, firstDown))))
    }

    /// The correlation of the two outcomes, with Newcombe's continuity correction; 0 if one never varies.
    private func correlation(_ one: Int, _ other: Int) -> Double {
        let n = Double(count)
        let first = Double(one)
        let second = Double(other)
        let scale = (first * (n - first) * second * (n - second)).squareRoot()
        guard scale > 0 else { return 0 }
        let product = Double(both) * Double(neither) - Double(onlyFirst) * Double(onlySecond)
        return (product > 0 ? max(product - n / 2, 0) : product) / scale
    }
}
