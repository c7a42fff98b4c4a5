package import Statistics
import Wording

/// One figure before and after a change.
package struct Measure: Sendable {
    package enum Unit: String, Sendable {
        /// 0 ... 1.
        case share
        /// In ns; infinite means never.
        case duration
        /// A count.
        case amount
    }

    package enum Effect: String, Sendable { case better, worse, none }

    /// Its ID in JSON.
    package let name: String
    package let unit: Unit
    package let isBetterWhenSmaller: Bool
    /// Whether it measures survival of a fault, which no other gain can make up for.
    package let affectsSurvival: Bool
    /// It must not get worse, whatever else improves.
    package let mustNotRegress: Bool
    /// The section of environment.yaml on which the value depends, apart from the simulation; nil if none.
    package let dependsOn: String?
    package let before: Estimate
    package let after: Estimate
    /// The 95 % interval of after minus before, from runs that share their random numbers; nil if they don't.
    package var pairedDifference: Interval?

    package init(
        name: String, unit: Unit, isBetterWhenSmaller: Bool, affectsSurvival: Bool = false,
        mustNotRegress: Bool = false, dependsOn: String? = nil, before: Estimate, after: Estimate
    ) {
        self.name = name
        self.unit = unit
        self.isBetterWhenSmaller = isBetterWhenSmaller
        self.affectsSurvival = affectsSurvival
        self.mustNotRegress = mustNotRegress
        self.dependsOn = dependsOn
        self.before = before
        self.after = after
    }

    /// A negligible difference, ns.
    static let negligible = 100e6
    /// Paired runs can prove a difference that is too small to act on. This is the threshold, as a fraction of the
    /// larger value.
    private static let negligibleFraction = 0.05

    /// A change counts if the paired difference excludes zero or, without pairs, if the 95 % intervals don't overlap.
    /// Exact values have intervals of zero width.
    package var effect: Effect {
        guard isLargeEnough else { return .none }
        let falls = after.value < before.value
        let isProven: Bool
        if let pairedDifference {
            isProven = falls ? pairedDifference.high < 0 : pairedDifference.low > 0
        } else {
            isProven = falls ? after.interval.high < before.interval.low : after.interval.low > before.interval.high
        }
        guard isProven else { return .none }
        return falls == isBetterWhenSmaller ? .better : .worse
    }

    private var isLargeEnough: Bool {
        // Sums of exact probabilities differ in their last digits.
        guard after.value != before.value, abs(after.value - before.value) >= 1e-9 else { return false }
        let (difference, larger) = (abs(after.value - before.value), max(after.value, before.value))
        guard unit == .duration, difference.isFinite else { return true }
        return difference >= Self.negligible
            && (pairedDifference == nil || difference >= Self.negligibleFraction * larger)
    }
}

extension Measure {
    /// The probability that a drain of any of these workers finishes.
    package static func drainFinishes(_ workers: [String], before: Estimate, after: Estimate) -> Measure {
        let which = workers.count > 4 ? "any of \(workers.count) workers" : Phrase.list(workers, "or")
        return Measure(
            name: "a drain of \(which) is ever done", unit: .share, isBetterWhenSmaller: false, affectsSurvival: true,
            before: before, after: after)
    }
}
