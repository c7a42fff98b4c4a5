import ClusterAnswers
package import Documents
import Wording

/// Summarizes a `rehearse.diff/v1` result as a headline, and as the conditions that `--fail-on worse` checks.
///
/// An event is a simulated incident, such as the loss of a worker. A change or harm whose `accepted` is set does not
/// count as a regression.
extension ClusterFacts {
    /// The headline of `diff`.
    var headline: String { "\(name): \(summary)." }

    /// The regressions, the undecided points and the improvements, in one line.
    private var summary: String {
        let regressions = regressionsBesidesEvents + eventPhrases(.worse, "WORSE")
        let doubts = undecidedPhrases
        var gains = eventPhrases(.better, "better")
        gains += Self.findingPhrases(findings?.resolved, of: [.problem, .warning], "resolved")
        gains += yearPhrases(.better, "falls")
        if regressions.isEmpty, gains.isEmpty {
            let verdict = isUnchanged ? "nothing changes" : "nothing gets worse or better"
            return doubts.isEmpty ? verdict : "\(verdict) as far as is known, \(doubts.joined(separator: ", "))"
        }
        // The phrase about events has its own "WORSE".
        let prefix = regressionsBesidesEvents.isEmpty ? "" : "WORSE: "
        return prefix + (regressions + doubts + gains).joined(separator: ", ")
    }

    private var regressionsBesidesEvents: [String] {
        var phrases: [String] = []
        if let damage = unacceptedHarms.first {
            let subject = rollout?.atNextRestart == true ? "the next restart" : "the rollout"
            phrases.append("\(subject) \(damage.brief ?? damage.words)")
        }
        if !exceededLimits.isEmpty { phrases.append("\(Phrase.count(exceededLimits.count, "limit")) exceeded") }
        phrases += Self.findingPhrases(newFindings, of: [.problem, .warning], "new")
        return phrases + yearPhrases(.worse, "rises")
    }

    private var undecidedPhrases: [String] {
        var phrases: [String] = []
        let eventCount = changes.count { $0.becomesUndecided && $0.accepted == nil }
        if eventCount > 0 { phrases.append("\(Phrase.count(eventCount, "event")) undecided") }
        if !unknown.isEmpty { phrases.append("\(Phrase.count(unknown.count, "point")) undecided") }
        return phrases
    }

    private var isUnchanged: Bool {
        guard affectsServers != true, sizes.isEmpty, changes.isEmpty else { return false }
        return (newFindings ?? []).isEmpty && (findings?.resolved ?? []).isEmpty && fields.isEmpty
    }

    /// One phrase for each severity that occurs, such as "2 new warnings".
    private static func findingPhrases(
        _ findings: [CheckResult.Finding]?, of severities: [CheckResult.Finding.Severity], _ word: String
    ) -> [String] {
        severities.compactMap { severity in
            let count = (findings ?? []).count { $0.severity == severity }
            return count == 0 ? nil : Phrase.count(count, "\(word) \(severity.rawValue)")
        }
    }

    /// A phrase such as "2 events get better"; empty if no event changes in that direction.
    private func eventPhrases(_ direction: DiffResult.Change.Direction, _ word: String) -> [String] {
        let count = changes.count { $0.verdict == direction && $0.accepted == nil && !$0.becomesUndecided }
        return count == 0 ? [] : ["\(Phrase.count(count, "event")) \(count == 1 ? "gets" : "get") \(word)"]
    }

    private func yearPhrases(_ direction: DiffResult.Change.Direction, _ verb: String) -> [String] {
        year.filter { $0.verdict == direction }.map { "\($0.shortName) \(verb)" }
    }
}

extension ClusterComparison {
    fileprivate var unacceptedHarms: [RolloutResult.Damage] { rollout?.harms.filter { $0.accepted == nil } ?? [] }

    fileprivate var exceededLimits: [DiffResult.Size] { sizes.filter { $0.verdict == .worse } }

    /// One condition for each regression and each open point, or one passed condition if there is neither.
    func conditions(about subject: String) -> [GateCondition] {
        func condition(_ id: String, _ verdict: GateCondition.Outcome, _ found: String) -> GateCondition {
            GateCondition(id: id, cluster: subject, verdict: verdict, found: found, allowed: "no regression")
        }
        if let obstacle { return [condition("cannotRun", .failed, obstacle)] }
        var unmetConditions = unacceptedHarms.map { condition($0.id.rawValue, .failed, "the rollout \($0.words)") }
        unmetConditions += exceededLimits.map { condition($0.id, .failed, "the \($0.words) needs \($0.after)") }
        unmetConditions += (newFindings ?? []).filter { $0.severity != .note }.map { finding in
            condition("finding", .failed, "new \(finding.severity.rawValue): \(finding.object): \(finding.finding)")
        }
        for change in changes where change.verdict == .worse && change.accepted == nil {
            let found = "\(change.words): \(change.before) before, \(change.after) after"
            unmetConditions.append(condition(change.id, change.becomesUndecided ? .undecided : .failed, found))
        }
        for figure in year where figure.verdict == .worse {
            let found = "\(figure.shortName) rises from \(figure.text(figure.before)) to \(figure.text(figure.after))"
            unmetConditions.append(condition(figure.id.rawValue, .failed, found))
        }
        // Earlier releases took these from a few runs, and left them out of `changes`.
        for change in otherRegressions where !changes.contains(where: { $0.id == change.id }) {
            unmetConditions.append(
                condition(change.id, .undecided, "in a few runs, \(change.before) before and \(change.after) after"))
        }
        unmetConditions += unknown.map { condition("unknown", .undecided, $0) }
        return unmetConditions.isEmpty ? [condition("worse", .passed, "nothing gets worse")] : unmetConditions
    }
}

extension DiffResult.Cluster {
    package var conditions: [GateCondition] {
        conditions(about: alternative.map { "\(name) with \($0.label)" } ?? name)
    }
}

extension DiffResult {
    /// Whether the result compares alternatives for a cluster, rather than old and new files.
    package var isWhatIf: Bool { clusters.first?.alternative != nil }

    /// The conditions of `--fail-on worse`.
    package var conditions: [GateCondition] { Self.conditions(of: clusters, gone: gone) }

    static func conditions(of clusters: [Cluster], gone: [String]) -> [GateCondition] {
        clusters.flatMap(\.conditions)
            + gone.map { name in
                GateCondition(
                    id: "gone", cluster: name, verdict: .failed, found: "it is only in the old files",
                    allowed: "no regression")
            }
    }
}

extension DiffResult.YearFigure {
    package var shortName: String {
        switch id {
        case .workerExposure: "worker exposure"
        case .zoneExposure: "zone exposure"
        case .downtimeMinutes: "yearly downtime"
        }
    }

    package var phrase: String {
        switch id {
        case .workerExposure: "time in which one worker's loss is fatal"
        case .zoneExposure: "time in which one zone's loss is fatal"
        case .downtimeMinutes: "downtime"
        }
    }

    package func text(_ value: Double) -> String {
        id == .downtimeMinutes ? YearFormat.time(minutes: value) : YearFormat.percent(value)
    }
}
