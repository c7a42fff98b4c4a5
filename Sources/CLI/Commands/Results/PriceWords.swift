import Advice
import Statistics
import Wording

extension Measure {
    /// What a change costs by this figure, behind "at the price of".
    var asPrice: String {
        let (now, then) = (words(before.value), words(after.value))
        let what = MeasureWords.of(name.hasSuffix(", p50") ? String(name.dropLast(5)) : name)
        switch unit {
        case .duration:
            return "more \(what.hasPrefix("downtime") ? what : "time until \(what)") (\(then) instead of \(now))"
        case .amount: return "\(isBetterWhenSmaller ? "more" : "fewer") \(what) (\(then) instead of \(now))"
        case .share where name.hasSuffix(" is ever done"): return name.replacing(" is ever done", with: " that hangs")
        case .share: return "a worse chance (\(what): \(then) instead of \(now))"
        }
    }

    private func words(_ value: Double) -> String {
        switch unit {
        case .duration: value.isFinite ? Phrase.duration(value) : "without end"
        case .amount: Phrase.small(value)
        case .share: Phrase.percent(value)
        }
    }
}
