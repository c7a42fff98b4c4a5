import ClusterModel
import DiscreteEvent
import Parallelism
import Quantities
import RedisCluster
package import Survival
package import SystemModel

/// The runs of one model. Each is simulated once, when it is first asked for.
///
/// Run `n` of every fault, and of every model, uses the same random numbers, so runs can be compared in pairs.
final class RunStore: Sendable {
    let model: SystemModel
    private let effort: Effort
    /// Maintenance is not followed beyond the first resync that will never finish.
    private let endsAtResyncLoop: Bool
    private let series = Memo<[Fault], Guarded<[FaultRun]>>()
    private let knownFullest = Once<RunStore?>()

    /// Kubernetes needs about eight minutes to replace a pod of a lost worker and move its disk, ns.
    private static let replacementTime: Int64 = 900_000_000_000

    init(_ model: SystemModel, _ effort: Effort, endsAtResyncLoop: Bool = false) {
        self.model = model
        self.effort = effort
        self.endsAtResyncLoop = endsAtResyncLoop
    }

    /// The runs with as much data as fits; nil if the size is known or has no bound.
    var fullest: RunStore? { knownFullest.value { model.fullest.map { RunStore($0, effort) } } }

    /// The first `count` runs of a class, which take its faults in turn.
    func runs(of faults: [Fault], count: Int) throws(Interrupted) -> [FaultRun] {
        try series(of: faults).use { known throws(Interrupted) in
            // The first runs wait for Kubernetes. The others do so only if that changed the result of one of these.
            let pilotRuns = SampleSize(model).pilotRuns
            known += try simulate(faults, runs: (0..<min(count, pilotRuns)).dropFirst(known.count), waits: true)
            let waits = known.prefix(pilotRuns).contains(where: \.changedLate)
            known += try simulate(faults, runs: (0..<count).dropFirst(known.count), waits: waits)
            return Array(known.prefix(count))
        }
    }

    /// One run of a fault, without those before it.
    func faultRun(of fault: Fault, run: Int) throws(Interrupted) -> FaultRun {
        try simulate([fault], runs: run..<run + 1, waits: true)[0]
    }

    /// The runs that exist already.
    func known(_ faults: [Fault]) -> [FaultRun] { series(of: faults).use { $0 } }

    private func series(of faults: [Fault]) -> Guarded<[FaultRun]> { series.value(for: faults) { Guarded([]) } }

    /// A simulation that repeats a run, so that it can be shown step by step.
    func simulation(repeating run: FaultRun) -> ClusterSimulation {
        let standard = StandardFaults(model)
        // A cluster that stays down repeats the same failed elections until the end.
        let staysDown = !run.downtime.isFinite && !run.fault.kind.isPlanned
        var scenario = standard.scenario(of: run.fault, horizon: standard.horizon)
        if !staysDown { scenario.horizon = run.length }
        let simulation = ClusterSimulation(model: model(for: run.fault), scenario: scenario, seed: effort.seed)
        simulation.skipsIdleUpgradeTime = true
        return simulation
    }

    private func model(for fault: Fault) -> SystemModel { fault.kind.needsWrites ? model.underLoad : model }

    private func simulate(_ faults: [Fault], runs: Range<Int>, waits: Bool) throws(Interrupted) -> [FaultRun] {
        guard !runs.isEmpty else { return [] }
        let standard = StandardFaults(model)
        let model = model(for: faults[0])
        let goals = faults.map { fault in
            fault.maintenance.flatMap { work in
                standard.model.kubernetes.map { MaintenanceGoal(work: work, deployment: $0) }
            }
        }
        let stallTimeout = 2 * standard.horizon + (faults[0] == .restartAll ? model.addressRepairTime : 0)
        let horizon =
            goals[0].map {
                Maintenance.longestHorizon(model) + $0.work.waitingTime(model) + model.longestRecoveryOfData
            } ?? stallTimeout
            + Self.replacementTime + model.longestRecoveryOfData
        let scenarios = faults.map { standard.scenario(of: $0, horizon: horizon) }
        let workWatches = goals.map {
            $0.map { MaintenanceObserver($0, settling: model, endsAtResyncLoop: endsAtResyncLoop) }
        }
        let jobs = runs.map { Effort.Job(scenario: $0 % faults.count, run: $0) }
        let faultRuns = effort.map(model, scenarios, jobs: jobs) { simulation, run in
            let member = run % faults.count
            simulation.skipsIdleUpgradeTime = true
            simulation.recorder.keepsServing = goals[member] != nil
            if var watch = workWatches[member], let goal = goals[member] {
                let outcome = simulation.replicate(run, observedBy: &watch, from: -1)
                var result = FaultRun(faults[member], outcome, simulation, model, length: watch.lastPoll)
                result.isDone = goal.replacesNoPod || goal.isReached(outcome, simulation)
                result.work = FaultRun.Work(
                    duration: watch.doneAt.map { Double($0 + simulation.skippedUpgradeTime) } ?? .infinity,
                    hasEnded: watch.canStop, servingChanges: simulation.recorder.servingChanges)
                return result
            }
            var watch = SettlingObserver(scenarios[member], stallTimeout: stallTimeout, waitsForKubernetes: waits)
            let outcome = simulation.replicate(run, observedBy: &watch, from: 0)
            var result = FaultRun(faults[member], outcome, simulation, model, length: watch.lastPoll)
            result.isFinal = waits || !simulation.mayRestartServers
            result.restoredAt = watch.restoredAt
            result.changedLate = watch.hasChangedLate(outcome)
            return result
        }
        guard let faultRuns else { throw Interrupted() }
        return faultRuns
    }
}

extension StandardFaults {
    package func scenario(of fault: Fault, horizon: Int64) -> Scenario {
        let steps: [Scenario.Step] = fault.steps(in: model)
        return scenario(fault.kind.rawValue, fault.kind.rawValue, steps, horizon: horizon + (steps.last?.at ?? 0))
    }
}

extension Fault {
    package var maintenance: Maintenance? {
        switch self {
        case .drain(let worker): .drain(workers: [worker])
        case .upgrade(let workers): .upgrade(workers: workers)
        case .rollingRestart: .rollingRestart
        case .restartInTurn: .restartInTurn
        default: nil
        }
    }
}

extension SystemModel {
    /// Time to save and load the data, and for several attempts at a full resync that share their bandwidth, ns.
    fileprivate var longestRecoveryOfData: Int64 {
        let process = environment.process
        return Int64(
            shardLoad.saveSeconds * 1e9 + 4 * process.loading.quantile(0.99) + 12 * process.fullCopy.quantile(0.99))
    }

    /// A server that is still away at the end needs a full resync when it returns.
    func resyncFailure(after outcome: Outcome) -> ResyncFailure? {
        // A master that has too few replicas refuses writes, so nothing accumulates.
        let takesWrites = conf.minReplicasToWrite < max(1, shape.replicasPerMaster)
        let isAway = outcome[.serversAway] > 0 && !outcome.unservedAtHorizon && takesWrites
        return outcome.obstacle.resyncFailure ?? (isAway ? shardLoad.resyncFailure : nil)
    }

    /// How long the repair of changed addresses may take, ns. It waits for DNS caches or an operator's next pass, so
    /// the node timeout does not bound it.
    fileprivate var addressRepairTime: Int64 {
        guard case .kubernetes(let pods) = deployment else { return 0 }
        let announcesNames = pods.announced.contains { if case .podName = $0 { true } else { false } }
        let isRepaired = pods.hasRejoinHook || announcesNames || pods.clusterOperator?.repairsAddresses == true
        let cache = pods.peerLookup != nil || isRepaired ? environment.kubernetes.dnsLifetime : 0
        return max(isRepaired ? 300_000_000_000 : 0, 3 * cache)
    }
}
