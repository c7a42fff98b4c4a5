package import Documents
package import JSON
import Quantities
package import Statistics

extension Estimate {
    /// The interval, clamped to the possible values of an amount, a time or a fraction. Student's interval goes below 0
    /// if few runs have a nonzero value. Intervals of differences are not clamped.
    package var possibleInterval: Interval {
        interval.low.isFinite ? Interval(low: max(0, interval.low), high: max(0, interval.high)) : interval
    }
}

/// Machine-readable values of statistics.
extension Quantity.Kind {
    package var unit: StatisticUnit {
        switch self {
        case .event: .share
        case .duration: .ms
        case .amount: .count
        }
    }

    /// A value in the units of results: durations in ms, fractions and amounts unchanged. Nil if it is not finite.
    package func rounded(_ value: Double) -> Double? {
        switch self {
        case .event: value.finite(decimals: 6)
        case .duration: value.inMilliseconds
        case .amount: value.finite(decimals: 3)
        }
    }

    package func rounded(_ interval: Interval) -> Bounds {
        Bounds(low: rounded(interval.low), high: rounded(interval.high))
    }

    package func rounded(_ estimate: Estimate) -> EstimateValue {
        EstimateValue(value: rounded(estimate.value), interval: rounded(estimate.possibleInterval))
    }

    /// The same value as a cell of a table.
    package func cell(_ value: Double) -> JSONValue {
        switch self {
        case .event: .rounded(value, decimals: 6)
        case .duration: .milliseconds(value)
        case .amount: .rounded(value, decimals: 3)
        }
    }
}
