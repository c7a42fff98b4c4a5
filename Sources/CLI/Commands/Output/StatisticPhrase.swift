import Quantities
import Reports
import Statistics
import SystemModel
import Wording

extension Estimate {
    /// Its interval without what an amount, a time or a share can't be: Student's reaches below 0 where few cases have
    /// any. Differences keep theirs.
    var possibleInterval: Interval {
        interval.low.isFinite ? Interval(low: max(0, interval.low), high: max(0, interval.high)) : interval
    }
}

/// Values of statistics as a program reads them.
extension Quantity.Kind {
    private var inResults: StatisticUnit {
        switch self {
        case .event: .share
        case .duration: .ms
        case .amount: .count
        }
    }

    /// Milliseconds of durations, shares and amounts as they are.
    func document(_ value: Double) -> Document {
        switch self {
        case .event: .number(value, decimals: 6)
        case .duration: .milliseconds(value)
        case .amount: .number(value, decimals: 3)
        }
    }

    func document(_ interval: Interval) -> Document { .list([document(interval.low), document(interval.high)]) }

    var unit: String { inResults.rawValue }
}
