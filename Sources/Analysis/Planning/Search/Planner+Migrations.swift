import Assessment
import Availability
import Decisions
import RedisCluster
import Statistics
import Studies
import Survival
import SystemModel

/// Proposes the changes that the search for a layout and for settings leaves out: other volumes, shards and zones, and
/// whatever else an SLO needs.
extension Planner {
    /// Searches with each set of migrations in turn, until one leaves no event DOWN that it is meant to cure.
    func chooseMigrations(for goal: PlanGoal) throws(Interrupted) -> Choice {
        var choices: [Choice] = []
        for migrations in try migrations(for: goal) {
            var extended: PlanGoal = goal
            extended.proposed = migrations
            var choice: Choice = try choosePurchases(for: extended)
            choices.append(choice)
            guard migrations.isSubset(of: choice.result.candidate.recipe.kinds) else { continue }
            if let volumes = try volumesForAppendOnly(choice, goal) {
                extended.proposed = migrations.union([volumes])
                let moved: Choice = try choosePurchases(for: extended)
                if moved.result.candidate.recipe.kinds.contains(.appendOnly) {
                    choice = moved
                    choices.append(moved)
                }
            }
            if try mayGainFromBlockVolumes(choice, goal) {
                extended.proposed = migrations.subtracting([.localVolumes]).union([.blockVolumes])
                choices.append(try choosePurchases(for: extended))
            }
            break
        }
        guard choices.count > 1 else { return choices[0] }
        var board = Scoreboard(choices[0].search.examiner.coveringClasses)
        let best: Candidate = try board.best(of: choices.map(\.result.candidate), countingRegressions: true)
        return choices.first { $0.result.candidate === best } ?? choices[0]
    }

    /// Local volumes tie pods to their workers, which may be why an event with evictions stays DOWN.
    private func mayGainFromBlockVolumes(_ choice: Choice, _ goal: PlanGoal) throws(Interrupted) -> Bool {
        let plan: Candidate = choice.result.candidate
        guard plan.recipe.kinds.contains(.localVolumes), !goal.forced.contains(.localVolumes),
            !goal.skipped.contains(.blockVolumes)
        else { return false }
        return try downEvents(after: choice).contains(where: \.evictsPods)
    }

    /// The AOF does harm on NFS, so it may need other volumes to keep the keys through a crash. Nil if it does not.
    private func volumesForAppendOnly(_ choice: Choice, _ goal: PlanGoal) throws(Interrupted) -> Proposal.Kind? {
        let recipe: Recipe = choice.result.candidate.recipe
        guard today.model.isOnNFS, !recipe.kinds.contains(.connection), isOpen(.appendOnly, after: recipe, goal),
            try downEvents(after: choice).contains(.crash)
        else { return nil }
        return otherVolumes(after: recipe, goal).first
    }

    private func downEvents(after choice: Choice) throws(Interrupted) -> [FaultKind] {
        try choice.search.examiner.coveringClasses.misses(of: choice.result.candidate).compactMap { miss in
            if case .event(let kind, let problem) = miss, problem.isDown { kind } else { nil }
        }
    }

    /// The sets that may cure an event of the goal that nothing else cures, the likeliest first. The last is empty.
    private func migrations(for goal: PlanGoal) throws(Interrupted) -> [Set<Proposal.Kind>] {
        let baseline: Candidate = pool[try baseRecipe(goal)]
        // A migration needs a healthy cluster.
        guard !baseline.recipe.kinds.contains(.connection) else { return [[]] }
        var first: Set<Proposal.Kind> = try quorumMigrations(for: goal, from: baseline)
        if isOpen(.tiedVolumes, after: baseline.recipe, goal) { first.insert(.tiedVolumes) }
        var volumes: [Proposal.Kind] = []
        if goal.events.contains(.loseNFS), today.model.isOnNFS, baseline.patched != nil {
            let events = try baseline.events(Examiner(goal, baseline: baseline).sample(.loseNFS))
            if events.contains(where: { $0.status == .down }) { volumes = otherVolumes(after: baseline.recipe, goal) }
        }
        return volumes.prefix(1).map { first.union([$0]) } + (first.isEmpty ? [] : [first]) + [[]]
    }

    /// Whether a step is allowed, is not in the recipe yet, and applies after it.
    private func isOpen(_ kind: Proposal.Kind, after recipe: Recipe, _ goal: PlanGoal) -> Bool {
        guard !goal.skipped.contains(kind), !recipe.kinds.contains(kind) else { return false }
        let sequence: FixSequence = pool.builder.sequence(recipe.adding([kind]))
        let addsWorkers: Bool = sequence.workers > pool.builder.sequence(recipe).workers || kind == .moreZones
        return sequence.kinds.contains(kind) && !(addsWorkers && goal.maxNewWorkers == 0)
    }

    /// Block volumes come first if the cluster can provision them. Local ones need nothing but the workers' disks.
    private func otherVolumes(after recipe: Recipe, _ goal: PlanGoal) -> [Proposal.Kind] {
        guard today.model.kubernetes != nil, recipe.kinds.isDisjoint(with: Proposal.Kind.leavingNFS) else { return [] }
        let kinds: [Proposal.Kind] = [.localVolumes, .blockVolumes]
        return (today.state.hasBlockStorage ? kinds.reversed() : kinds).filter { !goal.skipped.contains($0) }
    }

    /// The migrations to more zones and shards whose layout has the fewest fatal losses, and then costs least.
    private func quorumMigrations(for goal: PlanGoal, from baseline: Candidate) throws(Interrupted) -> Set<
        Proposal.Kind
    > {
        func evaluation(with migrations: Set<Proposal.Kind>) throws(Interrupted) -> Evaluation {
            var extended: PlanGoal = goal
            extended.proposed = migrations
            var layouts = LayoutSearch(from: baseline.recipe, pool.builder, extended, today.effort)
            let sequence: FixSequence = pool.builder.sequence(try layouts.next() ?? baseline.recipe)
            var shortfall = Shortfall()
            shortfall.downEvents = Double(layouts.risk(of: sequence.layout))
            return Evaluation(shortfall: shortfall, cost: sequence.cost)
        }
        // The loss of the only zone is no event, unless the user asks about it.
        let isInOneZone: Bool = today.state.zones.count < 2
        let mayAddZones: Bool =
            (isInOneZone ? goal.required : goal.events).contains(.loseZone)
            && isOpen(.moreZones, after: baseline.recipe, goal)
        let needed: Set<Proposal.Kind> = isInOneZone && mayAddZones ? [.moreZones] : []
        var options: [Set<Proposal.Kind>] = isInOneZone || !mayAddZones ? [] : [[.moreZones]]
        options += ([needed] + options).filter { isOpen(.moreShards, after: baseline.recipe.adding($0), goal) }.map {
            $0.union([.moreShards])
        }
        guard !options.isEmpty else { return needed }
        let evaluated = try ([needed] + options).map { option throws(Interrupted) in
            (option, try evaluation(with: option))
        }
        return Ranking.best(of: evaluated, by: \.1)?.0 ?? needed
    }

    // MARK: The SLO

    /// Adds further steps, the cheapest first, while each shortens the yearly downtime without harm. They stay only if
    /// the SLO is then met, and only as many of them as it needs.
    func reachingObjective(_ choice: Choice) throws(Interrupted) -> Choice {
        let examiner: Examiner = choice.search.examiner
        var candidate: Candidate = choice.result.candidate
        guard let target = examiner.goal.availability, var year = try candidate.year?.forecast(),
            year.availability < target
        else { return choice }
        var allowed: PlanGoal = examiner.goal
        allowed.maxNewWorkers = goal.maxNewWorkers
        for extend in extensions(of: choice, allowed) {
            guard let recipe = extend(candidate.recipe) else { continue }
            let larger: Candidate = pool[recipe]
            guard larger !== candidate, larger.patched != nil, let after = try larger.year?.forecast(),
                after.availability > year.availability,
                year.hasMoreDowntime(than: after) || after.availability >= target,
                try examiner.anyRegression(of: larger) == nil
            else { continue }
            (candidate, year) = (larger, after)
            guard year.availability >= target else { continue }
            let (search, result) = try confirmed(examiner.goal, from: examiner.baseline, thorough: examiner.thorough) {
                search throws(Interrupted) in try search.pruned(larger)
            }
            return Choice(search: search, result: result)
        }
        return choice
    }

    /// Ways to extend a recipe, the cheapest first. Each gives nil if it does not apply.
    private func extensions(of choice: Choice, _ goal: PlanGoal) -> [(Recipe) -> Recipe?] {
        let isHealthy: Bool = !choice.result.candidate.recipe.kinds.contains(.connection)
        func adding(_ kind: Proposal.Kind, replacing others: Set<Proposal.Kind> = []) -> (Recipe) -> Recipe? {
            { [self] recipe in
                let rest: Recipe = recipe.filter { !others.contains($0) || $0 == kind || goal.forced.contains($0) }
                guard isHealthy || !kind.isMigration, isOpen(kind, after: rest, goal) else { return nil }
                let roles: [Proposal.Kind] = kind.traits.changesLayout ? Proposal.Kind.all(in: .roles) : []
                return rest.adding(goal.withCompanions([kind]).union(roles).subtracting(goal.skipped))
            }
        }
        let timeouts: [(Recipe) -> Recipe?] = PlanSearch.timeouts.map { timeout in
            { [self] recipe in
                let mayChange: Bool = !goal.skipped.union(goal.forced).contains(.nodeTimeout)
                guard mayChange, timeout < today.model.conf.nodeTimeout else { return nil }
                return Recipe(kinds: recipe.kinds.union([.nodeTimeout]), nodeTimeout: timeout)
            }
        }
        let spreads: Set<Proposal.Kind> = [.hostnameSpread, .requiredAntiAffinity, .workerPerPod]
        let workers: Set<Proposal.Kind> = spreads.union(Proposal.Kind.addingWorkers)
        let volumes: [Proposal.Kind] = otherVolumes(after: choice.search.examiner.baseline.recipe, goal)
        let groups: [[(Recipe) -> Recipe?]] = [
            [choice.search.withSettings, adding(.hostnameSpread, replacing: spreads), adding(.zoneSpread)], timeouts,
            volumes.map { adding($0, replacing: Proposal.Kind.leavingNFS) },
            [adding(.moreProcessor), adding(.anotherReplica), adding(.anotherWorker), adding(.spareWorker)],
            [adding(.requiredAntiAffinity, replacing: spreads), adding(.workerPerPod, replacing: workers)],
            [adding(.moreZones), adding(.moreShards)],
        ]
        return Array(groups.joined())
    }

    // MARK: The rollout

    /// The cluster after the steps that one rollout applies before any migration. It is today's if a migration comes
    /// first.
    func firstStage(of candidate: Candidate) -> Candidate {
        let migrations: Set<Proposal.Kind> = candidate.recipe.kinds.filter(\.isMigration)
        guard migrations.isSubset(of: Proposal.Kind.leavingNFS) else { return pool[Recipe()] }
        return pool[candidate.recipe.filter { !$0.isMigration && !candidate.recipe.afterVolumes.contains($0) }]
    }

    /// The steps with which the first stage fails in the simulator. Repairs and the user's own steps always stay.
    func withholdFailingSteps(of choice: Choice) throws(Interrupted) -> Set<Proposal.Kind> {
        func failure(_ candidate: Candidate) throws(Interrupted) -> String? {
            guard !candidate.sequence.fixes.isEmpty, candidate.patched != nil else { return nil }
            let failure = pool.builder.reader.rolloutFailure(of: candidate.sequence.fixes, after: candidate.assessment)
            if today.effort.isInterrupted { throw Interrupted() }
            return failure
        }
        let stage: Candidate = firstStage(of: addingStepsForClients(to: choice.result.candidate))
        var kept: Recipe = firstStage(of: choice.search.examiner.baseline).recipe
        guard try failure(stage) != nil, try failure(pool[kept]) == nil else { return [] }
        var failing: Set<Proposal.Kind> = []
        for fix in stage.sequence.fixes where !kept.kinds.contains(fix.kind) {
            let longer: Recipe = stage.recipe.filter { $0 == fix.kind || kept.kinds.contains($0) }
            if let reason = try failure(pool[longer]) {
                pool.builder.withhold(fix, because: "the rollout fails in the simulator: \(reason)")
                failing.insert(fix.kind)
            } else {
                kept = longer
            }
        }
        return failing
    }
}
