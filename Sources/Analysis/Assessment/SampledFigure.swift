package import Statistics
package import Survival

/// A simulated figure with its sampling error. It has the only definition of "worse".
package struct SampledFigure: Sendable {
    package enum Kind: Sendable {
        /// The median downtime of an event and its limit, in seconds.
        case downtime(of: FaultKind?, limit: Double)
        /// In seconds.
        case yearlyDowntime
        /// Of the year, or of the runs.
        case fraction
        case count
        /// In seconds. Even a saving below 1 s counts, because maintenance may cause only 1 s of downtime in all.
        case timeSaved
    }

    private let value: Double
    private let low: Double
    private let high: Double

    /// An end of the 95 % interval that is missing, as with very few runs, is taken to be 20 % from the value.
    package init(_ value: Double, low: Double? = nil, high: Double? = nil, scale: Double = 1) {
        func finite(_ end: Double?) -> Double? { end?.isFinite == true ? end : nil }
        self.value = value * scale
        self.low = (finite(low) ?? 0.8 * value) * scale
        self.high = (finite(high) ?? 1.2 * value) * scale
    }

    package init(_ estimate: Estimate, scale: Double = 1) {
        self.init(estimate.value, low: estimate.interval.low, high: estimate.interval.high, scale: scale)
    }

    /// A figure is worse if the intervals don't overlap, and it is higher by more than 10 % and by more than a minimum.
    package func isWorse(than old: SampledFigure, as kind: Kind) -> Bool {
        isWorse(than: old, as: kind, pairedIncrease: nil)
    }

    /// - Parameter pairedIncrease: the mean difference of paired samples. If it is clearly positive, the intervals may
    ///   overlap.
    package func isWorse(than old: SampledFigure, as kind: Kind, pairedIncrease: Estimate?) -> Bool {
        let minimum: Double
        switch kind {
        // Any graceful stop, such as a failover in a preStop hook, adds seconds to a restart of all pods. That is
        // accepted as long as the downtime stays within its limit.
        case .downtime(.restartAll?, let limit) where value <= limit: return false
        case .downtime: minimum = 1
        case .yearlyDowntime: minimum = 30
        case .fraction: minimum = 0.005
        case .count: minimum = 0
        case .timeSaved: minimum = 0.1
        }
        let isSignificant: Bool = low > old.high || (pairedIncrease?.interval.low ?? 0) > 0
        return isSignificant && value - old.value > max(0.1 * old.value, minimum)
    }
}
