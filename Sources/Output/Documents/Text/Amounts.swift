import Quantities
import Wording

/// Formats a result's numbers for display. A result has its times in ms, and null for an open end of an interval.
package enum Amounts {
    /// Milliseconds with a unit that fits.
    package static func duration(_ milliseconds: Double) -> String { Phrase.duration(milliseconds * 1e6) }

    /// Nil is a downtime that does not end.
    package static func downtime(_ milliseconds: Double?) -> String { duration(milliseconds ?? .infinity) }

    /// A configured duration in milliseconds, without trailing zeros.
    package static func setting(_ milliseconds: Double) -> String { Phrase.setting(milliseconds * 1e6) }

    /// Formats `[low, high]` in milliseconds: "7.96 to 8.09 s"; an open end is marked as such.
    package static func durations(_ interval: Bounds) -> String {
        Phrase.interval(
            low: interval.low.map { $0 * 1e6 } ?? -.infinity, high: interval.high.map { $0 * 1e6 } ?? .infinity)
    }

    /// A change in milliseconds with its interval, in one unit: "+229 ms (189 to 269 ms)".
    package static func change(_ milliseconds: Double, _ interval: Bounds?) -> String {
        Phrase.change(
            milliseconds * 1e6, low: interval?.low.map { $0 * 1e6 } ?? -.infinity,
            high: interval?.high.map { $0 * 1e6 } ?? .infinity)
    }

    /// Formats an interval of two fractions. An open end is limited to 0 or 100 %.
    package static func percents(_ interval: Bounds) -> String {
        Phrase.percentInterval(low: interval.low ?? 0, high: interval.high ?? 1)
    }

    /// A duration with its 95 % interval, if it has one: "24.6 s (24.2 to 25.1 s)".
    package static func estimate(_ estimate: EstimateValue) -> String {
        let value = downtime(estimate.value)
        guard let ends = estimate.interval, ends.low != ends.high else { return value }
        return "\(value) (\(durations(ends)))"
    }

    /// Amounts below this count as zero for display.
    private static let displayedAsZeroBelow = 0.0005

    /// An amount with its interval, if that adds information: "2 (1.6 to 2.7)".
    package static func amount(_ estimate: EstimateValue) -> String {
        let value = Phrase.small(estimate.value ?? .infinity)
        guard let low = estimate.interval?.low, let high = estimate.interval?.high, low < high,
            high >= displayedAsZeroBelow
        else { return value }
        return "\(value) (\(Phrase.small(max(0, low))) to \(Phrase.small(high)))"
    }

    /// A fraction with its 95 % interval: "81 % (72 to 88 %)".
    package static func share(_ share: some IntervalEstimate) -> String {
        guard let value = share.value else { return "-" }
        return Phrase.percent(value) + (share.interval.map { " (\(percents($0)))" } ?? "")
    }

    /// Milliseconds as scenario files write them: "70s", "10min".
    package static func written(_ milliseconds: Double) -> String {
        for (name, scale) in [("h", 3600e3), ("min", 60e3)]
        where milliseconds >= 2 * scale && milliseconds.truncatingRemainder(dividingBy: scale) == 0 {
            return "\(Digits.shortest(milliseconds / scale, 0))\(name)"
        }
        return milliseconds >= 1e3
            ? "\(Digits.shortest(milliseconds / 1e3, 3))s" : "\(Digits.shortest(milliseconds, 3))ms"
    }

    /// A milestone's label, or a label derived from any other name: `copyOnWrite` as "copy on write".
    package static func phrase(for name: String) -> String {
        Milestone(named: name)?.phrase
            ?? name.reduce(into: "") { $0 += $1.isUppercase ? " \($1.lowercased())" : String($1) }
    }

    /// Formats a count from a result.
    package static func grouped(_ value: Double) -> String { Phrase.amount(value.rounded()) }
}

extension SummaryStatistic {
    package func label(runs: Int) -> String { self == .p99 ? Phrase.tail(runs: runs) : rawValue }
}
