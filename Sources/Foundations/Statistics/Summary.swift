import CGSL

/// A sample's summary: moments, quantiles, and intervals that assume no distribution.
package struct Summary: Sendable, Equatable {
    /// Ascending, never empty, never NaN.
    package let sorted: [Double]
    package let mean: Double
    /// The sample standard deviation, with denominator n - 1; 0 for a single observation.
    package let standardDeviation: Double

    package var count: Int { sorted.count }
    package var minimum: Double { sorted[0] }
    package var maximum: Double { sorted[count - 1] }

    /// Nil for no observations, or if one is not a number.
    package init?(_ samples: [Double]) {
        guard !samples.isEmpty, !samples.contains(where: \.isNaN) else { return nil }
        sorted = samples.sorted()
        let n = Double(samples.count)
        // Sum in ascending order, so that the order of the observations can't affect the last digit.
        let mean = sorted.reduce(0, +) / n
        let squaredDeviations = sorted.reduce(0) { $0 + ($1 - mean) * ($1 - mean) }
        self.mean = mean
        standardDeviation = samples.count < 2 ? 0 : (squaredDeviations / (n - 1)).squareRoot()
    }

    /// The mean with Student's interval: exact for normal observations, good for many of any kind.
    ///
    /// - Parameter lowest: a lower bound for the interval, which small samples might otherwise cross.
    package func meanEstimate(confidence: Double = 0.95, atLeast lowest: Double = -.infinity) -> Estimate {
        guard count > 1 else { return Estimate(value: mean, interval: Interval(low: -.infinity, high: .infinity)) }
        let t = student_quantile(0.5 + confidence / 2, Double(count - 1))
        let halfWidth = t * standardDeviation / Double(count).squareRoot()
        return Estimate(value: mean, interval: Interval(low: max(lowest, mean - halfWidth), high: mean + halfWidth))
    }

    /// The quantile at p in 0 ... 1, linear between observations (Hyndman and Fan's type 7, as R and NumPy have it).
    package func quantile(_ p: Double) -> Double {
        let position = min(max(p, 0), 1) * Double(count - 1)
        let index = min(Int(position), count - 1)
        guard index + 1 < count, position > Double(index) else { return sorted[index] }
        return sorted[index] + (sorted[index + 1] - sorted[index]) * (position - Double(index))
    }

    /// The quantile at p with an interval between two observations, whatever the distribution.
    ///
    /// The number of observations below the true quantile is binomial. The ends are the innermost observations that
    /// leave at most half of the error probability on each side, or infinite if even the outermost leaves more.
    package func quantileEstimate(_ p: Double, confidence: Double = 0.95) -> Estimate {
        let errorPerSide = (1 - confidence) / 2
        let n = count
        let probability = min(max(p, 0), 1)
        /// The chance that at least `k` observations lie below the quantile, falling in k.
        func chance(atLeast k: Int) -> Double {
            switch k {
            case ...0: 1
            case (n + 1)...: 0
            default: beta_probability(probability, Double(k), Double(n - k + 1))
            }
        }
        // Ranks count from 1; 0 and n + 1 mean that no observation is far enough out. The lower end misses the quantile
        // if fewer than `lowRank` observations lie below it, and the upper end if at least `highRank` do.
        let lowRank = Self.count(in: n) { chance(atLeast: $0) >= 1 - errorPerSide }
        let highRank = Self.count(in: n) { chance(atLeast: $0) > errorPerSide } + 1
        let value = quantile(probability)
        // In a very small sample the outermost observation may lie on the wrong side of the interpolated quantile.
        let interval = Interval(
            low: lowRank >= 1 ? min(sorted[lowRank - 1], value) : -.infinity,
            high: highRank <= n ? max(sorted[highRank - 1], value) : .infinity)
        return Estimate(value: value, interval: interval)
    }

    /// The quantile at p of durations that may be infinite. It is infinite if it reaches one, since interpolation
    /// between infinite values is undefined.
    package func unboundedQuantileEstimate(_ p: Double) -> Estimate {
        let estimate = quantileEstimate(p)
        return estimate.value.isNaN ? Estimate(value: .infinity, interval: estimate.interval) : estimate
    }

    /// The 99th percentile. Below 100 observations it is the largest one, which is its nearest rank.
    package var tailEstimate: Estimate {
        let estimate: Estimate = unboundedQuantileEstimate(0.99)
        return count < 100 ? Estimate(value: maximum, interval: estimate.interval) : estimate
    }

    /// The central interval that contains the median of `trials` new values from the same distribution with this
    /// probability. An end between two infinite values is infinite.
    ///
    /// The fraction of the distribution below the k-th of n values has a beta distribution. For even n, the two middle
    /// values bound the median from below and above.
    package func medianBand(ofTrials trials: Int, probability: Double) -> Interval {
        let errorPerSide = (1 - probability) / 2
        let n = max(trials, 1)
        func end(_ rank: Int, _ p: Double) -> Double {
            let value = quantile(beta_quantile(p, Double(rank), Double(n - rank + 1)))
            return value.isNaN ? .infinity : value
        }
        return Interval(low: end((n + 1) / 2, errorPerSide), high: end(n / 2 + 1, 1 - errorPerSide))
    }

    /// The fraction of observations at or below a value.
    package func share(atMost value: Double) -> Double {
        let index = Self.count(in: count) { sorted[$0 - 1] <= value }
        return Double(index) / Double(count)
    }

    /// How many of 1 ... n satisfy a condition that holds for a prefix of them.
    private static func count(in n: Int, where holds: (Int) -> Bool) -> Int {
        var low = 0
        var high = n
        while low < high {
            let middle = (low + high + 1) / 2
            if holds(middle) { low = middle } else { high = middle - 1 }
        }
        return low
    }
}
