import Assessment
import Availability
import Statistics
import Survival

/// Weighs the results of searches with different numbers of workers, and with or without the user's own steps.
extension Planner {
    struct Choice {
        let search: PlanSearch
        var result: PlanSearch.Result
        var offer: Plan.WorkerOffer?
    }

    /// A step of `--with` may make an event fail in a way that hides the benefit of other steps. These stay in the
    /// plan.
    func choose() throws(Interrupted) -> Choice {
        var choice = try chooseWorkers(for: goal)
        let examiner = choice.search.examiner
        guard !goal.forced.isEmpty, try !examiner.misses(of: choice.result.candidate).isEmpty else { return choice }
        var unforced = goal
        unforced.forced = []
        let usual = try chooseWorkers(for: unforced).result
        var recipe = usual.candidate.recipe.adding(examiner.baseline.recipe.kinds)
        recipe.nodeTimeout = examiner.baseline.recipe.nodeTimeout ?? recipe.nodeTimeout
        var board = Scoreboard(examiner)
        let misses = try board.score(of: choice.result.candidate).misses
        if try board.score(of: usual.candidate).misses < misses, try board.score(of: pool[recipe]).misses <= misses {
            choice.result = PlanSearch.Result(candidate: pool[recipe], reasons: usual.reasons)
        }
        return choice
    }

    /// The first search gets the workers without which the rules call some loss fatal. More are in the plan only if
    /// they remove an essential miss. If they remove other misses, they are offered.
    private func chooseWorkers(for goal: PlanGoal) throws(Interrupted) -> Choice {
        let baseline = pool[try baseRecipe(goal)]
        var frugal = goal
        frugal.maxNewWorkers = try neededWorkers(for: goal, from: baseline)
        let (search, result) = try confirmedSearch(for: frugal)
        var choice = Choice(search: search, result: result)
        let examiner = search.examiner.coveringClasses
        let plan = result.candidate
        var mayGain = result.rejected != nil
        for miss in try examiner.misses(of: plan) where !mayGain {
            mayGain = try search.dependsOnLayout(miss, plan) || miss == .unprovenPlacement
        }
        guard goal.maxNewWorkers == nil, mayGain else { return choice }
        let generous = PlanSearch(pool: pool, examiner: Examiner(goal, baseline: baseline, thorough: examiner.thorough))
        let (larger, _) = try generous.bestCandidate()
        let count = larger.sequence.cost.workers - plan.sequence.cost.workers
        // Assumed workers are added by the placement rules of new pods, without a step of their own.
        let costly: Set<Proposal.Kind> = today.state.assumesWorkers ? [.anotherReplica] : Proposal.Kind.addingWorkers
        guard count > 0, let kind = larger.sequence.fixes.map(\.kind).last(where: costly.contains) else {
            return choice
        }
        var gains: [Deficit] = []
        for (grade, gradeWithWorkers) in try zip(examiner.grades(of: plan), examiner.grades(of: larger)) {
            if grade.missesMore(than: gradeWithWorkers), let miss = grade.miss { gains.append(miss) }
        }
        if gains.contains(where: goal.isEssential) {
            let (search, result) = try confirmedSearch(for: goal)
            return Choice(search: search, result: result)
        }
        choice.offer = Plan.WorkerOffer(
            kind: kind, count: count, saving: try saving(from: plan, to: larger), events: gains.compactMap(\.kind))
        return choice
    }

    private func neededWorkers(for goal: PlanGoal, from baseline: Candidate) throws(Interrupted) -> Int {
        if let limit = goal.maxNewWorkers { return limit }
        var layouts = LayoutSearch(from: baseline.recipe, pool.builder, goal, today.effort)
        guard let cheapest = try layouts.next() else { return 0 }
        return max(0, pool.builder.sequence(cheapest).cost.workers - baseline.sequence.cost.workers)
    }

    private func saving(from plan: Candidate, to larger: Candidate) throws(Interrupted) -> Double? {
        guard let before = try plan.year?.forecast(), let after = try larger.year?.forecast(),
            before.hasMoreDowntime(than: after)
        else { return nil }
        return before.downtime.value - after.downtime.value
    }

    /// The misses of the best plan on today's workers.
    func missesWithoutNewWorkers(_ choice: Choice) throws(Interrupted) -> [Deficit] {
        let baseline = choice.search.examiner.baseline
        var limited = goal
        limited.maxNewWorkers = 0
        let examiner = Examiner(limited, baseline: baseline, thorough: choice.search.examiner.thorough)
        let (best, _) = try PlanSearch(pool: pool, examiner: examiner).bestCandidate()
        return try examiner.coveringClasses.misses(of: best)
    }
}
