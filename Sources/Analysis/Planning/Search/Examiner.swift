import Assessment
import Availability
import Statistics
import Studies
import Survival
import SystemModel

/// One respect in which a candidate is judged.
enum Check: Hashable {
    case event(FaultKind)
    case year, findings
}

/// The result of a check.
struct Grade {
    /// How far it misses the goal.
    var severity = Severity.none
    var miss: Deficit?
    /// The way in which it is worse than the cluster today.
    var regression: Deficit?
    /// A small regression that is acceptable, because the candidate ends a DOWN.
    var tradeOff: Deficit?

    func isWorse(than other: Grade) -> Bool { missesMore(than: other) || regression != nil && other.regression == nil }

    /// If a limit can't be met, a plan still keeps the steps that bring the downtime much closer to it.
    func missesMore(than other: Grade) -> Bool {
        guard severity == other.severity, case .event(_, .slow(let tail))? = miss else {
            return severity > other.severity
        }
        guard case .event(_, .slow(let otherTail))? = other.miss else { return false }
        return tail > 1.5 * otherTail + 1e9
    }
}

/// Judges candidates against the goal, and against the cluster as it is.
struct Examiner {
    let goal: PlanGoal
    /// The cluster after its repairs and the steps that the user insists on. No plan may be worse than this.
    let baseline: Candidate
    /// Events get few runs during the search. These kinds get all, because few have missed something.
    let thorough: Set<FaultKind>
    let checks: [Check]
    private let size: SampleSize

    init(_ goal: PlanGoal, baseline: Candidate, thorough: Set<FaultKind> = []) {
        self.goal = goal
        self.baseline = baseline
        self.thorough = thorough
        size = SampleSize(baseline.sequence.layout.model)
        checks = FaultKind.quickestFirst.map(Check.event) + [.year, .findings]
    }

    func sample(_ kind: FaultKind) -> Candidate.Sample {
        guard thorough.contains(kind) else { return Candidate.Sample(kind: kind, runs: size.screeningRuns(of: kind)) }
        let overviewHasMoreRuns = !size.isLarge && baseline.assessment.effort.runCount > size.comparisons
        return Candidate.Sample(kind: kind, runs: overviewHasMoreRuns ? nil : size.comparisons)
    }

    /// One check of one candidate.
    typealias Question = (check: Check, candidate: Candidate)

    /// Answers all questions at once.
    ///
    /// - Parameter others: further candidates that `answer` grades.
    func concurrently<Answer: Sendable>(
        _ questions: [Question], with others: [Candidate] = [],
        _ answer: @escaping @Sendable (Question) throws -> Answer
    ) throws(Interrupted) -> [Answer] {
        let effort = baseline.assessment.effort
        var candidates = [baseline] + others
        for (_, candidate) in questions where !candidates.contains(where: { $0 === candidate }) {
            candidates.append(candidate)
        }
        _ = try effort.concurrently(candidates) { $0.patched }
        // Later candidates take runs from earlier ones, so their order must not depend on the threads.
        for candidate in candidates { _ = candidate.assessment }
        let withYear = questions.filter { $0.check == .year }.map(\.candidate)
        for candidate in withYear.isEmpty ? [] : [baseline] + others + withYear { _ = candidate.year }
        // A year is the longest task that does not run in parallel, so it starts first.
        let order = questions.indices.sorted {
            (questions[$0].check == .year ? 0 : 1, $0) < (questions[$1].check == .year ? 0 : 1, $1)
        }
        let answers = try effort.concurrently(order) { try answer(questions[$0]) }
        return zip(order, answers).sorted { $0.0 < $1.0 }.map(\.1)
    }

    func grades(_ questions: [Question]) throws(Interrupted) -> [Grade] {
        try concurrently(questions) { try grade($0.check, of: $0.candidate) }
    }

    /// The grades of a candidate, in the order of `checks`.
    func grades(of candidate: Candidate) throws(Interrupted) -> [Grade] { try grades(checks.map { ($0, candidate) }) }

    func grade(_ check: Check, of candidate: Candidate) throws(Interrupted) -> Grade {
        guard candidate.patched != nil else {
            let unreadable = Deficit.finding("the changed files can't be read")
            return Grade(severity: .down, miss: check == .findings ? unreadable : nil, regression: unreadable)
        }
        switch check {
        case .event(let kind):
            let screened = try grade(kind, of: candidate, sample(kind))
            guard screened.regression != nil, let runs = sample(kind).runs, runs < size.comparisons else {
                return screened
            }
            // One run can differ from today's by chance, and a candidate that does harm is never considered again.
            return try grade(kind, of: candidate, Candidate.Sample(kind: kind, runs: size.comparisons))
        case .year: return try gradeYear(of: candidate)
        case .findings:
            return Grade(
                regression: candidate.newFindings.first { !baseline.newFindings.contains($0) }.map(Deficit.finding))
        }
    }

    func misses(of candidate: Candidate) throws(Interrupted) -> [Deficit] {
        try grades(of: candidate).compactMap(\.miss)
    }

    /// Whether an event loses keys that the user accepts, but would rather keep if that costs nothing.
    func losesAcceptedKeys(_ kind: FaultKind, in candidate: Candidate) throws(Interrupted) -> Bool {
        guard baseline.assessment.model.evidence.acceptsLostKeys, kind.isPlanned, goal.events.contains(kind) else {
            return false
        }
        return try candidate.events(sample(kind)).contains { $0.result.aftermath.withoutKeys.value > 0 }
    }

    /// The deficit that makes a candidate worse in one check than a grade; nil if it is not worse. The rules or the
    /// first few runs often show that.
    func deficit(in check: Check, of candidate: Candidate, worseThan other: Grade) throws(Interrupted) -> Deficit? {
        if case .event(let kind) = check, goal.events.contains(kind) {
            let ruled = candidate.sequence.layout.severity(byRulesOf: kind)
            if ruled > other.severity { return Self.deficit(byRules: ruled, kind) }
            if other.severity == .none, candidate.patched != nil {
                let runs = min(size.pilotRuns, size.screeningRuns(of: kind))
                let events = try candidate.events(Candidate.Sample(kind: kind, runs: runs))
                switch events.lazy.compactMap(goal.problem).first {
                // So few runs can't tell how often roles drift.
                case .drifts?, .leavesServerMissing?, nil: break
                case let problem?: return .event(kind, problem)
                }
            }
        }
        let grade = try grade(check, of: candidate)
        guard grade.isWorse(than: other) else { return nil }
        return grade.missesMore(than: other) ? grade.miss : grade.regression
    }

    private static func deficit(byRules severity: Severity, _ kind: FaultKind) -> Deficit {
        severity == .warn ? .unprovenPlacement : .event(kind, .stopsWrites)
    }

    // MARK: Events

    private func grade(_ kind: FaultKind, of candidate: Candidate, _ sample: Candidate.Sample) throws(Interrupted)
        -> Grade
    {
        let events = try candidate.events(sample)
        var grade = Grade()
        if goal.events.contains(kind) {
            var problem = Self.worst(of: events.compactMap(goal.problem))
            if problem == nil { problem = try gateProblem(kind, candidate) }
            grade.severity = problem.severity
            grade.miss = problem.map { .event(kind, $0) }
            let ruled = events.isEmpty ? .none : candidate.assessment.state.severity(byRulesOf: kind)
            if ruled > grade.severity {
                grade.severity = ruled
                grade.miss = Self.deficit(byRules: ruled, kind)
            }
        }
        guard candidate !== baseline, !events.isEmpty else { return grade }
        grade.regression = try regression(kind, events, of: candidate, sample)
        guard case .slower(_, let old, let new)? = grade.regression, new <= max(2 * old, events[0].limit),
            try endsDown(candidate)
        else { return grade }
        // The check of the year rules the candidate out if the trade does not pay.
        grade.tradeOff = grade.regression
        grade.regression = nil
        return grade
    }

    /// Whether some event of the goal is DOWN today, and is not with the candidate.
    private func endsDown(_ candidate: Candidate) throws(Interrupted) -> Bool {
        func isDown(_ kind: FaultKind, _ cluster: Candidate) throws(Interrupted) -> Bool {
            try cluster.events(sample(kind)).contains { $0.status == .down }
        }
        for kind in FaultKind.quickestFirst where goal.events.contains(kind) {
            if try isDown(kind, baseline), try !isDown(kind, candidate) { return true }
        }
        return false
    }

    private static func worst(of problems: [OverviewEvent.Problem]) -> OverviewEvent.Problem? {
        problems.max { $0.severity < $1.severity }
    }

    /// A gate takes hundreds of runs, so it is only asked once few have passed.
    private func gateProblem(_ kind: FaultKind, _ candidate: Candidate) throws(Interrupted) -> OverviewEvent.Problem? {
        guard goal.gated.contains(kind), thorough.contains(kind) else { return nil }
        let result = try candidate.assessment.judgeForAnyOperator(kind, within: goal.limits[kind])
        let tail = result.worst?.downtime.p99.value ?? result.limit
        if let harm = result.verdict.harm { return OverviewEvent.Problem(harm, downtime: tail) }
        if result.verdict.needs.contains(.moreRuns) { return .slow(tail) }
        return result.worst?.failureIfFull.map { OverviewEvent.Problem(ifFull: $0) }
    }

    private func regression(
        _ kind: FaultKind, _ events: [OverviewEvent], of candidate: Candidate, _ sample: Candidate.Sample
    )
        throws(Interrupted) -> Deficit?
    {
        let before = try baseline.events(sample)
        let now = Self.worst(of: before.compactMap { $0.problem() })
        let then = Self.worst(of: events.compactMap { $0.problem() })
        // Drift is compared as the exposure in a year, because a cluster whose layout is fatal already has none.
        if let then, then.severity != .drifts,
            then.severity > now.severity || then == .hangs && now != .hangs && now?.isDown != true
        {
            return .event(kind, then)
        }
        if then == .losesKeys, now == .neverRecovers { return .event(kind, .losesKeys) }
        if let domain = newlyFatal(kind, candidate), now?.isDown == true {
            return .finding("the loss of \(domain) is fatal")
        }
        // Work that hangs has no downtime yet, and writes that never resume have no figure to compare.
        guard now?.isDown != true, now != .hangs, let old = before.first?.result.downtime.p50,
            let new = events.first?.result.downtime.p50
        else { return nil }
        let isSlower = SampledFigure(new, scale: 1e-9).isWorse(
            than: SampledFigure(old, scale: 1e-9), as: .downtime(of: kind, limit: events[0].limit / 1e9))
        return isSlower ? .slower(kind, from: old.value, to: new.value) : nil
    }

    /// A worker or zone that is safe to lose today, and is not with the candidate. It counts only if there are more
    /// fatal ones than before.
    private func newlyFatal(_ kind: FaultKind, _ candidate: Candidate) -> String? {
        let now = baseline.assessment.state
        let then = candidate.assessment.state
        guard kind == .loseWorker || kind == .loseZone, now.situations.isKnown, then.situations.isKnown else {
            return nil
        }
        func fatal(_ state: ClusterState) -> [String] {
            state.faults(of: kind).filter { state.likeliestHarm(of: $0) != nil }.map(\.domainName)
        }
        let old = fatal(now)
        let new = fatal(then)
        return new.count > old.count ? new.first { !old.contains($0) } : nil
    }

    // MARK: The year

    private func gradeYear(of candidate: Candidate) throws(Interrupted) -> Grade {
        guard let outlook = candidate.year else { return Grade() }
        var grade = Grade()
        let year = try outlook.forecast()
        if let target = goal.availability {
            let high = year.availability < target ? year : try outlook.forecast(at: .high)
            if high.availability < target {
                let isMissed = year.availability < target
                grade.severity = isMissed ? .down : .warn
                grade.miss = .availability(high.availability, atHighRates: !isMissed)
            }
        }
        if candidate !== baseline, let before = try baseline.year?.forecast() {
            grade.regression = year.regression(since: before)
        }
        return grade
    }
}

extension OverviewEvent.Problem {
    fileprivate var severity: Severity {
        switch self {
        case .ifFull, .mayNotFit: .ifFull
        case .drifts: .drifts
        default: isDown ? .down : .warn
        }
    }
}

extension OverviewEvent.Problem? {
    fileprivate var severity: Severity { self?.severity ?? .none }
}
