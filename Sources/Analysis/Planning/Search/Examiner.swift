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

    /// Its runs replace several pods, which takes minutes of simulated time.
    var hasLongRuns: Bool {
        guard case .event(let kind) = self else { return self == .year }
        return kind.sumsHandovers || kind == .restartAll
    }
}

/// The result of one check of a candidate. A "miss" is a failure to meet the goal, and a "regression" is a result worse
/// than that of the baseline. Each is nil if there is none.
struct Grade {
    /// How far it misses the goal.
    var severity = Severity.none
    var miss: Deficit?
    /// The way in which it is worse than the cluster today.
    var regression: Deficit?
    /// A small regression that is accepted, because the candidate fixes an event whose status is DOWN today.
    var tradeOff: Deficit?

    func isWorse(than other: Grade) -> Bool {
        missesMore(than: other) || (regression != nil && other.regression == nil)
    }

    /// Compares severities. Of two grades that both exceed a downtime limit, this one is worse if its downtime is more
    /// than 1.5 times the other's plus 1 s. So a plan keeps steps that get much closer to a limit that it can't meet.
    func missesMore(than other: Grade) -> Bool {
        guard severity == other.severity, case .event(_, .slow(let tailDowntime))? = miss else {
            return severity > other.severity
        }
        guard case .event(_, .slow(let otherTailDowntime))? = other.miss else { return false }
        return tailDowntime > 1.5 * otherTailDowntime + 1e9
    }
}

/// Grades the candidates of a `PlanSearch`, against the goal and against the baseline. Each candidate is checked for
/// each kind of event, for its yearly downtime, and for new findings of `rehearse check`. "The rules" are the checks of
/// `ClusterState` that need no simulation.
struct Examiner {
    let goal: PlanGoal
    /// The cluster after its repairs and the steps that the user insists on. No plan may be worse than this.
    let baseline: Candidate
    /// The kinds of event that get the full number of runs. The others get only a few, to keep the search fast.
    let thorough: Set<FaultKind>
    let checks: [Check]
    /// Whether the other kinds leave out some of a large cluster's similar workers or masters.
    private var screensFewMembers: Bool
    private let size: SampleSize

    init(_ goal: PlanGoal, baseline: Candidate, thorough: Set<FaultKind> = []) {
        self.goal = goal
        self.baseline = baseline
        self.thorough = thorough
        size = SampleSize(baseline.sequence.layout.model)
        checks = FaultKind.quickestFirst.map(Check.event) + [.year, .findings]
        screensFewMembers = size.isLarge
    }

    /// A copy for grades that are shown without being confirmed.
    var coveringClasses: Examiner {
        var examiner: Examiner = self
        examiner.screensFewMembers = false
        return examiner
    }

    func sample(_ kind: FaultKind) -> Candidate.Sample {
        guard thorough.contains(kind) else {
            return Candidate.Sample(kind: kind, runs: size.screeningRuns(of: kind), coversClasses: !screensFewMembers)
        }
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
        // Fill the candidates' caches before the questions run in parallel.
        _ = try effort.concurrently(candidates) { $0.patched }
        // Later candidates take runs from earlier ones, so their order must not depend on the threads.
        for candidate in candidates { _ = candidate.assessment }
        let withYear = questions.filter { $0.check == .year }.map(\.candidate)
        if !withYear.isEmpty {
            for candidate in [baseline] + others + withYear { _ = candidate.year }
        }
        // A year is the longest task that does not run in parallel, so it starts first.
        let yearIndices = questions.indices.filter { questions[$0].check == .year }
        let otherIndices = questions.indices.filter { questions[$0].check != .year }
        let order = yearIndices + otherIndices
        let answers = try effort.concurrently(order) { try answer(questions[$0]) }
        let indexedAnswers = zip(order, answers).map { (index: $0, answer: $1) }
        return indexedAnswers.sorted { $0.index < $1.index }.map(\.answer)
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
            let confirming = Candidate.Sample(kind: kind, runs: size.comparisons)
            guard screened.regression != nil, sample(kind).runs != nil, sample(kind) != confirming else {
                return screened
            }
            // Confirm the regression with more runs: it may be chance, and a rejected candidate is not tried again.
            return try grade(kind, of: candidate, confirming)
        case .year: return try gradeYear(of: candidate)
        case .findings:
            return Grade(
                regression: candidate.newFindings.first { !baseline.newFindings.contains($0) }.map(Deficit.finding))
        }
    }

    func misses(of candidate: Candidate) throws(Interrupted) -> [Deficit] {
        try grades(of: candidate).compactMap(\.miss)
    }

    /// A way in which a candidate is worse than the baseline. The checks with long runs are only made if the others
    /// find none.
    func anyRegression(of candidate: Candidate) throws(Interrupted) -> Deficit? {
        for stage in [checks.filter { !$0.hasLongRuns }, checks.filter(\.hasLongRuns)] {
            if let found = try grades(stage.map { ($0, candidate) }).compactMap(\.regression).first { return found }
        }
        return nil
    }

    /// Whether an event loses keys that the user accepts, but would rather keep if that costs nothing.
    func losesAcceptedKeys(_ kind: FaultKind, in candidate: Candidate) throws(Interrupted) -> Bool {
        guard baseline.assessment.model.evidence.acceptsLostKeys, kind.isPlanned, goal.events.contains(kind) else {
            return false
        }
        return try candidate.events(coveringClasses.sample(kind)).contains { $0.result.aftermath.withoutKeys.value > 0 }
    }

    /// The reason why a candidate's grade in one check is worse than `other`; nil if it is not worse. To save time, the
    /// rules and a few pilot runs are tried before the full check.
    func deficit(in check: Check, of candidate: Candidate, worseThan other: Grade) throws(Interrupted) -> Deficit? {
        if case .event(let kind) = check, goal.events.contains(kind) {
            let severityByRules = candidate.sequence.layout.severity(byRulesOf: kind)
            if severityByRules > other.severity { return Self.deficit(byRules: severityByRules, kind) }
            if other.severity == .none, candidate.patched != nil {
                var pilot: Candidate.Sample = sample(kind)
                pilot.runs = min(size.pilotRuns, size.screeningRuns(of: kind))
                let events = try candidate.events(pilot)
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
            let severityByRules = events.isEmpty ? .none : candidate.assessment.state.severity(byRulesOf: kind)
            if severityByRules > grade.severity {
                grade.severity = severityByRules
                grade.miss = Self.deficit(byRules: severityByRules, kind)
            }
        }
        guard candidate !== baseline, !events.isEmpty else { return grade }
        grade.regression = try regression(kind, events, of: candidate, sample)
        // A slowdown can be a trade-off if the downtime at most doubles, or stays within the event's limit.
        guard case .slower(_, let old, let new)? = grade.regression, new <= max(2 * old, events[0].limit),
            try fixesDownEvent(candidate)
        else { return grade }
        // The check of the year rules the candidate out if the trade does not pay.
        grade.tradeOff = grade.regression
        grade.regression = nil
        return grade
    }

    /// Whether some event of the goal is DOWN today, and is not with the candidate.
    private func fixesDownEvent(_ candidate: Candidate) throws(Interrupted) -> Bool {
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

    /// The problem that the CI gate finds in an event. That takes hundreds of runs, so only thorough checks do it.
    private func gateProblem(_ kind: FaultKind, _ candidate: Candidate) throws(Interrupted) -> OverviewEvent.Problem? {
        guard goal.gated.contains(kind), thorough.contains(kind) else { return nil }
        let result = try candidate.assessment.judgeForAnyOperator(kind, within: goal.limits[kind])
        let tailDowntime = result.worst?.downtime.p99.value ?? result.limit
        if let harm = result.verdict.harm { return OverviewEvent.Problem(harm, downtime: tailDowntime) }
        if result.verdict.needs.contains(.moreRuns) { return .slow(tailDowntime) }
        return result.worst?.failureIfFull.map { OverviewEvent.Problem(ifFull: $0) }
    }

    private func regression(
        _ kind: FaultKind, _ events: [OverviewEvent], of candidate: Candidate, _ sample: Candidate.Sample
    )
        throws(Interrupted) -> Deficit?
    {
        let baselineEvents = try baseline.events(sample)
        let oldProblem = Self.worst(of: baselineEvents.compactMap { $0.problem() })
        let newProblem = Self.worst(of: events.compactMap { $0.problem() })
        // Drift (roles that end in an unsafe layout) is left to the check of the year. A baseline that is unsafe from
        // the start shows no drift, so it would look better here.
        if let newProblem, newProblem.severity != .drifts {
            let startsToHang = newProblem == .hangs && oldProblem != .hangs && oldProblem?.isDown != true
            if newProblem.severity > oldProblem.severity || startsToHang { return .event(kind, newProblem) }
        }
        if newProblem == .losesKeys, oldProblem == .neverRecovers { return .event(kind, .losesKeys) }
        if let domain = newlyFatal(kind, candidate), oldProblem?.isDown == true {
            return .finding("the loss of \(domain) is fatal")
        }
        // Work that hangs has no downtime yet, and writes that never resume have no figure to compare.
        guard oldProblem?.isDown != true, oldProblem != .hangs,
            let oldMedian = baselineEvents.first?.result.downtime.p50,
            let newMedian = events.first?.result.downtime.p50
        else { return nil }
        let isSlower = SampledFigure(newMedian, scale: 1e-9).isWorse(
            than: SampledFigure(oldMedian, scale: 1e-9), as: .downtime(of: kind, limit: events[0].limit / 1e9))
        return isSlower ? .slower(kind, from: oldMedian.value, to: newMedian.value) : nil
    }

    /// A worker or zone that is safe to lose today, and is not with the candidate. It counts only if there are more
    /// fatal ones than before.
    private func newlyFatal(_ kind: FaultKind, _ candidate: Candidate) -> String? {
        let oldState = baseline.assessment.state
        let newState = candidate.assessment.state
        guard kind == .loseWorker || kind == .loseZone, oldState.situations.isKnown, newState.situations.isKnown else {
            return nil
        }
        func fatal(_ state: ClusterState) -> [String] {
            state.faults(of: kind).filter { state.likeliestHarm(of: $0) != nil }.map(\.domainName)
        }
        let fatalBefore = fatal(oldState)
        let fatalAfter = fatal(newState)
        return fatalAfter.count > fatalBefore.count ? fatalAfter.first { !fatalBefore.contains($0) } : nil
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
