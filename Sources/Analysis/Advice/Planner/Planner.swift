package import Assessment
import Availability
import RedisCluster
import Statistics
package import Survival
import SystemModel

/// Makes the plan for a cluster. Every command that recommends a fix asks it.
package final class Planner {
    package let today: Assessment
    private let goal: PlanGoal
    let pool: CandidatePool

    /// - Parameter year: today's year, if the caller has one already.
    package init(_ today: Assessment, goal: PlanGoal = PlanGoal(), year: YearOutlook? = nil, reader: any PatchReader) {
        (self.today, self.goal) = (today, goal)
        pool = CandidatePool(today, year: year ?? YearOutlook(today), reader)
    }

    /// The cheapest steps that meet the goal, as far as that is possible without harm.
    package func plan() throws(Interrupted) -> Plan {
        let (search, result) = try confirmedSearch(for: goal)
        var plan = try plan(of: result, search)
        plan.withoutNewWorkers = try reach(withoutWorkersOf: result.candidate, search)
        plan.safer = try saferStep(than: result.candidate)
        return plan
    }

    /// The steps of the plan that some events need.
    package func plan(for events: Set<FaultKind>) throws(Interrupted) -> Plan {
        let (whole, result) = try confirmedSearch(for: goal)
        var narrow = goal
        (narrow.events, narrow.availability) = (goal.events.intersection(events), nil)
        let examiner = Examiner(narrow, baseline: whole.examiner.baseline, thorough: whole.examiner.thorough)
        let search = PlanSearch(pool: pool, examiner: examiner)
        return try plan(of: try search.pruned(result.candidate), search)
    }

    /// The search judges by few runs. Its result is confirmed with as many as the overview takes, and the search is
    /// repeated with these for each event that they judge differently.
    private func confirmedSearch(for goal: PlanGoal) throws(Interrupted) -> (PlanSearch, PlanSearch.Result) {
        let examiner = Examiner(goal, baseline: pool[try baseRecipe()])
        let search = PlanSearch(pool: pool, examiner: examiner)
        while true {
            let result = try search.run()
            let careful = Examiner(goal, baseline: examiner.baseline, thorough: Set(FaultKind.allCases))
            var surprises: [FaultKind] = []
            for case .event(let kind) in examiner.checks where !examiner.thorough.contains(kind) {
                let quick = try examiner.grade(.event(kind), of: result.candidate)
                if try careful.grade(.event(kind), of: result.candidate).isWorse(than: quick) { surprises.append(kind) }
            }
            guard !surprises.isEmpty else { return (search, result) }
            examiner.thorough.formUnion(surprises)
        }
    }

    /// The repairs, and the steps that the user insists on.
    private func baseRecipe() throws(Interrupted) -> Recipe {
        var recipe = Recipe(kinds: goal.forced.union([.connection]).subtracting(goal.skipped))
        if goal.forced.contains(.nodeTimeout) { recipe.nodeTimeout = try bestTimeout()?.timeout }
        return recipe
    }

    /// The node timeout that `tradeoff` recommends, with today's; nil if they are the same.
    func bestTimeout() throws(Interrupted) -> (timeout: Int64, now: TimeoutTradeoff.Point, then: TimeoutTradeoff.Point)?
    {
        let model = today.model
        guard model.shape.isReplicated, model.defect == nil else { return nil }
        let curve = try TimeoutTradeoff.decisive(for: model, today.effort)
        guard let knee = curve.knee, let now = curve.points.first(where: { $0.timeout == model.conf.nodeTimeout }),
            curve.points[knee].timeout != now.timeout
        else { return nil }
        return (curve.points[knee].timeout, now, curve.points[knee])
    }

    // MARK: The plan

    private func plan(of result: PlanSearch.Result, _ search: PlanSearch) throws(Interrupted) -> Plan {
        let candidate = result.candidate
        let examiner = Examiner(
            search.examiner.goal, baseline: search.examiner.baseline, thorough: Set(FaultKind.allCases))
        var plan = Plan(
            goal: examiner.goal, recipe: candidate.recipe, after: candidate.assessment,
            year: try candidate.year?.forecast())
        plan.steps = candidate.sequence.fixes.map { Plan.Step(fix: $0, reason: result.reasons[$0.kind]) }
        for check in examiner.checks {
            if case .event(let kind) = check { plan.events += try candidate.events(examiner.sample(kind)) }
            if let miss = try examiner.grade(check, of: candidate).miss {
                plan.left.append(Plan.Leftover(deficit: miss, cause: cause(of: miss, result)))
            }
        }
        plan.inapplicable = Proposal.Kind.allCases.filter {
            goal.forced.subtracting(candidate.recipe.kinds).contains($0)
        }
        if !goal.forced.isEmpty { plan.tradeOff = try harm(ofForcedStepsIn: candidate) }
        plan.offers = offers(besides: candidate, isGreen: plan.steps.isEmpty && plan.left.isEmpty)
        return plan
    }

    private func harm(ofForcedStepsIn candidate: Candidate) throws(Interrupted) -> Deficit? {
        let examiner = Examiner(goal, baseline: pool[Recipe(kinds: [.connection])])
        for check in examiner.checks {
            if let harm = try examiner.grade(check, of: candidate).harm { return harm }
        }
        return nil
    }

    private func cause(of miss: Deficit, _ result: PlanSearch.Result) -> Plan.Leftover.Cause {
        func cures(_ kind: Proposal.Kind) -> Bool { miss.kind.map(kind.traits.cures.contains) ?? true }
        if let (candidate, harm) = result.rejected {
            let more = candidate.sequence.fixes.map(\.kind).filter { !result.candidate.recipe.kinds.contains($0) }
            if more.contains(where: cures) { return .harmful(more.filter(cures), harm) }
        }
        let skipped = Proposal.Kind.allCases.filter { goal.skipped.contains($0) && cures($0) }
        if !skipped.isEmpty { return .skipped(skipped) }
        if !goal.allowsNewWorkers, Proposal.Kind.addingWorkers.contains(where: cures) { return .needsWorkers }
        let blocked = Proposal.Kind.allCases.lazy.filter(cures).compactMap { self.pool.builder.obstacles[$0] }.last
        return blocked.map(Plan.Leftover.Cause.unwritable) ?? .noFix
    }

    /// Changes that the user must choose: one that only an operator's routine can carry out, and one with a trade-off.
    private func offers(besides candidate: Candidate, isGreen: Bool) -> [Proposal] {
        let kinds = Set([.failoverFirst] + (isGreen ? [] : [Proposal.Kind.minReplicas]))
            .subtracting(candidate.recipe.kinds).subtracting(goal.skipped)
        return pool.builder.sequence(candidate.recipe.adding(kinds)).fixes.filter { kinds.contains($0.kind) }
    }

    // MARK: Cheaper and safer plans

    /// The misses that are left on today's workers; nil if the plan adds no worker.
    private func reach(withoutWorkersOf candidate: Candidate, _ search: PlanSearch) throws(Interrupted) -> [Deficit]? {
        guard candidate.sequence.cost[0] > search.examiner.baseline.sequence.cost[0] else { return nil }
        var limited = goal
        limited.allowsNewWorkers = false
        let examiner = Examiner(limited, baseline: search.examiner.baseline)
        let best = try PlanSearch(pool: pool, examiner: examiner).bestCandidate().0
        var misses: [Deficit] = []
        for check in examiner.checks { misses += [try examiner.grade(check, of: best).miss].compactMap(\.self) }
        return misses
    }

    /// The cheapest further step that shortens the time with a single point of failure. If that time is short already,
    /// a plan with steps gets another replica.
    private func saferStep(than candidate: Candidate) throws(Interrupted) -> Proposal? {
        guard let year = try candidate.year?.forecast() else { return nil }
        let zoneExposure = candidate.assessment.state.domains.isEmpty ? 0 : year.zoneExposure?.value ?? 0
        let isExposed = max(year.workerExposure.value, zoneExposure) > ClusterState.tolerableExposure
        let apart: Set<Proposal.Kind> = [.requiredAntiAffinity, .workerPerPod]
        let againstDrift: [Proposal.Kind] =
            [.failback]
            + (apart.isDisjoint(with: candidate.recipe.kinds) ? [.requiredAntiAffinity, .workerPerPod] : [])
        for kind in (isExposed ? againstDrift : []) + (candidate.recipe.kinds.isEmpty ? [] : [.anotherReplica])
        where !candidate.recipe.kinds.contains(kind) && !goal.skipped.contains(kind) {
            let larger = pool.builder.sequence(candidate.recipe.adding([kind]))
            if let fix = larger.fixes.first(where: { $0.kind == kind }) { return fix }
        }
        return nil
    }
}
