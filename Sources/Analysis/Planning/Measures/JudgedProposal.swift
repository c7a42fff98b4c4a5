package import Assessment
import Statistics
package import Studies
import Survival

/// A fix with its figures before and after, for `advise`. The figures explain a plan, but don't decide it.
package struct JudgedProposal {
    package let proposal: Proposal
    package let measures: [Measure]
    /// The assessment of the changed model.
    package let after: Assessment
    /// Findings of `check` that the cluster has only after the change.
    package let problems: [String]

    package enum Verdict: String, Sendable {
        case helps
        /// Some measures improve and others get worse.
        case costs = "helps at a price"
        case useless = "makes no difference shown"
        case harms

        /// The verdict for a change that helps only under an unverified condition.
        package func conditional(_ condition: String) -> String {
            "would help\(self == .costs ? " at a price" : "") if \(condition)"
        }
    }

    package var verdict: Verdict { problems.isEmpty ? Verdict(measures) : .harms }
}

extension JudgedProposal.Verdict {
    /// Mixed effects are a trade-off, unless survival only gets worse: no other gain makes up for that.
    init(_ measures: [Measure]) {
        let effects = measures.map(\.effect)
        // The measures for which more is better are the survival and recovery rates.
        let survivalEffects = measures.filter { !$0.isBetterWhenSmaller }.map(\.effect)
        switch (effects.contains(.better), effects.contains(.worse)) {
        case (true, true) where survivalEffects.contains(.worse) && !survivalEffects.contains(.better): self = .harms
        case (true, true): self = .costs
        case (true, false): self = .helps
        case (false, true): self = .harms
        case (false, false): self = .useless
        }
    }
}

/// A recipe is a set of fixes, and `pool[recipe]` is the cluster with these fixes applied.
extension Planner {
    /// Judges one step twice: alone on today's cluster, and by comparing the whole plan with and without it.
    package func judge(step index: Int, of plan: Plan) throws(Interrupted) -> (
        alone: JudgedProposal, inPlan: JudgedProposal
    ) {
        let fix = plan.steps[index].fix
        let wholePlan = pool[plan.recipe]
        let unchanged = pool[Recipe()]
        // All other steps depend on the repairs, so a repair is always compared with today's cluster.
        // Here that means the kind `.connection`. `.ownClaims`, also in the stage `.repair`, is judged like any step.
        let isRepair = fix.kind == .connection
        let withoutFix = isRepair ? unchanged : pool[plan.recipe.removing(fix.kind)]
        let alone = try judge(fix, from: unchanged, to: pool[plan.recipe.filter { $0 == fix.kind }])
        let withFix = isRepair ? pool[Recipe(kinds: [.connection])] : wholePlan
        return (alone: alone, inPlan: try judge(fix, from: withoutFix, to: withFix))
    }

    /// The changes that are no part of a plan because they have a trade-off, each judged on top of the plan.
    package func judgeOffers(of plan: Plan) throws(Interrupted) -> [JudgedProposal] {
        let wholePlan = pool[plan.recipe]
        var judged: [JudgedProposal] = []
        for fix in plan.offers {
            judged.append(try judge(fix, from: wholePlan, to: pool[plan.recipe.adding([fix.kind])]))
        }
        // Another node timeout is offered too, unless the cluster is too large for that search, or the plan has or
        // skips that step.
        guard !SampleSize(today.model).isLarge, !plan.recipe.kinds.union(plan.goal.skipped).contains(.nodeTimeout),
            let (timeout, current, proposed) = try bestTimeout()
        else { return judged }
        let changed = pool[Recipe(kinds: plan.recipe.kinds.union([.nodeTimeout]), nodeTimeout: timeout)]
        guard let fix = changed.sequence.fixes.first(where: { $0.kind == .nodeTimeout }) else { return judged }
        let measures = [
            Measure(
                name: "outage of a master that hangs, p50", unit: .duration,
                before: current.outage.p50, after: proposed.outage.p50),
            Measure(
                name: "false failovers a month", unit: .amount, dependsOn: "disturbances",
                before: current.falseFailovers.total, after: proposed.falseFailovers.total),
        ]
        return judged + [JudgedProposal(proposal: fix, measures: measures, after: changed.assessment, problems: [])]
    }

    private func judge(_ fix: Proposal, from old: Candidate, to new: Candidate) throws(Interrupted) -> JudgedProposal {
        let after = new.assessment
        let comparison = Comparison(before: old.assessment, after: after, runs: SampleSize(today.model).comparisons)
        var measures = try comparison.measures(of: fix.kind.traits.cures) + comparison.otherMeasures(of: fix.kind)
        if let current = try old.year?.forecast(), let proposed = try new.year?.forecast() {
            measures += comparison.measures(from: current, to: proposed)
        }
        // A repair causes no finding. It only reveals those that the outage has hidden.
        let problems = fix.kind == .connection ? [] : new.newFindings.filter { !old.newFindings.contains($0) }
        return JudgedProposal(proposal: fix, measures: measures, after: after, problems: problems)
    }
}

extension JudgedProposal {
    /// The loss of each worker and zone with the change applied.
    package var losses: WorkerLosses {
        WorkerLosses(after.state, after.knownResults(of: .loseWorker) + after.knownResults(of: .loseZone))
    }
}
