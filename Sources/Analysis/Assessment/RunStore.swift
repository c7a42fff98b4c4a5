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
    /// The runs so far, by the simulated faults of a class.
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
        try series(of: faults).use { cachedRuns throws(Interrupted) in
            // The pilot runs go on for as long as Kubernetes may restart a server. That is slow, so later runs only
            // wait if waiting changed the result of a pilot run.
            let pilotRuns = SampleSize(model).pilotRuns
            cachedRuns += try simulate(
                faults, runs: (0..<min(count, pilotRuns)).dropFirst(cachedRuns.count), waits: true)
            let waits = cachedRuns.prefix(pilotRuns).contains(where: \.changedLate)
            cachedRuns += try simulate(faults, runs: (0..<count).dropFirst(cachedRuns.count), waits: waits)
            return Array(cachedRuns.prefix(count))
        }
    }

    /// One run of a fault, without those before it. It is not cached, and it always waits for Kubernetes.
    func faultRun(of fault: Fault, run: Int) throws(Interrupted) -> FaultRun {
        try simulate([fault], runs: run..<run + 1, waits: true)[0]
    }

    /// The runs that exist already.
    func known(_ faults: [Fault]) -> [FaultRun] { series(of: faults).use { $0 } }

    private func series(of faults: [Fault]) -> Guarded<[FaultRun]> { series.value(for: faults) { Guarded([]) } }

    /// A simulation that repeats a run, so that it can be shown step by step.
    func simulation(repeating run: FaultRun) -> ClusterSimulation {
        let standardFaults = StandardFaults(model)
        // A cluster that stays down repeats the same failed elections until the end.
        let staysDown = !run.downtime.isFinite && !run.fault.kind.isPlanned
        var scenario = standardFaults.scenario(of: run.fault, horizon: standardFaults.horizon)
        if !staysDown { scenario.horizon = run.length }
        let simulation = ClusterSimulation(model: model(for: run.fault), scenario: scenario, seed: effort.seed)
        simulation.skipsIdleUpgradeTime = true
        return simulation
    }

    private func model(for fault: Fault) -> SystemModel { fault.kind.needsWrites ? model.underLoad : model }

    /// - Parameter waits: whether a run continues after the cluster has settled, while Kubernetes may restart a server.
    private func simulate(_ faults: [Fault], runs: Range<Int>, waits: Bool) throws(Interrupted) -> [FaultRun] {
        guard !runs.isEmpty else { return [] }
        let standardFaults = StandardFaults(model)
        let model = model(for: faults[0])
        // By fault: the state in which its maintenance is complete; nil unless it is maintenance on Kubernetes.
        let goals = faults.map { fault in
            fault.maintenance.flatMap { work in
                standardFaults.model.kubernetes.map { MaintenanceGoal(work: work, deployment: $0) }
            }
        }
        let stallTimeout = 2 * standardFaults.horizon + (faults[0] == .restartAll ? model.addressRepairTime : 0)
        let horizon: Int64
        if let goal = goals[0] {
            horizon = Maintenance.longestHorizon(model) + goal.work.waitingTime(model) + model.longestRecoveryOfData
        } else {
            horizon = stallTimeout + Self.replacementTime + model.longestRecoveryOfData
        }
        let scenarios = faults.map { standardFaults.scenario(of: $0, horizon: horizon) }
        let maintenanceObservers = goals.map {
            $0.map { MaintenanceObserver($0, settling: model, endsAtResyncLoop: endsAtResyncLoop) }
        }
        let jobs = runs.map { Effort.Job(scenario: $0 % faults.count, run: $0) }
        let faultRuns = effort.map(model, scenarios, jobs: jobs) { simulation, run in
            let faultIndex = run % faults.count
            simulation.skipsIdleUpgradeTime = true
            simulation.recorder.keepsServing = goals[faultIndex] != nil
            if var observer = maintenanceObservers[faultIndex], let goal = goals[faultIndex] {
                // The observer's first poll records the pods before the maintenance, which begins at time 0.
                let outcome = simulation.replicate(run, observedBy: &observer, from: -1)
                var result = FaultRun(faults[faultIndex], outcome, simulation, model, length: observer.lastPoll)
                result.isDone = goal.replacesNoPod || goal.isReached(outcome, simulation)
                result.work = FaultRun.Work(
                    duration: observer.doneAt.map { Double($0 + simulation.skippedUpgradeTime) } ?? .infinity,
                    hasEnded: observer.canStop, servingChanges: simulation.recorder.servingChanges)
                return result
            }
            var observer = SettlingObserver(
                scenarios[faultIndex], stallTimeout: stallTimeout, waitsForKubernetes: waits)
            let outcome = simulation.replicate(run, observedBy: &observer, from: 0)
            var result = FaultRun(faults[faultIndex], outcome, simulation, model, length: observer.lastPoll)
            result.isFinal = waits || !simulation.mayRestartServers
            result.restoredAt = observer.restoredAt
            result.changedLate = observer.hasChangedLate(outcome)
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

    /// The resync failure that a run had, or that a server which is still down would have on its return.
    func resyncFailure(after outcome: Outcome) -> ResyncFailure? {
        // A master that has too few replicas refuses writes, so nothing accumulates.
        let takesWrites = conf.minReplicasToWrite < max(1, shape.replicasPerMaster)
        let missesWrites = outcome[.serversAway] > 0 && !outcome.unservedAtHorizon && takesWrites
        return outcome.obstacle.resyncFailure ?? (missesWrites ? shardLoad.resyncFailure : nil)
    }

    /// How long the repair of changed addresses may take, ns. It waits for DNS caches or an operator's next pass, so
    /// the node timeout does not bound it.
    fileprivate var addressRepairTime: Int64 {
        guard case .kubernetes(let pods) = deployment else { return 0 }
        let announcesNames = pods.announced.contains { if case .podName = $0 { true } else { false } }
        let isRepaired = pods.hasRejoinHook || announcesNames || pods.clusterOperator?.repairsAddresses == true
        let dnsCacheTime = pods.peerLookup != nil || isRepaired ? environment.kubernetes.dnsLifetime : 0
        return max(isRepaired ? 300_000_000_000 : 0, 3 * dnsCacheTime)
    }
}
