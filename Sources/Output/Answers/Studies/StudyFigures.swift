import Assessment
import Statistics
import Wording

/// Human-readable formats for the figures of studies.
extension Phrase {
    static func share(_ share: Share) -> String { "\(percent(share.value)) (\(percentInterval(share.interval)))" }

    static func estimate(ofDuration estimate: Estimate) -> String {
        let interval = estimate.interval
        guard interval.low.isFinite || interval.high.isFinite else { return duration(estimate.value) }
        if interval.low == interval.high { return duration(estimate.value) }
        return "\(duration(estimate.value)) (\(Phrase.interval(interval)))"
    }
}
