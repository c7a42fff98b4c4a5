import Assessment
import Capacity
import ClusterModel
import Results
import Statistics
import Survival
import SystemModel

/// Simulates a scenario for `what-if`, and summarizes its runs as a `ClusterOverview.Event`. In that form it can be
/// compared like the overview's standard events.
struct ScenarioEvent {
    let outcomes: [Outcome]
    private let scenario: Scenario
    private let model: SystemModel
    private let assessment: Assessment
    /// The runs in which a drain did not finish.
    private let blockedRuns: Int

    init(_ scenario: Scenario, on model: SystemModel, _ assessment: Assessment) throws(Interrupted) {
        self.scenario = scenario
        self.model = model
        self.assessment = assessment
        let actions = scenario.timeline.map(\.action)
        let drainedWorkers = actions.flatMap(\.drainedWorkers)
        let drainGoal = model.kubernetes.map { MaintenanceGoal(work: .drain(workers: drainedWorkers), deployment: $0) }
        // The cluster looks settled between the steps of maintenance, so such runs go on to the horizon.
        let runsToHorizon = actions.contains { $0.kind == .maintenance || $0.kind == .creation }
        guard runsToHorizon else {
            guard let outcomes = assessment.effort.settledOutcomes(model, scenario) else { throw Interrupted() }
            self.outcomes = outcomes
            blockedRuns = 0
            return
        }
        let runs = assessment.effort.map(model, scenario) { simulation, run in
            let outcome = simulation.replicate(run)
            return (outcome: outcome, isBlocked: drainGoal?.isReached(outcome, simulation) == false)
        }
        guard let runs else { throw Interrupted() }
        outcomes = runs.map(\.outcome)
        blockedRuns = runs.count(where: \.isBlocked)
    }

    /// The most shards that refuse writes at once in the median run. Each access simulates that run again.
    var shardsDown: Int {
        let median = outcomes.sorted { $0.anySlotOutage < $1.anySlotOutage }[outcomes.count / 2]
        return ClusterSimulation(model: model, scenario: scenario, seed: assessment.effort.seed).mostShardsDown(
            inRun: median.runNumber)
    }

    /// The reason why the cluster stays down until the workers that fail at time 0 return; nil if a failover restores
    /// it without them.
    private var reasonForWaiting: String? {
        let lostWorkers = scenario.timeline.filter { $0.at == 0 && $0.action.kind == .workerFault }
            .flatMap(\.action.workers)
        let situation = assessment.state.situations.likeliest
        let loss = situation.losing { situation.workers[$0].map(lostWorkers.contains) ?? false }
        guard !loss.recovers else { return nil }
        let harm: Harm = loss.hasMajority ? .shardLost : .noQuorum
        return "meanwhile \(harm.phrase)"
    }

    /// The harm of a run that stays down, or else the first that any run shows; nil if there is none.
    private var harm: Harm? {
        if let down = outcomes.first(where: \.unservedAtHorizon) { return down.harm(in: model, isDone: true) }
        let harms = outcomes.compactMap { $0.harm(in: model, isDone: true) }
        if harms.contains(.keysLost) { return .keysLost }
        if assessment.overload?.isCertain == true { return .doesNotFit }
        return harms.first ?? (blockedRuns > 0 ? .hangs : nil)
    }

    /// The facts that the input lacks for a verdict. The survival rules don't cover arbitrary scenarios, so these are
    /// the facts that they need for a crash and, if workers are hit, for the loss of a worker.
    private var missingEvidence: [MissingEvidence] {
        let hitsWorkers = scenario.timeline.contains { !$0.action.workers.isEmpty || $0.action.kind == .workerFault }
        let kinds: [FaultKind] = hitsWorkers ? [.crash, .loseWorker] : [.crash]
        return kinds.flatMap { assessment.state.verdict(of: $0).needs }
    }

    var event: ClusterOverview.Event {
        guard let downtime = Durations(outcomes.map(\.anySlotOutage)),
            let aftermath = Aftermath(outcomes, hasRecovered: outcomes.map(\.recovered))
        else { preconditionFailure("an effort has at least one run") }
        var verdict = VerdictValue(verdict: .survives)
        var status = ClusterOverview.Status.ok
        if let harm {
            verdict = VerdictValue(.fails(harm))
            status = harm == .hangs ? .warn : .down
        } else if !missingEvidence.isEmpty {
            verdict = VerdictValue(.undecided(needs: missingEvidence))
            status = .unknown
        }
        var ending: ClusterOverview.Event.Ending = blockedRuns == outcomes.count ? .never : .alone
        if !downtime.p50.value.isFinite { ending = .afterAction }
        return ClusterOverview.Event(
            id: scenario.name, words: scenario.name, subjects: [], alike: 1, of: 1, status: status, verdict: verdict,
            survived: ShareValue(aftermath.recovered), downtime: DurationSummary(downtime), ends: ending,
            limit: Double(scenario.horizon) / 1e6, withoutReplica: ShareValue(aftermath.withoutReplica),
            withoutPod: ShareValue(aftermath.withoutPod), withoutKeys: ShareValue(aftermath.withoutKeys),
            dependsOnRoles: missingEvidence.contains(.roles),
            consequence: Outcome.Obstacle.mostFrequent(in: outcomes)?.rawValue ?? harm?.phrase ?? reasonForWaiting)
    }
}

extension ClusterSimulation {
    /// Simulates a run, and returns the most shards that refuse writes at once.
    func mostShardsDown(inRun run: Int) -> Int {
        _ = replicate(run)
        return Int(shardCounts.map(\.unwritable).max() ?? 0)
    }
}
