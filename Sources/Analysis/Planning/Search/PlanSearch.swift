import Assessment
import RedisCluster
import Studies
import Survival
import SystemModel

/// Finds the cheapest fixes that meet a goal and make nothing worse.
///
/// Each layout that the rules allow is tried with all the settings that may help. The first that passes is then
/// stripped of every step that it does not need.
///
/// To bound the run time, at most four layouts are simulated, or two with more than 24 servers.
struct PlanSearch {
    let pool: CandidatePool
    let examiner: Examiner

    /// A candidate, and for each of its steps a deficit that it would have without that step.
    struct Result {
        var candidate: Candidate
        var reasons: [Proposal.Kind: Deficit] = [:]
        /// A candidate that gets further, with the harm that rules it out.
        var rejected: (candidate: Candidate, regression: Deficit)?
    }

    private var goal: PlanGoal { examiner.goal }
    private var baseline: Candidate { examiner.baseline }

    /// Node timeouts to try for a limit that failovers miss, ms.
    private static let timeouts: [Int64] = [15_000, 10_000, 5000, 3000, 2000]

    func run() throws(Interrupted) -> Result {
        if try firstDeficit(of: baseline, except: []) == nil,
            try !examiner.losesAcceptedKeys(.rollingRestart, in: baseline)
        {
            return Result(candidate: baseline)
        }
        let (best, rejected) = try bestCandidate()
        var result = try pruned(best)
        result.rejected = rejected
        return result
    }

    // MARK: Adding steps

    /// The best candidate before pruning.
    func bestCandidate() throws(Interrupted) -> (Candidate, rejected: (Candidate, Deficit)?) {
        let effort = baseline.assessment.effort
        var layouts = LayoutSearch(from: baseline.recipe, pool.builder, goal, effort)
        var tried: [Candidate] = []
        var abandoned: [Candidate] = []
        for _ in 0..<(SampleSize(baseline.assessment.model).isLarge ? 2 : 4) {
            guard let layout = try layouts.next() else { break }
            let (candidate, isFinal) = try improve(pool[withSettings(layout)], keepsLayout: false, &tried)
            if isFinal { return (candidate, nil) }
            abandoned.append(candidate)
        }
        // Every layout has a deficit, which must not keep other deficits from being cured.
        for candidate in abandoned {
            if try improve(candidate, keepsLayout: true, &tried).candidate === candidate { break }
        }
        return try bestCompromise(among: tried)
    }

    /// Today's layout with the settings that help with the goal's events; nil if it has any deficit.
    func cureBySettings() throws(Interrupted) -> Candidate? {
        let recipe = withSettings(baseline.recipe).filter { kind in
            baseline.recipe.kinds.contains(kind) || kind.traits.cures.contains(where: goal.events.contains)
        }
        let candidate = pool[recipe]
        let wanted = FaultKind.quickestFirst.filter(goal.events.contains).map(Check.event)
        let stages = [wanted, examiner.checks.filter { !wanted.contains($0) }]
        return try firstDeficit(of: candidate, in: stages, worseThan: nil) == nil ? candidate : nil
    }

    /// Tries other settings against each deficit in turn. It gives up at a regression, and, unless `keepsLayout`, at a
    /// deficit that another layout could remove.
    private func improve(_ start: Candidate, keepsLayout: Bool, _ tried: inout [Candidate]) throws(Interrupted)
        -> (candidate: Candidate, isFinal: Bool)
    {
        var candidate = start
        // The checks that no other candidate would pass either.
        var hopeless = Set<Check>()
        while true {
            tried.append(candidate)
            guard let (check, deficit) = try firstDeficit(of: candidate, except: hopeless) else {
                return (candidate, true)
            }
            if let variant = variant(of: candidate, against: deficit), !tried.contains(where: { $0 === variant }) {
                candidate = variant
                continue
            }
            if !keepsLayout, try dependsOnLayout(deficit, candidate) { return (candidate, false) }
            if try examiner.grade(check, of: candidate).regression != nil { return (candidate, false) }
            hopeless.insert(check)
        }
    }

    /// Adds the fixes that cost no worker and no pod, and that have no trade-off.
    private func withSettings(_ layout: Recipe) -> Recipe {
        let usual = Set(Proposal.Kind.all(in: .setting))
        let recipe = layout.adding(usual.subtracting(goal.skipped))
        // An update of our own hook helps only clients, so it is offered instead.
        let hasHook = baseline.assessment.model.kubernetes?.handsOver == true
        let needsHook =
            !hasHook && !pool[recipe].recipe.kinds.contains(.shutdownFailover) && !goal.skipped.contains(.handOver)
        return needsHook ? recipe.adding([.handOver]) : recipe
    }

    /// The same layout with other settings, which may remove a deficit.
    private func variant(of candidate: Candidate, against deficit: Deficit) -> Candidate? {
        let recipe = candidate.recipe
        func isFree(_ kind: Proposal.Kind) -> Bool { !goal.skipped.contains(kind) && !goal.forced.contains(kind) }
        var variants: [Recipe] = []
        switch deficit {
        case .event(let kind, .ifFull(let problem)): return variant(of: candidate, against: .event(kind, problem))
        case .event(_, .losesKeys) where isFree(.appendOnly) && pool[recipe.adding([.appendOnly])] !== candidate:
            variants = [recipe.adding(goal.withCompanions([.appendOnly]))]
        case .event(_, .hangs): if isFree(.disruptionBudget) { variants = [recipe.removing(.disruptionBudget)] }
        case .event(_, .drifts): break
        case .event(let kind, let problem):
            if kind.isPlanned, recipe.kinds.contains(.shutdownFailover), isFree(.shutdownFailover), isFree(.handOver) {
                variants.append(recipe.removing(.shutdownFailover).adding([.handOver]))
            }
            guard case .slow = problem else { break }
            if Proposal.Kind.moreProcessor.traits.cures.contains(kind), isFree(.moreProcessor) {
                variants.append(recipe.adding([.moreProcessor]))
            }
            // The default limits shrink with the node timeout, so only an explicit limit can gain from a shorter one.
            if let limit = goal.limits[kind], kind != .storageStall, kind != .restartAll {
                variants += shorterTimeout(than: candidate, below: kind.isLasting ? limit : .infinity)
            }
        case .availability, .unprovenPlacement, .slower, .moreDowntime, .moreExposure, .finding: break
        }
        return variants.lazy.map { pool[$0] }.first { $0 !== candidate }
    }

    private func shorterTimeout(than candidate: Candidate, below limit: Double) -> [Recipe] {
        let present = candidate.recipe.nodeTimeout ?? candidate.sequence.layout.model.conf.nodeTimeout
        guard !goal.skipped.contains(.nodeTimeout),
            let timeout = Self.timeouts.first(where: { $0 < present && Double($0) * 1e6 < limit })
        else { return [] }
        return [Recipe(kinds: candidate.recipe.kinds.union([.nodeTimeout]), nodeTimeout: timeout)]
    }

    /// Whether a costlier layout could remove a deficit.
    func dependsOnLayout(_ deficit: Deficit, _ candidate: Candidate) throws(Interrupted) -> Bool {
        guard case .event(let kind, let problem) = deficit else { return deficit != .unprovenPlacement }
        // The rules have found no layout that survives more.
        if candidate.sequence.layout.severity(byRulesOf: kind) != .none { return false }
        if case .drifts = problem { return true }
        guard kind.isPlanned, problem != .neverResyncs, !problem.isOfCapacity else { return false }
        // The plan adds no workers for a dataset that is only assumed.
        if case .ifFull = problem { return false }
        guard case .slow = problem else { return true }
        // If masters can't hand over at all, it does not matter where they are.
        let deletions = try candidate.events(examiner.sample(.deletePod))
        return !deletions.contains { if case .slow? = $0.problem() { true } else { false } }
    }

    private func firstDeficit(of candidate: Candidate, except: Set<Check>) throws(Interrupted) -> (Check, Deficit)? {
        // Most candidates that fail do so in one of the first four checks.
        let checks = examiner.checks
        let stages = [checks[..<2], checks[2..<4], checks[4...]].map { $0.filter { !except.contains($0) } }
        return try firstDeficit(of: candidate, in: stages, worseThan: nil)
    }

    /// Makes the checks of each stage at once, and stops after the first stage with a deficit.
    ///
    /// - Parameter other: the candidate whose grades must be matched; nil asks for grades without any deficit.
    private func firstDeficit(of candidate: Candidate, in stages: [[Check]], worseThan other: Candidate?)
        throws(Interrupted) -> (Check, Deficit)?
    {
        for stage in stages where !stage.isEmpty {
            let deficits = try examiner.concurrently(stage.map { ($0, candidate) }, with: other.map { [$0] } ?? []) {
                [examiner] question in
                let grade = try other.map { try examiner.grade(question.check, of: $0) }
                return try examiner.deficit(in: question.check, of: candidate, worseThan: grade ?? Grade())
            }
            for case (let check, let deficit?) in zip(stage, deficits) { return (check, deficit) }
        }
        return nil
    }

    // MARK: If no candidate meets the goal

    /// The first of the harmless candidates that get furthest.
    private func bestCompromise(among tried: [Candidate]) throws(Interrupted) -> (Candidate, (Candidate, Deficit)?) {
        var board = Scoreboard(examiner)
        _ = try board.score(of: baseline)
        let furthest = try board.best(of: [baseline] + tried, countingRegressions: false)
        let reach = try board.score(of: furthest)
        guard let regression = reach.regressions.first else { return (furthest, nil) }
        let repaired = [try withoutRegressions(furthest, &board), try withoutRegressions(tried[0], &board)]
        let best = try board.best(of: [baseline] + tried + repaired, countingRegressions: true)
        let getsFurther = try reach.misses < board.score(of: best).misses
        return (best, getsFurther ? (furthest, regression) : nil)
    }

    /// Removes the steps that do harm, one at a time.
    private func withoutRegressions(_ start: Candidate, _ board: inout Scoreboard) throws(Interrupted) -> Candidate {
        var candidate = start
        while try !board.score(of: candidate).regressions.isEmpty {
            let options = optionalSteps(of: candidate).map { pool[candidate.recipe.removing($0)] }
            guard !options.isEmpty else { return baseline }
            candidate = try board.best(of: options, countingRegressions: true)
        }
        return candidate
    }

    // MARK: Removing steps

    /// The costliest first.
    private func optionalSteps(of candidate: Candidate) -> [Proposal.Kind] {
        let kinds = candidate.sequence.fixes.map(\.kind).filter { !baseline.recipe.kinds.contains($0) }
        return kinds.filter(\.traits.changesLayout) + kinds.filter { !$0.traits.changesLayout }.reversed()
    }

    /// Removes steps until each of the others is needed, for the goal or to keep the plan from doing harm.
    func pruned(_ start: Candidate) throws(Interrupted) -> Result {
        var result = Result(candidate: start)
        var isChanged = true
        while isChanged {
            isChanged = false
            result.reasons = [:]
            for kind in optionalSteps(of: result.candidate) where result.candidate.recipe.kinds.contains(kind) {
                if let reason = try reason(for: kind, in: result.candidate) {
                    result.reasons[kind] = reason
                } else {
                    result.candidate = pool[result.candidate.recipe.removing(kind)]
                    // A step that was only needed because of this one may now go too.
                    isChanged = isChanged || !result.reasons.isEmpty
                }
            }
        }
        return result
    }

    /// A deficit that the candidate would have without a step; nil if it does not need the step.
    private func reason(for kind: Proposal.Kind, in candidate: Candidate) throws(Interrupted) -> Deficit? {
        let smaller = pool[candidate.recipe.removing(kind)]
        let cured = kind.traits.cures.map(Check.event)
        for case .event(let event) in cured
        where !smaller.recipe.kinds.subtracting(baseline.recipe.kinds).contains(where: {
            $0.traits.cures.contains(event)
        }) {
            // No other step helps with this event, so it would stay as it is today.
            let today = try examiner.grade(.event(event), of: baseline)
            // The failback job cures no event in particular, but it repairs the roles after any of them.
            if today.severity == .drifts { continue }
            if today.missesMore(than: try examiner.grade(.event(event), of: candidate)) { return today.miss }
        }
        // A step that is needed usually shows that in the first event that it cures.
        let stages = [Array(cured.prefix(1)), Array(cured.dropFirst()), examiner.checks.filter { !cured.contains($0) }]
        if let (_, deficit) = try firstDeficit(of: smaller, in: stages, worseThan: candidate) { return deficit }
        // With worker-spread, pods that are evicted together sometimes cost minutes, which a few upgrades can miss.
        let layout = candidate.sequence.layout
        if kind == .disruptionBudget, candidate.recipe.kinds.contains(.hostnameSpread),
            layout.servers.count > layout.usableWorkers.count
        {
            return .finding("a drain can evict two masters, or a whole shard, at once")
        }
        for event in kind.traits.cures where !kind.traits.changesLayout && kind != .moreMemory {
            if try examiner.losesAcceptedKeys(event, in: smaller), try !examiner.losesAcceptedKeys(event, in: candidate)
            {
                return .event(event, .losesKeys)
            }
        }
        return nil
    }
}
