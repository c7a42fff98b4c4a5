import Wording

/// Formats the values of a statistic. These functions take times in ns even for `.ms`, which names the unit in results.
/// `StatisticValue` converts them. A `.share` is a fraction from 0 to 1.
extension StatisticUnit {
    package func phrase(_ value: Double) -> String {
        guard !value.isNaN else { return "-" }
        switch self {
        case .share: return Phrase.percent(value)
        case .ms: return Phrase.duration(value)
        case .count: return value.isFinite ? Phrase.amount(value) : "endless"
        }
    }

    package func phrase(low: Double, high: Double) -> String {
        guard low < .infinity else { return phrase(Double.infinity) }
        switch self {
        case .share: return Phrase.percentInterval(low: low, high: high)
        case .ms: return Phrase.interval(low: low, high: high)
        case .count:
            guard low.isFinite || high.isFinite else { return "unknown" }
            guard low.isFinite else { return "up to \(phrase(high))" }
            return high.isFinite ? "\(phrase(low)) to \(phrase(high))" : "\(phrase(low)) or more"
        }
    }

    /// A difference with its sign: `+1.20 s`, `-3.0 points` of a percentage.
    package func signed(_ value: Double) -> String {
        let sign = value > 0 ? "+" : ""
        switch self {
        case .share: return sign + Digits.fixed(value * 100, 1) + " points"
        case .ms where value.isFinite: return sign + phrase(value)
        case .ms: return value > 0 ? "infinitely more" : "infinitely less"
        case .count: return sign + phrase(value)
        }
    }

    package func signed(low: Double, high: Double) -> String {
        guard low.isFinite || high.isFinite else { return "unknown" }
        guard low.isFinite else { return "up to \(signed(high))" }
        guard high.isFinite else { return "\(signed(low)) or more" }
        return "\(signed(low)) to \(signed(high))"
    }
}

/// A statistic, an expectation or a precision of a result in words.
package struct StatisticValue {
    private let estimate: (any IntervalEstimate)?
    package let unit: StatisticUnit

    package init(_ estimate: (any IntervalEstimate)?, unit: StatisticUnit) {
        self.estimate = estimate
        self.unit = unit
    }

    /// Converts a result's ms to the ns that `StatisticUnit` formats.
    private var scale: Double { unit == .ms ? 1e6 : 1 }

    /// The value, with times in ns; infinite if the result has none.
    package var number: Double { (estimate?.value ?? .infinity) * scale }
    /// The formatted value.
    package var value: String { unit.phrase(number) }

    /// The confidence interval, in the unit of `number`; nil if the result has none.
    package var ends: (low: Double, high: Double)? {
        estimate?.interval.map { ends in
            // An infinite value has no finite lower bound unless the result gives one.
            let low = ends.low ?? (number.isFinite ? -.infinity : .infinity)
            return (low * scale, (ends.high ?? .infinity) * scale)
        }
    }

    package var interval: String { ends.map { unit.phrase(low: $0.low, high: $0.high) } ?? "-" }

    /// A paired difference, from runs with the same random numbers.
    package static func difference(_ value: DifferenceValue?, _ unit: StatisticUnit) -> String {
        guard let value else { return "both infinite" }
        let difference = StatisticValue(value, unit: unit)
        if difference.number == 0, value.identical != false { return "the same in every run" }
        let ends = value.interval
        let isSignificant = value.visible
        if !isSignificant, ends?.low == nil || ends?.high == nil { return "unknown: too few runs" }
        let interval = unit.signed(
            low: (ends?.low ?? -.infinity) * difference.scale, high: (ends?.high ?? .infinity) * difference.scale)
        return "\(isSignificant ? unit.signed(difference.number) : "no difference visible") (95 %: \(interval))"
    }

    /// The precision that was reached, in words.
    package static func precision(_ precision: PrecisionOutcome, replications: Int) -> String {
        let unit = precision.unit
        let goal = precision.goal
        let statistic = precision.statisticName
        var margin: String
        switch (precision.halfWidth, unit) {
        case (nil, _): margin = "the interval is still unbounded"
        case (let width?, .share): margin = "within \(Digits.fixed(width * 100, 2)) points"
        case (let width?, .ms): margin = "within \(unit.phrase(width * 1e6))"
        case (let width?, .count): margin = "within \(unit.phrase(width))"
        }
        if unit != .share, let relative = precision.relative { margin += " (\(Digits.fixed(relative * 100, 1)) %)" }
        let outcome = precision.reached ? "reached" : "not reached"
        let runs = Phrase.count(replications, "run")
        return "Precision \(outcome) after \(runs): \(statistic) \(margin); the target was \(goal)"
    }
}

/// The table of the user's expectations (`--expect`) and whether each is met.
package enum VerdictTable {
    private static func mark(_ verdict: ExpectationOutcome.Verdict) -> String {
        switch verdict {
        case .met: "[+] met"
        case .missed: "[x] missed"
        case .undecided: "[?] undecided"
        }
    }

    /// The cells of a row: mark, expectation, observed value and interval.
    package static func cells(_ outcome: ExpectationOutcome) -> [String] {
        let observed = StatisticValue(outcome, unit: outcome.unit)
        let isKnown = outcome.interval != nil
        return [
            mark(outcome.verdict), outcome.expectation, isKnown ? observed.value : "-",
            isKnown ? "(95 %: \(observed.interval))" : "",
        ]
    }

    /// Rows without a header. They are part of the opening on a terminal, and have their own heading elsewhere.
    package static func sections(_ rows: [[String]]) -> (opening: [Report.Section], sections: [Report.Section]) {
        guard let columnCount = rows.first?.count else { return ([], []) }
        let blocks = [Report.Block.table([], rows, left: Set(0..<columnCount))]
        return ([Report.Section("", blocks)], [Report.Section("Expectations", blocks, isInOpening: true)])
    }
}
