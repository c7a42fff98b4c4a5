/// Formats quantities with a suitable unit and only significant digits. The terminal and the reports both use it.
package enum Phrase {
    /// `a`, `a and b`, `a, b and c`
    package static func list(_ parts: [String], _ word: String = "and") -> String {
        guard parts.count > 1, let last = parts.last else { return parts.first ?? "" }
        return "\(parts.dropLast().joined(separator: ", ")) \(word) \(last)"
    }

    // MARK: Time

    /// A duration in ns; infinite is "no end".
    package static func duration(_ nanoseconds: Double) -> String {
        guard nanoseconds.isFinite else { return "no end" }
        let (number, unit) = numberAndUnit(nanoseconds)
        return unit.isEmpty ? number : "\(number) \(unit)"
    }

    /// A configured duration in ns, without trailing zeros.
    package static func setting(_ nanoseconds: Double) -> String {
        switch nanoseconds {
        case 1e9..<600e9: "\(Digits.shortest(nanoseconds / 1e9, 3)) s"
        case 600e9..<7_200e9: "\(Digits.shortest(nanoseconds / 60e9, 3)) min"
        case 7_200e9..<1e18: "\(Digits.shortest(nanoseconds / 3_600e9, 3)) h"
        default: duration(nanoseconds)
        }
    }

    /// Two durations in ns, with one unit if they share it. An infinite end is described as open.
    package static func interval(low: Double, high: Double) -> String {
        guard low.isFinite else { return high.isFinite ? "up to \(duration(high))" : "unknown" }
        guard high.isFinite else { return "\(duration(low)) or more" }
        let first = numberAndUnit(low)
        let last = numberAndUnit(high)
        guard first.unit == last.unit, !last.unit.isEmpty else { return "\(duration(low)) to \(duration(high))" }
        return "\(first.number) to \(last.number) \(last.unit)"
    }

    /// A change in ns with its interval, all in the unit of the largest value, so that a tiny change does not look like
    /// a large number.
    package static func change(_ value: Double, low: Double, high: Double) -> String {
        let finiteEnds = [low, high].filter(\.isFinite)
        guard value.isFinite else { return duration(value) }
        let largest = ([value] + finiteEnds).map(\.magnitude).max() ?? 0
        guard largest >= 0.5 else { return "0" }
        let unit = unit(for: largest)
        func number(_ value: Double) -> String { Digits.fixed(value / unit.scale, unit.decimals) }
        let sign = value > 0 ? "+" : ""
        let change = "\(sign)\(number(value)) \(unit.name)"
        guard finiteEnds.count == 2 else { return change }
        return "\(change) (\(number(low)) to \(number(high)) \(unit.name))"
    }

    private static func numberAndUnit(_ nanoseconds: Double) -> (number: String, unit: String) {
        if nanoseconds.magnitude < 0.5 { return ("0", "") }
        let unit = unit(for: nanoseconds.magnitude)
        return (Digits.fixed(nanoseconds / unit.scale, unit.decimals), unit.name)
    }

    /// The display unit for a duration. Limits such as 999.5 keep a value from being rounded up to "1000 ms".
    private static func unit(for nanoseconds: Double) -> (scale: Double, decimals: Int, name: String) {
        switch nanoseconds {
        case ..<999.5: (1, 0, "ns")
        case ..<999.5e3: (1e3, 0, "us")
        case ..<9.995e6: (1e6, 1, "ms")
        case ..<999.5e6: (1e6, 0, "ms")
        case ..<9.995e9: (1e9, 2, "s")
        case ..<99.95e9: (1e9, 1, "s")
        case ..<600e9: (1e9, 0, "s")
        case ..<7200e9: (60e9, 1, "min")
        default: (3600e9, 1, "h")
        }
    }

    // MARK: Tails

    /// With fewer runs, the tail of a result is its worst run.
    package static let runsForP99: Int = 100

    /// The name of a result's tail: "p99", or "worst of 12".
    package static func tail(runs: Int) -> String { runs < runsForP99 ? "worst of \(runs)" : "p99" }

    /// The heading of a column with the tails of several results.
    package static func tail(runs: [Int]) -> String {
        let names: [String] = runs.map { tail(runs: $0) }
        if Set(names).count == 1 { return names[0] }
        return runs.allSatisfy { $0 < runsForP99 } ? "worst" : "tail"
    }

    /// "at p99", or "in the worst of 12 runs".
    package static func atTail(runs: Int) -> String {
        runs < runsForP99 ? "in the worst of \(count(runs, "run"))" : "at p99"
    }

    // MARK: Percentages

    /// A fraction as a percentage in whole numbers from 10 % to 90 %, and with more digits nearer to 0 % or 100 %.
    package static func percent(_ share: Double) -> String { "\(percentDigits(share)) %" }

    /// Two fractions as percentages.
    package static func percentInterval(low: Double, high: Double) -> String {
        "\(percentDigits(low)) to \(percent(high))"
    }

    private static func percentDigits(_ share: Double) -> String {
        let isNearEnd = (share > 0 && share < 0.001) || (share > 0.999 && share < 1)
        if isNearEnd { return Digits.fixed(share * 100, 3) }
        return Digits.shortest(share * 100, (0.1...0.9).contains(share) ? 0 : 1)
    }

    /// A utilisation as a percentage, in whole numbers from 10 % on.
    package static func use(_ share: Double) -> String {
        share.isFinite ? Digits.fixed(share * 100, share.magnitude < 0.1 ? 1 : 0) + " %" : "no end"
    }

    /// A multiplier; infinite means beyond the range that was searched.
    package static func factor(_ factor: Double) -> String {
        guard factor.isFinite else { return "more than a million" }
        return Digits.shortest(factor, decimalsForThreeDigits(factor))
    }

    private static func decimalsForThreeDigits(_ value: Double) -> Int {
        switch value {
        case ..<10: 2
        case ..<100: 1
        default: 0
        }
    }

    // MARK: Counts and sizes

    /// A count, or a mean of counts.
    package static func amount(_ value: Double) -> String {
        if value.magnitude >= 100 || value == value.rounded() {
            return Digits.grouped(Int(max(-1e15, min(value.rounded(), 1e15))))
        }
        return Digits.shortest(value, value.magnitude >= 1 ? 1 : 3)
    }

    /// An amount that is simulated or forecast, with at most three significant digits.
    package static func estimate(_ value: Double) -> String {
        var step: Double = 1
        while min(value.magnitude, 1e15) >= 1000 * step { step *= 10 }
        return amount(step > 1 ? (value / step).rounded() * step : value)
    }

    /// A non-negative estimate that is never rounded to 0, for cases in which small values matter.
    package static func small(_ value: Double) -> String {
        guard value.isFinite else { return "unbounded" }
        if value == 0 || value >= 1 { return estimate(value) }
        if value < 0.0005 { return "under 0.001" }
        return Digits.shortest(value, value < 0.1 ? 3 : 2)
    }

    /// A number with its noun, whose plural must end in s.
    package static func count(_ number: Int, _ noun: String) -> String {
        "\(Digits.grouped(number)) \(noun)\(number == 1 ? "" : "s")"
    }

    /// A number of months with at most one decimal: "1 month", "2.5 months".
    package static func months(_ months: Double) -> String {
        let number = Digits.shortest(months, 1)
        return number == "1" ? "1 month" : "\(number) months"
    }

    /// The time until a limit is reached, with the precision of `small`: "in 0.02 months", "in 1 month".
    package static func inMonths(_ months: Double) -> String {
        let number = small(months)
        return number == "1" ? "in 1 month" : "in \(number) months"
    }

    /// Bytes in powers of 1024, as the Mi of manifests and the mb of redis.conf are.
    package static func bytes(_ bytes: Double) -> String {
        guard bytes.isFinite else { return "no end" }
        // The factor 0.9995 selects the larger unit for a value that is only just below it.
        for (name, scale) in [("TiB", 0x1p40), ("GiB", 0x1p30), ("MiB", 0x1p20), ("KiB", 0x1p10)]
        where bytes.magnitude >= scale * 0.9995 {
            let value = bytes / scale
            return "\(Digits.fixed(value, decimalsForThreeDigits(value.magnitude))) \(name)"
        }
        return "\(Digits.fixed(bytes, 0)) B"
    }
}
