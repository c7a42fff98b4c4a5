package import Statistics
import Wording

/// One figure before and after a change.
package struct Measure: Sendable {
    package enum Unit: String, Sendable {
        /// 0 ... 1.
        case share
        /// ns; infinite is never.
        case duration
        /// A number of things.
        case amount
    }

    package let name: String
    package let unit: Unit
    package let isBetterWhenSmaller: Bool
    /// Whether the cluster lives through a fault at all: nothing else makes up for it.
    package let isVital: Bool
    /// It must not get worse, whatever else improves.
    package let isDue: Bool
    /// Proposals that improve these measures rank first.
    package let isLeading: Bool
    /// The section of environment.yaml on which the value depends, apart from the simulation; nil if none.
    package let restsOn: String?
    package let before: Estimate
    package let after: Estimate

    package init(
        name: String, unit: Unit, isBetterWhenSmaller: Bool, isVital: Bool = false, isDue: Bool = false,
        isLeading: Bool = false, restsOn: String? = nil,
        before: Estimate, after: Estimate
    ) {
        self.name = name
        self.unit = unit
        self.isBetterWhenSmaller = isBetterWhenSmaller
        self.isVital = isVital
        self.isDue = isDue
        self.isLeading = isLeading
        self.restsOn = restsOn
        self.before = before
        self.after = after
    }

    /// A negligible difference, ns.
    static let negligible = 100e6

    /// A change counts only if the 95 % intervals don't overlap. Exact values have zero-width intervals.
    package var effect: Effect {
        // Sums of exact probabilities differ in their last digits.
        if after.value == before.value || abs(after.value - before.value) < 1e-9 { return .none }
        if unit == .duration, abs(after.value - before.value) < Measure.negligible { return .none }
        if after.interval.high < before.interval.low { return isBetterWhenSmaller ? .better : .worse }
        if after.interval.low > before.interval.high { return isBetterWhenSmaller ? .worse : .better }
        return .none
    }

    package enum Effect: String, Sendable { case better, worse, none }
}

extension Measure {
    static func drainEnds(_ work: String) -> String { "a \(work) is ever done" }

    /// One price for all drains that would hang, where there are several: a headline has room for one.
    static func drains(hanging worse: [Measure]) -> [Measure] {
        let (start, end) = ("a drain of ", " is ever done")
        let drains = worse.filter { $0.name.hasPrefix(start) && $0.name.hasSuffix(end) }
        guard drains.count > 1, let worst = drains.min(by: { $0.after.value < $1.after.value }) else { return [] }
        let workers = drains.map { String($0.name.dropFirst(start.count).dropLast(end.count)) }
        let which = workers.count > 4 ? "any of \(workers.count) workers" : Phrase.list(workers, "or")
        return [
            Measure(
                name: drainEnds("drain of \(which)"), unit: .share, isBetterWhenSmaller: false, isVital: true,
                before: worst.before, after: worst.after)
        ]
    }
}

extension Estimate {
    /// A value that is known.
    package init(exactly value: Double) { self.init(value: value, interval: Interval(low: value, high: value)) }
}
