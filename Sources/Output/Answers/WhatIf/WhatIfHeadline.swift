import Assessment
import Capacity
import Results
import Studies
import Wording

/// The answer of `what-if` in one sentence.
struct WhatIfHeadline {
    private typealias Figure = DiffResult.Figure

    private var headlineOfToday: String = ""
    /// Set if the workload fits today, but not in the alternative.
    private var overload: String?
    /// The alternative's gain may come from roles that need no change of the cluster.
    var hasSaferRoles: Bool = false

    /// For an alternative that was not simulated.
    init() {}

    init(today: OverviewReport, alternative: OverviewReport) {
        headlineOfToday = today.overview.headline
        if today.study.assessment.overload == nil { overload = alternative.study.assessment.overload?.verdict }
    }

    func text(of cluster: DiffResult.Cluster) -> String {
        guard let alternative = cluster.alternative else { return cluster.summary }
        if let obstacle = alternative.obstacle { return "\(alternative.label) can't run: \(obstacle)" }
        let events = (cluster.figures ?? []).filter { $0.kind == .event }
        // The label is empty if the question changes nothing, and only asks about today's cluster.
        guard !alternative.label.isEmpty else {
            if alternative.events.isEmpty { return headlineOfToday }
            return events.prefix(3).map { "\($0.id) \($0.after.effect ?? $0.after.text)" }.joined(separator: "; ")
        }
        if let overload { return "with \(alternative.label), \(overload)" }
        let change = alternative.label + (hasSaferRoles ? " and safer roles (which you can have today too)" : "")
        if alternative.events.count == 1, let event = events.first {
            var today = event.before.text == event.after.text ? ", as today" : ", much as today"
            if event.differs { today = " (today: \(event.before.text))" }
            let costs = clauses(.worse, in: cluster, includesEvents: false)
            let effect = "with \(change), \(event.id) \(event.after.effect ?? event.after.text)\(today)"
            if costs.isEmpty { return effect }
            let conjunction = event.verdict == .worse ? "and" : "but"
            return "\(effect), \(conjunction) \(Phrase.list(costs))"
        }
        return "with \(change), \(balance(of: cluster))"
    }

    /// A clause that sets the main improvements against the main regressions.
    private func balance(of cluster: DiffResult.Cluster) -> String {
        let gains = Phrase.list(clauses(.better, in: cluster, includesEvents: true))
        let costs = Phrase.list(clauses(.worse, in: cluster, includesEvents: true))
        let isInDoubt = cluster.unknown?.isEmpty == false || cluster.alternative?.missing.isEmpty == false
        let doubt = isInDoubt ? " as far as is known" : ""
        switch (gains.isEmpty, costs.isEmpty) {
        case (true, true):
            let limit = cluster.figures?.first { $0.id == Figure.firstLimitID && $0.differs }
            return "no event gets better or worse\(doubt)"
                + (limit.map { ", and the first limit is the \($0.after.text)" } ?? "")
        case (false, true): return "\(gains), and no event gets worse\(doubt)"
        case (true, false): return "\(costs), and no event gets better"
        case (false, false): return "\(gains), but \(costs)"
        }
    }

    private static func clause(aboutLoad figure: Figure) -> String {
        let subject = figure.id == LoadFigures.evictionID ? figure.words : "the \(figure.words) is"
        return "\(subject) \(figure.after.text) (today: \(figure.before.text))"
    }

    /// The two most important changes in one direction.
    private func clauses(_ direction: DiffResult.Change.Direction, in cluster: DiffResult.Cluster, includesEvents: Bool)
        -> [String]
    {
        let figures = (cluster.figures ?? []).filter { $0.verdict == direction }
        let events = figures.filter { $0.kind == .event }
        let verb = direction == .worse ? "rise" : "fall"
        var clauses: [String] = []
        if includesEvents {
            switch events.count {
            case 0: break
            case 1: clauses.append("\(events[0].id) gets \(direction.rawValue)")
            case 2: clauses.append("\(events[0].id) and \(events[1].id) get \(direction.rawValue)")
            default: clauses.append("\(events.count) events get \(direction.rawValue)")
            }
        }
        if direction == .worse, let others = cluster.alternative?.otherRegressions.count, others > 0 {
            clauses.append("\(Phrase.count(others, "other event")) \(others == 1 ? "gets" : "get") worse")
        }
        // Of the rows about load, the headline has the first. It leads if no event changes in this direction.
        for figure in figures.filter({ $0.kind == .load }).prefix(1) + figures.filter({ $0.kind != .load }) {
            let range = "from \(figure.before.text) to \(figure.after.text)"
            switch figure.kind {
            case .event: continue
            case .load: clauses.append(Self.clause(aboutLoad: figure))
            case .year: clauses.append("\(figure.words) \(verb)s \(range)")
            case .limit: clauses.append("the \(figure.words) needs \(figure.after.text)")
            case .tradeOff:
                clauses.append("there are \(figure.after.text) \(figure.words) (today: \(figure.before.text))")
            case .resource: continue
            }
        }
        let findings = (cluster.newFindings ?? []).count { $0.severity != .note }
        if direction == .worse, findings > 0 { clauses.append("it causes \(Phrase.count(findings, "new finding"))") }
        return Array(clauses.prefix(2))
    }
}
