import Results
import Wording

/// The words for one event of an overview, shared by the screen, the page and `diff`.
extension ClusterOverview.Event {
    /// Times of 1 s or more are rounded to whole seconds.
    static func time(_ milliseconds: Double?) -> String {
        guard let milliseconds else { return "no end" }
        if milliseconds < 1 { return "0 s" }
        if milliseconds < 1000 { return "<1 s" }
        return Phrase.workingTime(milliseconds * 1e6)
    }

    /// Unknown facts could change its result.
    var isUndecided: Bool { dependsOnRoles || verdict.verdict == .undecided }

    /// The label at the start of its line.
    var label: String { status == .unknown ? "?" : status.rawValue.uppercased() + (isUndecided ? "*" : "") }

    /// Never says "never": such writes wait for an operator, or for the lost component to return.
    var downtimeColumns: (p50: String, p99: String) {
        switch ends {
        case .afterAction:
            // Downtime that begins after the fault may be shorter than the operator's delay.
            let afterwards = then.flatMap { action in action.outage.p50.map { $0 - action.at } } ?? 0
            return ("until you act", afterwards >= 1 ? "+\(Self.time(afterwards))" : "")
        case .withTheFault: return ("until it's back", "")
        case .never: return ("it hangs", "")
        case .alone: return (Self.time(downtime.p50), Self.time(downtime.p99))
        }
    }

    /// The step that helps, and the downtime with all steps.
    var fixColumn: String? {
        guard let fix, let left = fix.downtime.p50 else { return nil }
        return "[\(fix.step)] \(Self.time(left))"
    }

    var thenColumn: String {
        [consequence ?? consequenceInOldResult, drift?.words ?? ""].filter { !$0.isEmpty }.joined(separator: "; ")
    }

    /// Results of earlier releases have no sentence, so the most serious consequences are read from their numbers.
    private var consequenceInOldResult: String {
        if ends == .alone, downtime.unended > 0 {
            return "\(Phrase.percent(Double(downtime.unended) / Double(downtime.count))) of runs never recover"
        }
        if let title = then?.title { return title.prefix(1).lowercased() + title.dropFirst() }
        return withoutKeys?.value ?? 0 > 0 ? ResidualRiskText.withoutKeys : ""
    }
}

extension ClusterOverview.Fix {
    /// The change, its trade-off and its condition.
    var sentences: String {
        (["\(title)."] + [saving, price.map { "Trade-off: \($0)." }, condition].compactMap(\.self)).joined(
            separator: " ")
    }

    /// A saving of a few seconds is within the noise.
    private var saving: String? {
        guard let saves, saves.minutesPerYear >= 0.1 else { return nil }
        let others = saves.steps.filter { $0 != id }.map { "[\($0)]" }
        let lead = others.isEmpty ? "Saves" : "With \(Phrase.list(others)), this saves"
        return "\(lead) \(YearFormat.time(minutes: saves.minutesPerYear)) of downtime a year."
    }
}
