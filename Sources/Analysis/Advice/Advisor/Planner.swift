package import Assessment
import Availability
import RedisCluster
import Statistics
import SystemModel

/// Puts the changes that help in order.
extension Advisor {
    /// The changes to make, ranked by the downtime that they save in a year. Each later one is judged again on top of
    /// the earlier ones, and dropped if it gains nothing there or undoes them.
    ///
    /// - Parameter judgingAll: the alternatives are compared on all faults too, so that they can be shown.
    package func plan(judgingAll: Bool = false) throws(Interrupted) -> AdvicePlan {
        var candidates: [JudgedProposal] = []
        for proposal in proposals { candidates.append(try judgeOnTargets(proposal)) }
        if let timeout = try TimeoutAdvice(before, reader: reader).judged() { candidates.append(timeout) }
        if let procedure = try procedure() { candidates.append(procedure) }
        candidates = try rankedBySaving(candidates.bestFirst.filter(\.isWorthReporting))
        var steps: [JudgedProposal] = []
        var driftFix: JudgedProposal?
        var hasTriedDriftFix = false
        func addDriftFix(isLastTry: Bool) throws(Interrupted) {
            guard driftFix == nil, isLastTry || !hasTriedDriftFix, steps.first?.proposal.insteadOf == nil else {
                return
            }
            hasTriedDriftFix = true
            driftFix = try (steps.last.map(advisor(after:)) ?? self).driftFix(mayWait: !isLastTry)
            driftFix?.step = steps.count + 1
            steps += [driftFix].compactMap(\.self)
        }
        let driftFixSaving = try saving(of: nil)
        for index in candidates.indices where candidates[index].isAdvised {
            let kind = candidates[index].proposal.kind
            // Steps for the year need few runs, so they don't count towards the limit.
            let counted = steps.count { !$0.isDriftFix && !$0.proposal.kind.hasOnlyYearlyBenefit }
            guard counted < SampleSize(model).steps || kind.hasOnlyYearlyBenefit, steps.first?.proposal.insteadOf == nil
            else {
                continue
            }
            // A fix for drift follows the steps that move servers, because it keeps them from being undone.
            let followsMove = steps.last?.proposal.kind.changesLayout ?? false
            // A PodDisruptionBudget rules out the fixes for drift that leave drained pods Pending, so these go first.
            let addsPDB = (kind == .disruptionBudget || kind == .safeDrain) && !steps.isEmpty
            if addsPDB { hasTriedDriftFix = false }
            let isDue = followsMove || addsPDB || driftFixSaving > candidates[index].saving
            if !kind.changesLayout, !kind.isFundamental, isDue {
                try addDriftFix(isLastTry: false)
            }
            if steps.isEmpty { candidates[index] = try complete(candidates[index]) }
            guard var step = steps.isEmpty ? candidates[index] : try next(candidates[index], after: steps),
                step.isAdvised
            else { continue }
            (step.step, candidates[index].step) = (steps.count + 1, steps.count + 1)
            steps.append(step)
        }
        try addDriftFix(isLastTry: true)
        for index in candidates.indices where judgingAll { candidates[index] = try complete(candidates[index]) }
        candidates.removeAll { $0.step == nil && $0.proposal.kind == driftFix?.proposal.kind }
        candidates += [driftFix].compactMap(\.self)
        return AdvicePlan(steps: steps, candidates: candidates, savings: try savings(of: steps))
    }

    private func advisor(after step: JudgedProposal) -> Advisor {
        let advisor = Advisor(step.after, homes: homes, reader: reader, year: step.year ?? YearOutlook(step.after))
        advisor.followsOtherSteps = true
        return advisor
    }

    private func next(_ wanted: JudgedProposal, after steps: [JudgedProposal]) throws(Interrupted) -> JudgedProposal? {
        guard let last = steps.last else { return nil }
        let advisor = advisor(after: last)
        if wanted.proposal.kind == .failoverFirst { return try advisor.procedure() }
        guard wanted.proposal.kind != .nodeTimeout else {
            var proposal = wanted.proposal
            proposal.model = last.after.model.configured {
                $0.setEverywhere("cluster-node-timeout", to: "\(wanted.proposal.model.conf.nodeTimeout)")
            }
            var measured = JudgedProposal(
                proposal: proposal, measures: wanted.measures, after: last.after.assessing(proposal.model))
            measured.year = advisor.year?.after(proposal.kind, measured.after)
            return try advisor.complete(measured)
        }
        // The commands must match the roles after the earlier steps.
        let (proposals, kinds) = (advisor.proposals, [wanted.proposal.kind] + wanted.proposal.kind.remainders)
        let matches = kinds.compactMap { kind in proposals.first { $0.kind == kind } }
        guard let again = matches.first, again.insteadOf == nil else { return nil }
        return try advisor.judge(again)
    }

    // MARK: Downtime in a year

    /// The seconds per year that a change saves; for nil, those that the fix for drift saves alone. A layout change
    /// would soon be undone, so it is credited together with its fix for drift.
    private func saving(of judged: JudgedProposal?) throws(Interrupted) -> Double {
        guard let now = try year?.forecast().downtime.value else { return 0 }
        guard let judged else { return now - (try downtimeWithDriftFix() ?? now) }
        guard let then = try judged.year?.forecast().downtime.value else { return 0 }
        let fixedDowntime = judged.proposal.kind.changesLayout ? try advisor(after: judged).downtimeWithDriftFix() : nil
        return now - min(then, fixedDowntime ?? then)
    }

    /// A change outranks another only if it clearly saves more, so that sampling noise does not decide the order.
    private func rankedBySaving(_ candidates: [JudgedProposal]) throws(Interrupted) -> [JudgedProposal] {
        var ranked: [JudgedProposal] = []
        for var candidate in candidates {
            if candidate.isAdvised, candidate.proposal.insteadOf == nil {
                candidate.year = candidate.year ?? year?.after(candidate.proposal.kind, candidate.after)
                candidate.saving = try saving(of: candidate)
            }
            let passed = ranked.reversed().prefix { other in
                !other.proposal.kind.isFundamental && other.proposal.insteadOf == nil
                    && candidate.saving > 1.25 * max(0, other.saving) + 60
            }
            ranked.insert(candidate, at: ranked.count - passed.count)
        }
        return ranked
    }

    /// A fix for drift and the layout changes before it are credited together.
    private func savings(of steps: [JudgedProposal]) throws(Interrupted) -> [AdvicePlan.Saving] {
        guard var reached = try year?.forecast().downtime.value else { return [] }
        var savings: [AdvicePlan.Saving] = []
        var first = 0
        for (index, step) in steps.enumerated() {
            let following = steps[index...].first { !$0.proposal.kind.changesLayout || $0.isDriftFix }
            if !step.isDriftFix, following?.isDriftFix == true { continue }
            guard let left = try step.year?.forecast().downtime.value else { return savings }
            savings.append(AdvicePlan.Saving(steps: (first + 1)...(index + 1), seconds: reached - left))
            (reached, first) = (left, index + 1)
        }
        return savings
    }
}

/// The advisor's recommendation.
package struct AdvicePlan {
    package struct Saving {
        /// The steps that achieve it together, from 1.
        package let steps: ClosedRange<Int>
        /// Downtime per year.
        package let seconds: Double
    }

    /// Each step, judged with the earlier steps applied.
    package private(set) var steps: [JudgedProposal] = []
    /// Every proposal, judged alone: the steps in order, then the alternatives, then those that don't help. A fix for
    /// drift is only judged as a step.
    package private(set) var proposals: [JudgedProposal] = []
    /// Empty if the year was not forecast.
    package private(set) var savings: [Saving] = []

    package init() {}

    init(steps: [JudgedProposal], candidates: [JudgedProposal], savings: [Saving]) {
        (self.steps, self.savings) = (steps, savings)
        let others = candidates.filter { $0.step == nil }
        proposals =
            candidates.filter { $0.step != nil }.sorted { $0.step ?? 0 < $1.step ?? 0 } + others.filter(\.isAdvised)
            + others.filter { !$0.isAdvised }
    }
}
