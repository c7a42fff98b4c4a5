import Assessment
import Capacity
import ClusterAnswers
import Results
import Studies
import Wording

/// The answer of `what-if` in one sentence: the result that was asked for, and the worst effect of the change.
struct WhatIfHeadline {
    private typealias Figure = DiffResult.Figure

    private var headlineOfToday: String = ""
    /// Set if the alternative's servers can't start, can't come back, or can't hold their workload.
    private(set) var problem: StandingProblem?
    /// Today's cluster has that problem too.
    private var isProblemOld: Bool = false
    /// The change leaves a limit undecided.
    private var mayNotFit: Bool = false

    /// For an alternative that was not simulated.
    init() {}

    init(today: WhatIfSide.Results, alternative: WhatIfSide.Results) {
        headlineOfToday = today.diffSide.overview.headline
        let exceeded: String? = Consequences(today: today, alternative: alternative).exceededLimit
        mayNotFit = exceeded == nil && alternative.report.doubt?.isNew(since: today.diffSide) == true
        if let standing = alternative.standingProblem {
            problem = standing
            isProblemOld = today.standingProblem != nil
        } else if let overload = alternative.report.study.assessment.overload, !mayNotFit,
            today.report.study.assessment.overload == nil
        {
            let isKnown: Bool =
                !overload.isAssumed && (!overload.mayFit || (exceeded != nil && alternative.report.doubt == nil))
            problem = StandingProblem(
                effect: "the workload \(isKnown ? "does" : "may") not fit", cause: exceeded ?? overload.clause)
        } else if let exceeded {
            problem = StandingProblem(effect: "a capacity limit is exceeded", cause: exceeded)
        }
    }

    func text(of cluster: DiffResult.Cluster) -> String {
        guard let alternative = cluster.alternative else { return cluster.summary }
        let label: String = alternative.label.split(separator: " ").count > 3 ? "these changes" : alternative.shortLabel
        // Without a changed setting, only a step of a plan can be the obstacle.
        if alternative.obstacle != nil, alternative.settings.isEmpty, !alternative.label.isEmpty {
            return "Rehearse can't try \(label)"
        }
        if alternative.obstacle != nil { return "with \(label), the cluster can't run" }
        let asked: [Figure] = cluster.askedEvents
        let isInDoubt: Bool =
            asked.isEmpty
            ? cluster.unknown?.isEmpty == false || !alternative.missing.isEmpty
            : cluster.unknown?.isEmpty == false || asked.contains { $0.after.isUndecided == true }
        let doubt: String =
            (isInDoubt && !mayNotFit && problem == nil && cluster.harmClause == nil ? ", as far as is known" : "")
            + Phrase.condition(assumedWorkers: cluster.assumedWorkers)
        let lead: String = isProblemOld ? problem.map { "\($0.effect); " } ?? "" : ""
        // The label is empty if the question changes nothing, and only asks about today's cluster.
        guard label.isEmpty else { return "\(lead)with \(label), \(balance(of: cluster))\(doubt)" }
        guard let worst = asked.max(by: { $0.after.severity < $1.after.severity }) else { return headlineOfToday }
        let scope: String = asked.count > 1 ? "at worst, " : ""
        return "\(lead)\(scope)\(Self.effect(of: worst))\(doubt)"
    }

    private static func effect(of event: Figure) -> String {
        let name: String = event.id.split(separator: " ").count > 6 ? "this sequence" : event.id
        return "\(name) \(event.after.effect ?? event.after.text)"
    }

    /// Sets the named event, or else the largest gain, against the worst harm.
    private func balance(of cluster: DiffResult.Cluster) -> String {
        if let problem, !isProblemOld {
            return ([problem.effect] + cluster.askedEvents.prefix(1).map(Self.effect)).joined(separator: "; ")
        }
        if cluster.askedEvents.count == 1, let event = cluster.askedEvents.first {
            let isSame: Bool = !event.differs && event.before.isDown == event.after.isDown
            let answer: String = Self.effect(of: event) + (event.hasLongerTail == true ? " with a longer tail" : "")
            guard let harm = harms(in: cluster, besides: event.id).first else {
                return answer + (isSame ? ", much as before" : "")
            }
            let isBad: Bool =
                event.verdict == .worse || event.after.isDown == true || event.after.harm != nil
                || event.after.lostWrites != nil
            return "\(answer), \(isBad ? "and" : "but") \(harm)"
        }
        let harms: [String] = harms(in: cluster)
        if cluster.harmClause != nil || mayNotFit { return harms[0] }
        switch (gains(in: cluster).first, harms.first) {
        case (let gain?, let harm?): return "\(gain), but \(harm)"
        case (let gain?, nil): return "\(gain), and no event gets worse"
        case (nil, let harm?):
            return cluster.changes.isEmpty
                ? "\(harm), and no event changes" : harms.prefix(2).joined(separator: ", and ")
        case (nil, nil): return "no event gets better or worse"
        }
    }

    /// The worst first.
    private func harms(in cluster: DiffResult.Cluster, besides asked: String? = nil) -> [String] {
        let figures: [Figure] = (cluster.figures ?? []).filter { $0.id != asked }
        let worse: [Figure] = figures.filter { $0.verdict == .worse }
        let events: [Figure] = worse.filter { $0.kind == .event }
        let broken: [String] = cluster.brokenEvents.filter { $0 != asked }
        // The load of a cluster that has no traffic today counts as a cost.
        let load: Figure? = figures.first {
            $0.kind == .load
                && ($0.verdict == .worse || ($0.verdict == nil && $0.differs && $0.before.value == nil && asked == nil))
        }
        let others: [Figure] = worse.filter { [.limit, .year, .tradeOff].contains($0.kind) }
        let nearLimit: Figure? = figures.first {
            guard $0.id == Figure.firstLimitID, asked == nil, let months = $0.after.months else { return false }
            return months > 0 && months <= 12 && $0.before.months ?? .infinity > 12
        }
        let findings: Int = (cluster.newFindings ?? []).count { $0.severity != .note }
        let clauses: [String?] = [
            broken.isEmpty ? nil : "the cluster no longer survives \(Self.names(broken))",
            mayNotFit ? "it is unknown whether the workload fits" : nil,
            figures.first?.kind == .load && nearLimit == nil ? load?.changeClause : nil,
            Self.clause(events.filter { cluster.standing(of: $0) != .undecided }, "get", "worse"),
            cluster.wearOff?.clause, nearLimit.map { "the first capacity limit is \($0.after.text)" },
            load?.changeClause, others.first?.changeClause,
            Self.clause(figures.filter { $0.hasLongerTail == true }, "get", "a longer tail"),
            Self.clause(events.filter { cluster.standing(of: $0) == .undecided }, "become", "undecided"),
            findings > 0 ? "the input has \(Phrase.count(findings, "new risk"))" : nil,
        ]
        return clauses.compactMap(\.self).distinct
    }

    /// The largest first.
    private func gains(in cluster: DiffResult.Cluster) -> [String] {
        let better: [Figure] = (cluster.figures ?? []).filter { $0.verdict == .better && $0.kind != .resource }
        let cured: [String] = cluster.curedEvents.map(\.id)
        let survival: String =
            cluster.wearOff == nil
            ? "the cluster survives \(Self.names(cured))"
            : "\(Self.names(cured)) \(cured.count == 1 ? "is" : "are") survived at first"
        let clauses: [String?] = [
            cured.isEmpty ? nil : survival,
            better.first?.kind == .load ? better.first?.changeClause : nil,
            Self.clause(better.filter { $0.kind == .event }, "get", "better"), better.first?.changeClause,
        ]
        return clauses.compactMap(\.self)
    }

    private static func names(_ ids: [String]) -> String {
        Phrase.list(ids.count > 2 ? [ids[0], Phrase.count(ids.count - 1, "other event")] : ids)
    }

    /// "drain gets worse"; nil without events.
    private static func clause(_ events: [Figure], _ verb: String, _ rest: String) -> String? {
        guard !events.isEmpty else { return nil }
        let subject: String = events.count > 2 ? "\(events.count) events" : Phrase.list(events.map(\.id))
        return "\(subject) \(verb)\(events.count == 1 ? "s" : "") \(rest)"
    }
}
