import Assessment
import RedisCluster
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
        var rejected: (candidate: Candidate, harm: Deficit)?
    }

    private var goal: PlanGoal { examiner.goal }
    private var baseline: Candidate { examiner.baseline }

    /// Node timeouts to try for a limit that failovers miss, ms.
    private static let timeouts: [Int64] = [15_000, 10_000, 5000, 3000, 2000]

    func run() throws(Interrupted) -> Result {
        guard try firstDeficit(of: baseline, except: []) != nil else { return Result(candidate: baseline) }
        let (best, rejected) = try bestCandidate()
        var result = try pruned(best)
        result.rejected = rejected
        return result
    }

    // MARK: Adding steps

    /// The best candidate before pruning.
    func bestCandidate() throws(Interrupted) -> (Candidate, rejected: (Candidate, Deficit)?) {
        let effort = baseline.assessment.effort
        var layouts = LayoutSearch(from: withClaims(baseline.recipe), pool.builder, goal, effort)
        var tried: [Candidate] = []
        for _ in 0..<(SampleSize(baseline.assessment.model).isLarge ? 2 : 4) {
            guard let layout = try layouts.next() else { break }
            var candidate = pool[withSettings(layout)]
            // The checks that no other candidate would pass either.
            var hopeless = Set<Check>()
            while true {
                tried.append(candidate)
                guard let (check, deficit) = try firstDeficit(of: candidate, except: hopeless) else {
                    return (candidate, nil)
                }
                if let variant = variant(of: candidate, against: deficit), !tried.contains(where: { $0 === variant }) {
                    candidate = variant
                    continue
                }
                if try dependsOnLayout(deficit, candidate) { break }
                if try examiner.grade(check, of: candidate).harm != nil { break }
                hopeless.insert(check)
            }
        }
        return try bestCompromise(among: tried)
    }

    private func withClaims(_ recipe: Recipe) -> Recipe {
        recipe.adding([.ownClaims].filter { !goal.skipped.contains($0) })
    }

    /// Adds the fixes that cost no worker and no pod, and that have no trade-off.
    private func withSettings(_ layout: Recipe) -> Recipe {
        let usual: Set<Proposal.Kind> = [
            .moreMemory, .lazyFlush, .shutdownFailover, .failoverFirst, .dataBeforeNext, .disruptionBudget, .rejoin,
            .failback,
        ]
        var recipe = layout.adding(usual.subtracting(goal.skipped))
        // Pods that wait for their own worker would keep a PodDisruptionBudget from ever allowing the next eviction.
        let state = pool.builder.sequence(layout).layout
        if layout.kinds.contains(.hostnameSpread), state.servers.count > state.usableWorkers.count,
            !goal.forced.contains(.disruptionBudget)
        {
            recipe = recipe.removing(.disruptionBudget)
        }
        let needsHook = !pool[recipe].recipe.kinds.contains(.shutdownFailover) && !goal.skipped.contains(.handOver)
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
            variants = [recipe.adding([.appendOnly])]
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
    private func dependsOnLayout(_ deficit: Deficit, _ candidate: Candidate) throws(Interrupted) -> Bool {
        guard case .event(let kind, let problem) = deficit else { return deficit != .unprovenPlacement }
        // The rules have found no layout that survives more.
        if candidate.sequence.layout.severity(byRulesOf: kind) != .none { return false }
        guard kind.isPlanned, problem != .neverResyncs else { return false }
        // The plan adds no workers for a dataset that is only assumed.
        if case .ifFull = problem { return false }
        guard case .slow = problem else { return true }
        // If masters can't hand over at all, it does not matter where they are.
        let deletions = try candidate.events(examiner.sample(.deletePod))
        return !deletions.contains { if case .slow? = $0.problem() { true } else { false } }
    }

    private func firstDeficit(of candidate: Candidate, except: Set<Check>) throws(Interrupted) -> (Check, Deficit)? {
        for check in examiner.checks where !except.contains(check) {
            if let deficit = try examiner.deficit(in: check, of: candidate, worseThan: Grade()) {
                return (check, deficit)
            }
        }
        return nil
    }

    // MARK: If no candidate meets the goal

    /// The number of harms, then of events that are down, then of the other misses. Compare it lexicographically.
    private func score(_ candidate: Candidate) throws(Interrupted) -> (score: [Int], harm: Deficit?) {
        var grades: [Grade] = []
        for check in examiner.checks { grades.append(try examiner.grade(check, of: candidate)) }
        let downs = grades.filter { $0.severity >= .down }.reduce(0) { $0 + ($1.severity == .down ? 2 : 3) }
        let harms = grades.compactMap(\.harm)
        return (
            [harms.count, downs, grades.count { $0.severity == .warn }, grades.count { $0.severity == .ifFull }],
            harms.first
        )
    }

    /// The first of the harmless candidates that get furthest.
    private func bestCompromise(among tried: [Candidate]) throws(Interrupted) -> (Candidate, (Candidate, Deficit)?) {
        var best = (candidate: baseline, score: try score(baseline).score)
        var furthest: (candidate: Candidate, score: [Int], harm: Deficit?) = (baseline, best.score, nil)
        for candidate in tried {
            let (score, harm) = try score(candidate)
            if score.lexicographicallyPrecedes(best.score) { best = (candidate, score) }
            if score.dropFirst().lexicographicallyPrecedes(furthest.score.dropFirst()) {
                furthest = (candidate, score, harm)
            }
        }
        guard let harm = furthest.harm else { return (best.candidate, nil) }
        for start in [furthest.candidate, tried[0]] {
            let harmless = try withoutHarm(start)
            let reached = try score(harmless).score
            if reached.lexicographicallyPrecedes(best.score) { best = (harmless, reached) }
        }
        let getsFurther = furthest.score.dropFirst().lexicographicallyPrecedes(best.score.dropFirst())
        return (best.candidate, getsFurther ? (furthest.candidate, harm) : nil)
    }

    /// Removes the steps that do harm, one at a time.
    private func withoutHarm(_ start: Candidate) throws(Interrupted) -> Candidate {
        var candidate = start
        while try score(candidate).harm != nil {
            var options: [(candidate: Candidate, score: [Int])] = []
            for kind in optionalSteps(of: candidate) {
                let smaller = pool[candidate.recipe.removing(kind)]
                options.append((smaller, try score(smaller).score))
            }
            guard let best = options.min(by: { $0.score.lexicographicallyPrecedes($1.score) }) else { return baseline }
            candidate = best.candidate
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
            (isChanged, result.reasons) = (false, [:])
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
            if today.missesMore(than: try examiner.grade(.event(event), of: candidate)) { return today.miss }
        }
        for check in cured + examiner.checks.filter({ !cured.contains($0) }) {
            let grade = try examiner.grade(check, of: candidate)
            if let deficit = try examiner.deficit(in: check, of: smaller, worseThan: grade) { return deficit }
        }
        return nil
    }
}
