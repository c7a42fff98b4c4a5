import Advice
import Assessment
import Results
import Statistics
import Wording

/// Figures of studies as people read them.
extension Phrase {
    static func share(_ share: Share) -> String { "\(percent(share.value)) (\(percentInterval(share.interval)))" }

    static func estimate(ofDuration estimate: Estimate) -> String {
        let interval = estimate.interval
        guard interval.low.isFinite || interval.high.isFinite else { return duration(estimate.value) }
        if interval.low == interval.high { return duration(estimate.value) }
        return "\(duration(estimate.value)) (\(Phrase.interval(interval)))"
    }
}

/// Figures of studies for results that have no type.
extension Document {
    static func share(_ share: Share) -> Document { Document(encoding: ShareValue(share)) }

    static func estimate(_ estimate: Estimate, scale: Double = 1, decimals: Int = 6) -> Document {
        Document(encoding: EstimateValue(estimate, scale: scale, decimals: decimals))
    }

    static func durations(_ durations: Durations) -> Document { Document(encoding: DurationSummary(durations)) }
}

extension Aftermath {
    var document: [ResultEnvelope.Entry] { Document.entries(of: AftermathShares(self)) }
}

extension Intervention {
    var document: Document { Document(encoding: OperatorAction(self)) }
}
