import Advice
import Statistics
import Wording

extension JudgedProposal {
    /// The most serious thing that gets worse, as a phrase; nil if nothing does.
    var mainTradeOff: String? { tradeOff ?? tradeOffs.first?.tradeOffText }
}

extension Measure {
    /// This measure as a trade-off of a change.
    var tradeOffText: String {
        let (now, then) = (words(before.value), words(after.value))
        let what = MeasureNames.of(name.hasSuffix(", p50") ? String(name.dropLast(5)) : name)
        switch unit {
        case .duration:
            return "more \(what.hasPrefix("downtime") ? what : "time until \(what)") (\(then) instead of \(now))"
        case .amount: return "\(isBetterWhenSmaller ? "more" : "fewer") \(what) (\(then) instead of \(now))"
        case .share where !drainedWorkers.isEmpty:
            let workers =
                drainedWorkers.count > 4 ? "any of \(drainedWorkers.count) workers" : Phrase.list(drainedWorkers, "or")
            return "a drain of \(workers) that hangs"
        case .share where isOfPendingPod: return "drained pods that stay Pending until their worker is back"
        case .share: return "worse odds (\(what): \(then) instead of \(now))"
        }
    }

    private func words(_ value: Double) -> String {
        switch unit {
        case .duration: value.isFinite ? Phrase.duration(value) : "unbounded"
        case .amount: Phrase.small(value)
        case .share: Phrase.percent(value)
        }
    }
}
