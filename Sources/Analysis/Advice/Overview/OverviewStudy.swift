package import Assessment
import ClusterModel
import Statistics
package import Survival
import SystemModel

/// An overview of a cluster: the result of every event, the recommended changes, and the results with those changes.
package struct OverviewStudy {
    /// The worst first.
    package private(set) var events: [OverviewEvent] = []
    /// The results of each kind that was simulated.
    package private(set) var results: [FaultKind: [FaultResult]] = [:]
    package private(set) var plan = AdvicePlan()
    package let assessment: Assessment

    package init(_ assessment: Assessment) { self.assessment = assessment }

    /// The verdict for all faults of a kind, including the simulation if there was one.
    package func verdict(of kind: FaultKind) -> Verdict {
        Verdict.worst(of: [assessment.state.verdict(of: kind)] + (results[kind] ?? []).map(\.verdict))
            ?? assessment.state.verdict(of: kind)
    }

    /// Whether this cluster's overview has events of a kind.
    package func hasEvents(of kind: FaultKind) -> Bool {
        EventGrouping(assessment: assessment).isShown(kind) && !assessment.state.faults(of: kind).isEmpty
    }

    /// Simulates these kinds of fault. After an interruption, the study has those that were finished.
    package mutating func simulate(_ kinds: [FaultKind]) throws(Interrupted) {
        let grouping = EventGrouping(assessment: assessment)
        for kind in kinds where grouping.isShown(kind) {
            let found = try assessment.results(of: kind)
            results[kind] = found
            events = (events + grouping.events(found)).worstFirst
        }
    }

    /// Finds the operator's action for each event whose downtime does not end by itself.
    package mutating func findInterventions() throws(Interrupted) {
        let model = assessment.model
        for (index, event) in events.enumerated()
        where event.result.isDown && !event.result.hangs && event.kind != .upgradeWorkers {
            let faults = StandardFaults(model)
            let scenario = faults.scenario(of: event.result.trials[0].fault, horizon: 2 * faults.horizon)
            events[index].rescue = try InterventionSearch(model, scenario).find(
                insteadOf: event.result.aftermath.recovered.value, most: SampleSize(model).comparisons,
                assessment.effort)
        }
    }

    /// Adds the advisor's plan, and each event's result with it.
    package mutating func advise(by advisor: Advisor) throws(Interrupted) {
        let plan = try advisor.plan()
        // Another upgrade of a large cluster would take longer than all the other fixes together.
        let fixable = events.indices.filter {
            events[$0].kind != .upgradeWorkers || !SampleSize(assessment.model).isLarge
        }
        for index in fixable where events[index].result.hasRoomToImprove {
            events[index].fix = try fix(events[index], plan.steps)
        }
        for index in fixable where events[index].fix == nil && events[index].drift?.isLasting == true {
            events[index].fix = try fixOfDrift(events[index], plan.steps)
        }
        self.plan = plan
    }

    /// The figures are those after the last step, because a later step may take back what an earlier one gained.
    private func fix(_ event: OverviewEvent, _ steps: [JudgedProposal]) throws(Interrupted) -> OverviewEvent.Fix? {
        // Only a change of the placement or of the settings helps with the rest, and these kinds show that already.
        let isCompared = Comparison.kinds.contains(event.kind) || event.kind.isPlanned
        guard let last = steps.last, isCompared || steps.contains(where: \.changesRestarts)
        else { return nil }
        let size = SampleSize(assessment.model)
        let few = size.comparisons
        guard let first = try result(of: event, in: last.after, runs: few), first.improves(on: event.result),
            let final = try result(of: event, in: last.after, runs: size.runsWithFix), final.improves(on: event.result)
        else { return nil }
        var (credited, reached) = (steps.count, event.result)
        for (index, step) in steps.enumerated() where reached.hasRoomToImprove {
            guard let now = try result(of: event, in: step.after, runs: few), now.improves(on: reached) else {
                continue
            }
            (credited, reached) = (index + 1, now)
        }
        return OverviewEvent.Fix(step: credited, result: final)
    }

    /// The step against drift, if no worker or zone stays fatal after the event once all steps are applied.
    private func fixOfDrift(_ event: OverviewEvent, _ steps: [JudgedProposal]) throws(Interrupted) -> OverviewEvent.Fix?
    {
        guard let last = steps.last, let driftFix = steps.firstIndex(where: \.isDriftFix),
            let final = try result(of: event, in: last.after, runs: SampleSize(assessment.model).comparisons),
            final.trials.harm == nil, Drift(final.trials.map(\.situations), in: last.after.state)?.isLasting != true
        else { return nil }
        return OverviewEvent.Fix(step: driftFix + 1, result: final)
    }

    /// The worst result of an event's faults in a changed cluster.
    private func result(of event: OverviewEvent, in changed: Assessment, runs: Int) throws(Interrupted) -> FaultResult?
    {
        let all = try changed.results(of: event.kind, runs: runs)
        let own = all.filter { $0.faults.compactMap(changed.state.subject).contains(where: event.subjects.contains) }
        // After a change of roles another worker may be the worst.
        let isWorstOfKind = events.first { $0.kind == event.kind }?.words == event.words
        return isWorstOfKind || own.isEmpty ? all.worst : own.worst
    }
}

extension JudgedProposal {
    /// It may change how a server comes back after it has stopped.
    fileprivate var changesRestarts: Bool { proposal.kind.isFundamental || proposal.kind == .anotherReplica }
}

extension FaultResult {
    /// A downtime below one second is not worth reducing.
    fileprivate var hasRoomToImprove: Bool { trials.harm != nil || downtime.p50.value > 1e9 }

    /// A change counts as a fix only if the fault is survived with it in every run.
    fileprivate func improves(on other: FaultResult) -> Bool {
        guard verdict.harm == nil, trials.harm == nil else { return false }
        let failed = Double(other.trials.count { $0.harm != nil }) / Double(other.trials.count)
        return failed > 0.25 || downtime.p50.value < 0.7 * other.downtime.p50.value
    }
}
