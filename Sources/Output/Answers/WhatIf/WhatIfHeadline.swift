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
    /// The change leaves a limit undecided.
    private var mayNotFit: Bool = false
    private var standingProblem: String?
    /// Set if only the alternative exceeds a limit, even one that is not enforced.
    private var exceededLimit: String?
    /// The alternative's gain may come from roles that need no change of the cluster.
    var hasSaferRoles: Bool = false

    /// For an alternative that was not simulated.
    init() {}

    init(today: WhatIfSide.Results, alternative: WhatIfSide.Results) {
        headlineOfToday = today.diffSide.overview.headline
        let isOld: Bool =
            today.standingProblem != nil && today.report.study.assessment !== alternative.report.study.assessment
        standingProblem = alternative.standingProblem.map { isOld ? "with or without the change, \($0)" : $0 }
        if today.report.study.assessment.overload == nil {
            overload = alternative.report.study.assessment.overload?.verdict
        }
        exceededLimit = Consequences(today: today, alternative: alternative).exceededLimit
        if let exceededLimit, overload != nil, alternative.report.study.assessment.overload?.mayFit == true,
            alternative.report.doubt == nil
        {
            overload = "the workload does not fit: \(exceededLimit)"
        }
        if exceededLimit == nil, alternative.report.doubt?.isNew(since: today.diffSide) == true {
            overload = nil
            mayNotFit = true
        }
    }

    func text(of cluster: DiffResult.Cluster) -> String {
        let effect: String = effect(in: cluster)
        guard let standingProblem, !effect.contains(standingProblem) else { return effect }
        return "\(standingProblem); \(effect)"
    }

    private func effect(in cluster: DiffResult.Cluster) -> String {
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
        let onlyEvent: Figure? = alternative.events.count == 1 ? events.first : nil
        if let harm = cluster.harmClause {
            let answer: String? = onlyEvent.map { Self.clause(aboutEvent: $0, baseline: alternative.baseline) }
            return "with \(change), " + [harm, exceededLimit, answer].compactMap(\.self).joined(separator: "; ")
        }
        if mayNotFit {
            let answer: String? = onlyEvent.map { Self.clause(aboutEvent: $0, baseline: alternative.baseline) }
            let worse: [Figure] = events.filter { cluster.standing(of: $0) == .worse }
            let others: [String] = answer.map { [$0] } ?? Self.clauses(aboutEvents: worse, in: cluster)
            return (["with \(change), it is unknown whether the workload fits"] + others).joined(separator: "; ")
        }
        if let event = onlyEvent {
            let costs = clauses(.worse, in: cluster, includesEvents: false)
            let effect = "with \(change), \(Self.clause(aboutEvent: event, baseline: alternative.baseline))"
            if costs.isEmpty { return effect + (cluster.unknown?.isEmpty == false ? ", as far as is known" : "") }
            let conjunction = event.verdict == .worse ? "and" : "but"
            return "\(effect), \(conjunction) \(Phrase.list(costs))"
        }
        return "with \(change), \(balance(of: cluster))"
    }

    /// A clause that sets the main improvements against the main regressions.
    private func balance(of cluster: DiffResult.Cluster) -> String {
        let gains = Phrase.list(clauses(.better, in: cluster, includesEvents: true))
        let costs = Phrase.list(clauses(.worse, in: cluster, includesEvents: true))
        let figures = cluster.figures ?? []
        let isInDoubt = cluster.unknown?.isEmpty == false || cluster.alternative?.missing.isEmpty == false
        let doubt = isInDoubt ? " as far as is known" : ""
        let changesEvents = figures.contains { $0.kind == .event && ($0.verdict != nil || $0.hasLongerTail == true) }
        switch (gains.isEmpty, costs.isEmpty) {
        case (true, true):
            let limit = figures.first { $0.id == Figure.firstLimitID && $0.differs }
            return "no event gets better or worse\(doubt)"
                + (limit.map { ", and the first limit is the \($0.after.text)" } ?? "")
        case (false, true): return "\(gains), and no event gets worse\(doubt)"
        case (true, false):
            return changesEvents ? "\(costs), and no event gets better" : "\(costs); no event changes\(doubt)"
        case (false, false):
            let hasRegression: Bool = exceededLimit != nil || figures.contains { cluster.standing(of: $0) == .worse }
            return hasRegression ? "\(costs), although \(gains)" : "\(gains), but \(costs)"
        }
    }

    private static func clause(aboutEvent event: Figure, baseline: String) -> String {
        if event.hasLongerTail == true {
            return "\(event.id) has a longer tail, despite a shorter median: \(event.after.text) "
                + "(\(baseline): \(event.before.text))"
        }
        let effect = "\(event.id) \(event.after.effect ?? event.after.text)"
        if event.differs { return "\(effect) (\(baseline): \(event.before.text))" }
        if event.before.effect == event.after.effect { return "\(effect), as \(baseline)" }
        return "\(effect) (\(baseline) it \(event.before.effect ?? event.before.text))"
    }

    /// The two most important changes in one direction.
    private func clauses(_ direction: DiffResult.Change.Direction, in cluster: DiffResult.Cluster, includesEvents: Bool)
        -> [String]
    {
        let baseline = cluster.alternative?.baseline ?? "today"
        let figures = (cluster.figures ?? []).filter { figure in
            // The load of a cluster that has no traffic today counts as a cost.
            let isNewLoad = figure.kind == .load && figure.differs && figure.before.value == nil
            return figure.verdict ?? (isNewLoad ? .worse : nil) == direction
        }
        let verb = direction == .worse ? "rise" : "fall"
        // Of the rows about load, the headline has the first.
        let load = figures.filter { $0.kind == .load }.prefix(1).map { figure in
            let subject = figure.id == LoadFigures.evictionID ? figure.words : "the \(figure.words) is"
            return "\(subject) \(figure.after.text) (\(baseline): \(figure.before.text))" + figure.estimateClause
        }
        var events = includesEvents ? Self.clauses(aboutEvents: figures.filter { $0.kind == .event }, in: cluster) : []
        let longerTails: [String] = (cluster.figures ?? []).filter { $0.hasLongerTail == true }.map(\.id)
        if direction == .worse, includesEvents, !longerTails.isEmpty {
            events.append("the slowest runs of \(Phrase.list(longerTails)) take longer")
        }
        if direction == .worse, let others = cluster.alternative?.otherRegressions, !others.isEmpty {
            let subject = Phrase.count(others.count, "other event")
            let ending = others.count == 1 ? "s" : ""
            let isUndecided = others.allSatisfy { $0.becomesUndecided == true }
            events.append(isUndecided ? "\(subject) become\(ending) undecided" : "\(subject) get\(ending) worse")
        }
        var clauses = cluster.figures?.first?.kind == .load ? load + events : events + load
        if direction == .worse, let exceededLimit { clauses.insert(exceededLimit, at: 0) }
        for figure in figures {
            let range = "from \(figure.before.text) to \(figure.after.text)"
            switch figure.kind {
            case .event, .load, .resource: continue
            case .year: clauses.append("\(figure.words) \(verb)s \(range)" + figure.estimateClause)
            case .limit where direction == .worse && exceededLimit != nil: continue
            case .limit: clauses.append("the \(figure.words) needs \(figure.after.text)")
            case .tradeOff where [Figure.survivorsID, Figure.resyncSurvivorsID].contains(figure.id):
                let time = figure.id == Figure.survivorsID ? "while servers are away" : "during the resync"
                clauses.append("the survivors have \(figure.after.text) \(time)")
            case .tradeOff where figure.id == Figure.failedRequestsID:
                clauses.append("the \(figure.words) \(verb) \(range)")
            case .tradeOff where figure.after.text == "1":
                clauses.append("the \(figure.words) \(verb) \(range)" + figure.estimateClause)
            case .tradeOff:
                clauses.append(
                    "there are \(figure.after.text) \(figure.words) (\(baseline): \(figure.before.text))"
                        + figure.estimateClause)
            }
        }
        let findings = (cluster.newFindings ?? []).filter { $0.severity != .note }
        // The first pods that are tied to their workers cause a finding too, which has its clause already.
        let namedFindings: Int = figures.count { $0.id == TradeOffs.tiedPodsID && $0.before.value == 0 }
        if direction == .worse, clauses.isEmpty, let risk = findings.first?.headline {
            clauses.append("there is a new risk (\(risk))")
        } else if direction == .worse, findings.count > namedFindings {
            clauses.append("it causes \(Phrase.count(findings.count, "new finding"))")
        }
        return Array(clauses.prefix(2))
    }

    /// One clause for events that change in the same direction. Those that only become undecided count if all do.
    private static func clauses(aboutEvents figures: [Figure], in cluster: DiffResult.Cluster) -> [String] {
        let decided = figures.filter { cluster.standing(of: $0) != .undecided }
        let events = decided.isEmpty ? figures : decided
        guard let direction = events.first?.verdict else { return [] }
        let subject = events.count > 2 ? "\(events.count) events" : Phrase.list(events.map(\.id))
        let ending = events.count == 1 ? "s" : ""
        return [
            decided.isEmpty ? "\(subject) become\(ending) undecided" : "\(subject) get\(ending) \(direction.rawValue)"
        ]
    }
}
