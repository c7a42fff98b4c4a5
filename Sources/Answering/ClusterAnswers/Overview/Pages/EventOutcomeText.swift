import Documents
import Wording

/// The downtime and the consequence of an event in words, for `diff` and for the pages.
extension ClusterOverview.Event {
    /// Unknown facts could change its result.
    package var isUndecided: Bool { dependsOnRoles || verdict.verdict == .undecided }

    /// The p50 and p99 columns of the table. If the downtime does not end by itself, they say what ends it.
    package var downtimeColumns: (p50: String, p99: String) {
        switch ends {
        case .afterAction: return ("until you act", delayAfterAction.map { "+\(EventTime.rounded($0))" } ?? "")
        case .withTheFault: return ("until it's back", "")
        case .never: return ("kubectl hangs", "")
        case .alone: return (EventTime.rounded(downtime.p50), EventTime.rounded(downtime.p99))
        }
    }

    /// The median time from the operator's action until writes resume, in ms. Nil if there is no action, or if the
    /// total downtime is no longer than the time before the action.
    package var delayAfterAction: Double? {
        guard let then, let downtime = then.outage.p50, downtime - then.at >= 1 else { return nil }
        return downtime - then.at
    }

    /// The table's last column: the state that the event leaves, or the action that ends it.
    package var thenColumn: String {
        [consequence ?? consequenceInOldResult, drift?.words ?? ""].filter { !$0.isEmpty }.joined(separator: "; ")
    }

    /// Whether `consequence` only repeats the diagnosis.
    package var isExplainedByConsequence: Bool {
        guard let diagnosis, then == nil else { return false }
        return diagnosis.kind == .failure || consequence == diagnosis.text
    }

    /// Results of earlier releases have no sentence, so the most serious consequences are read from their numbers.
    var consequenceInOldResult: String {
        if ends == .alone, downtime.unended > 0 {
            return "\(Phrase.percent(Double(downtime.unended) / Double(downtime.count))) of runs never recover"
        }
        if let title = then?.title { return title.lowercasedFirst }
        let losesKeys = (withoutKeys?.value ?? 0) > 0
        return losesKeys ? ResidualRiskText.withoutKeys : ""
    }
}
