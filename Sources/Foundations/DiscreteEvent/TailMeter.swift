import Glibc

/// Importance sampling: distributions with oversampled tails, and the likelihood ratio of their draws.
///
/// With a small probability, a tilted draw takes one tail's quantile at a probability that is log-uniform in 1e-12 ...
/// 1, so that every decade of the tail is sampled equally often. Otherwise it draws normally. The likelihood ratio of a
/// draw at tail probability q is 1 / ((1 - s) + s g(q)) with g(q) = 1 / (q ln 1e12), where s is the fraction of tail
/// draws. It never exceeds 1 / (1 - s), so no single draw can dominate.
///
/// A meter and the distributions it made belong to one thread, and the distributions must not outlive it.
public final class TailMeter {
    /// The draws from one distribution and its tails since the last `reset`.
    public struct Tally: Sendable, Equatable {
        /// Draws of the distribution.
        public var draws = 0
        /// Extreme draws in the lower and the upper tail: see the parameter `extreme` of `tilted`.
        public var lower = 0
        public var upper = 0
    }

    /// The smallest tail probability that a tilted draw is given.
    public static let floor = 1e-12

    /// Logarithm of the likelihood ratio (true over tilted) of everything drawn since the last `reset`.
    public private(set) var logWeight = 0.0
    /// By distribution, in the order in which they were made.
    public private(set) var tallies: [Tally] = []
    /// Keeps the tables alive, because a `Distribution` does not retain its table.
    private var tables: [QuantileTable] = []

    public init() {}

    public func reset() {
        logWeight = 0
        for index in tallies.indices { tallies[index] = Tally() }
    }

    /// A distribution with tilted tails, whose draws this meter weights.
    ///
    /// - Parameters:
    ///   - lower: the fraction of draws from the lower tail; 0 or more, and with `upper` below 1.
    ///   - upper: the fraction of draws from the upper tail.
    ///   - extreme: the tail probability below which a draw counts as extreme.
    public func tilted(_ base: Distribution, lower: Double, upper: Double, extreme: Double) -> Distribution {
        precondition(lower >= 0 && upper >= 0 && lower + upper < 1)
        let tilt = TailTilt(
            of: base.quantileTable, meter: self, index: tallies.count, lower: lower, upper: upper, extreme: extreme)
        tallies.append(Tally())
        let table = QuantileTable(tilting: base.quantileTable, tilt)
        tables.append(table)
        return Distribution(table)
    }

    fileprivate func count(_ index: Int, _ logRatio: Double, isLow: Bool, isHigh: Bool) {
        logWeight += logRatio
        tallies[index].draws += 1
        if isLow { tallies[index].lower += 1 }
        if isHigh { tallies[index].upper += 1 }
    }
}

/// How one distribution is tilted. Used by its meter's thread only, hence `@unchecked`.
final class TailTilt: @unchecked Sendable {
    private let base: QuantileTable
    private unowned let meter: TailMeter
    /// The distribution's index in the meter's `tallies`.
    private let index: Int
    /// These three are the parameters of `TailMeter.tilted`.
    private let lower: Double
    private let upper: Double
    private let extreme: Double
    private static let logFloor = log(TailMeter.floor)

    init(
        of base: QuantileTable, meter: TailMeter, index: Int, lower: Double, upper: Double, extreme: Double
    ) {
        self.base = base
        self.meter = meter
        self.index = index
        self.lower = lower
        self.upper = upper
        self.extreme = extreme
    }

    /// The quantile in ns that is drawn for a uniform. Each call counts as a draw in the meter.
    func quantile(_ uniform: Double) -> Double {
        let probability = probability(uniform)
        let interpolated = base.body.interpolated(probability)
        return interpolated.isNaN ? base.interpolated(probability) : interpolated
    }

    /// Maps a uniform to the probability in (0, 1) whose quantile is drawn, and records the draw's weight in the meter.
    /// The uniform's range is split in three: untilted draws, the lower tail and the upper tail.
    private func probability(_ uniform: Double) -> Double {
        let untiltedFraction = 1 - lower - upper
        var probabilityBelow: Double
        var probabilityAbove: Double
        if uniform < untiltedFraction {
            probabilityBelow = uniform / untiltedFraction
            probabilityAbove = 1 - probabilityBelow
        } else if uniform < untiltedFraction + lower {
            probabilityBelow = exp(TailTilt.logFloor * (uniform - untiltedFraction) / lower)
            probabilityAbove = 1 - probabilityBelow
        } else {
            probabilityAbove = exp(TailTilt.logFloor * (uniform - untiltedFraction - lower) / upper)
            probabilityBelow = 1 - probabilityAbove
        }
        // Exclude 0 and 1, which a continuous distribution never draws.
        probabilityBelow = min(max(probabilityBelow, 0x1p-53), 1 - 0x1p-53)
        probabilityAbove = min(max(probabilityAbove, 0x1p-53), 1 - 0x1p-53)
        let density =
            untiltedFraction + lower * TailTilt.density(probabilityBelow) + upper * TailTilt.density(probabilityAbove)
        meter.count(index, -log(density), isLow: probabilityBelow < extreme, isHigh: probabilityAbove < extreme)
        return probabilityBelow
    }

    /// The density of a probability that is log-uniform in `floor` ... 1.
    private static func density(_ probability: Double) -> Double {
        probability < TailMeter.floor ? 0 : -1 / (probability * logFloor)
    }
}
