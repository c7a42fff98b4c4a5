import Wording

/// The downtime and the consequence of an event in words, for `diff` and for the pages.
extension ClusterOverview.Event {
    /// Times of 1 s or more are rounded to whole seconds.
    package static func time(_ milliseconds: Double?) -> String {
        guard let milliseconds else { return "no end" }
        if milliseconds < 1 { return "0 s" }
        if milliseconds < 1000 { return "<1 s" }
        return Phrase.workingTime(milliseconds * 1e6)
    }

    /// Unknown facts could change its result.
    package var isUndecided: Bool { dependsOnRoles || verdict.verdict == .undecided }

    /// Never says "never": such writes wait for an operator, or for the lost component to return.
    package var downtimeColumns: (p50: String, p99: String) {
        switch ends {
        case .afterAction: return ("until you act", delayAfterAction.map { "+\(Self.time($0))" } ?? "")
        case .withTheFault: return ("until it's back", "")
        case .never: return ("kubectl hangs", "")
        case .alone: return (Self.time(downtime.p50), Self.time(downtime.p99))
        }
    }

    /// Nil if writes resume at once, or if downtime that begins after the fault is shorter than the operator's delay.
    package var delayAfterAction: Double? {
        guard let then, let downtime = then.outage.p50, downtime - then.at >= 1 else { return nil }
        return downtime - then.at
    }

    package var thenColumn: String {
        [consequence ?? consequenceInOldResult, drift?.words ?? ""].filter { !$0.isEmpty }.joined(separator: "; ")
    }

    /// Results of earlier releases have no sentence, so the most serious consequences are read from their numbers.
    private var consequenceInOldResult: String {
        if ends == .alone, downtime.unended > 0 {
            return "\(Phrase.percent(Double(downtime.unended) / Double(downtime.count))) of runs never recover"
        }
        if let title = then?.title { return title.lowercasedFirst }
        return withoutKeys?.value ?? 0 > 0 ? ResidualRiskText.withoutKeys : ""
    }
}

extension RolloutResult {
    package static func time(_ seconds: Double) -> String {
        seconds < 1 ? "less than 1 s" : Phrase.workingTime(seconds * 1e9)
    }
}
