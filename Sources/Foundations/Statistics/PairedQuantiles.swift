import Randomness

/// A quantile of two systems under common random numbers: the second minus the first.
package enum PairedQuantiles {
    /// The number of resamples for an interval. The ends are then within about 0.1 standard errors of their limits for
    /// infinitely many resamples.
    static let resamples = 1000

    /// The difference of the two quantiles, second minus first, with a paired bootstrap's percentile interval: pairs
    /// are resampled with replacement, and both quantiles taken from the same drawn pairs, which preserves the benefit
    /// of pairing (Efron & Tibshirani, An Introduction to the Bootstrap, 1993, chapter 13).
    ///
    /// If either sample does not reach beyond the quantile on one side (`Summary.quantileEstimate` is unbounded there),
    /// neither can the bootstrap, and the interval is unbounded on that side. Nil if there are no pairs, the counts
    /// differ, a value is not a number, or both quantiles are infinite. The same arguments give the same interval.
    package static func difference(
        first: [Double], second: [Double], p: Double, confidence: Double = 0.95, seed: UInt64
    ) -> Estimate? {
        guard first.count == second.count, let one = Summary(first), let other = Summary(second) else { return nil }
        let from = one.quantileEstimate(p, confidence: confidence)
        let to = other.quantileEstimate(p, confidence: confidence)
        let value = infiniteIfNaN(to.value) - infiniteIfNaN(from.value)
        guard !value.isNaN else { return nil }
        var differences = resampled(first, second, p, seed: seed)
        // The difference of two infinite values is undefined.
        guard !differences.contains(where: \.isNaN) else {
            return Estimate(value: value, interval: Interval(low: -.infinity, high: .infinity))
        }
        differences.sort()
        let error = (1 - confidence) / 2
        let last = Double(differences.count - 1)
        let low = differences[Int((error * last).rounded(.down))]
        let high = differences[Int(((1 - error) * last).rounded(.up))]
        return Estimate(
            value: value,
            interval: Interval(
                low: isOpen(below: to) || isOpen(above: from) ? -.infinity : min(low, value),
                high: isOpen(above: to) || isOpen(below: from) ? .infinity : max(high, value)))
    }

    private static func isOpen(below estimate: Estimate) -> Bool { estimate.interval.low == -.infinity }

    /// An infinite end above a finite value is one that the sample does not bound.
    private static func isOpen(above estimate: Estimate) -> Bool {
        estimate.interval.high == .infinity && estimate.value.isFinite
    }

    /// Interpolating between two infinite values gives NaN, which counts as infinite.
    private static func infiniteIfNaN(_ value: Double) -> Double { value.isNaN ? .infinity : value }

    private static func resampled(_ first: [Double], _ second: [Double], _ p: Double, seed: UInt64) -> [Double] {
        let one = Ranking(first)
        let other = Ranking(second)
        var weights = [Int32](repeating: 0, count: first.count)
        return (0..<resamples).map { resample in
            var rng = RandomStream(seed: seed, runNumber: UInt64(resample), purpose: .resampling, entity: 0)
            for index in weights.indices { weights[index] = 0 }
            for _ in weights.indices { weights[rng.below(weights.count)] += 1 }
            return infiniteIfNaN(other.quantile(p, weights)) - infiniteIfNaN(one.quantile(p, weights))
        }
    }

    /// A sample in order, with the number of the pair behind each value.
    private struct Ranking {
        private let values: [Double]
        private let pairs: [Int]

        init(_ sample: [Double]) {
            pairs = sample.indices.sorted { (sample[$0], $0) < (sample[$1], $1) }
            values = pairs.map { sample[$0] }
        }

        /// The quantile of the sample in which each pair occurs as often as its weight says; as `Summary.quantile`.
        func quantile(_ p: Double, _ weights: [Int32]) -> Double {
            let position = min(max(p, 0), 1) * Double(values.count - 1)
            let lowerRank = Int(position)
            var passed = 0
            var lower = 0.0
            for (index, pair) in pairs.enumerated() {
                let before = passed
                passed += Int(weights[pair])
                if before <= lowerRank, passed > lowerRank {
                    lower = values[index]
                    if position == Double(lowerRank) { return lower }
                }
                if passed > lowerRank + 1 { return lower + (values[index] - lower) * (position - Double(lowerRank)) }
            }
            return lower
        }
    }
}
