package import ClusterModel
package import Indirection
import Kubernetes
import RedisCluster
import Runbook
package import Survival
package import SystemModel

/// The result of one simulated run of a fault.
package struct FaultRun: Sendable {
    /// The member of the fault's class that this run simulated.
    package let fault: Fault
    @Indirect package private(set) var outcome: Outcome
    /// False for a drain or a rolling restart that did not finish.
    package internal(set) var isDone: Bool = true
    /// The cluster was still making progress when the run reached its longest time.
    package internal(set) var isUnfinished: Bool = false
    /// The run went on until Kubernetes had nothing left to restart, so it shows what stays missing.
    package internal(set) var isFinal: Bool = true
    /// When every server was back in sync, ns after the fault; nil if that was not seen.
    package internal(set) var restoredAt: Int64?
    /// The simulated time after the fault, ns.
    package let length: Int64
    /// Waiting for Kubernetes to restart servers changed the result, after the cluster had first settled or got stuck.
    var changedLate: Bool = false
    /// The placement and roles before the fault, and once all servers are back; see `ClusterSimulation.lastSituation`.
    @Indirect package private(set) var situations: (first: Situation, last: Situation?)
    /// Why a server never gets back in sync: in this run, or once a server that is still away returns.
    package let resyncFailure: ResyncFailure?
    /// The servers that the event keeps away, and that can't come back afterwards.
    package let unstartable: [Int]
    /// Lost keys are no harm, because the user accepts them.
    let acceptsLostKeys: Bool
    /// How long a drain, an upgrade or a rolling restart took, ns; infinite if it did not finish.
    package internal(set) var workDuration: Double?

    init(_ fault: Fault, _ outcome: Outcome, _ simulation: ClusterSimulation, _ model: SystemModel, length: Int64) {
        self.fault = fault
        self.outcome = outcome
        self.length = length
        situations = (simulation.firstSituation, simulation.lastSituation)
        resyncFailure = model.resyncFailure(after: outcome)
        unstartable = model.unstartableServers(after: outcome)
        acceptsLostKeys = model.evidence.acceptsLostKeys
    }

    /// The time in which some slot had no master that accepts writes, ns; infinite if that did not end.
    package var downtime: Double { outcome.anySlotOutage }

    /// The downtime that the overview compares with an event's default limit, ns.
    ///
    /// Maintenance pauses one shard after another for a manual failover, so only the worst shard counts, not the sum. A
    /// restart of all pods counts as 0, because no replica could take over.
    package var avoidableDowntime: Double {
        guard fault.isStandard else { return downtime }
        if fault.kind == .restartAll { return 0 }
        return fault.kind.sumsHandovers ? outcome.worstSlotOutage : downtime
    }

    package var isRecovered: Bool { outcome.recovered && isDone && unstartable.isEmpty }

    package var hangs: Bool { !isDone && !isUnfinished }

    /// Nil only if all slots accept writes, each shard has its keys, and no server is stuck.
    package var harm: Harm? {
        if outcome.unservedAtHorizon { return outcome.obstacle.harm }
        if outcome.missing.contains(.keys), !acceptsLostKeys { return .keysLost }
        if resyncFailure != nil { return .resyncFails }
        if hangs { return .hangs }
        if !unstartable.isEmpty { return .noRecovery }
        return outcome.recovered || isUnfinished ? nil : .noRecovery
    }
}

extension Outcome {
    /// The time in which some slot had no master that accepts writes, ns; infinite if that had not ended at the
    /// horizon.
    package var anySlotOutage: Double { unservedAtHorizon ? .infinity : Double(anySlotUnserved) }

    package var worstSlotOutage: Double { unservedAtHorizon ? .infinity : Double(worstSlotUnserved) }
}

extension Outcome.Obstacle {
    fileprivate var harm: Harm {
        switch self {
        case .majorityTogether, .noQuorum: .noQuorum
        case .replicaBesideMaster, .shardInOneZone, .shardLost, .noReplicaLeft, .dataTooOld, .replicasRefused:
            .shardLost
        case .resyncLoop, .resyncKillsMaster, .resyncKillsReplica, .resyncRestarted: .resyncFails
        case .tooFewReplicas, .diskFull, .refusesWrites, .stuckImport: .writesRefused
        case .none, .neverFormed, .filesLost, .podStuck, .storageAway, .busy, .addressesLost, .cutOff, .outOfMemory,
            .awaitsNames, .stoppedByProbe, .notYet, .serverMissing:
            .noRecovery
        }
    }
}

extension SystemModel {
    /// The servers that wait for a worker, and that a probe would kill at each start once they have one.
    fileprivate func unstartableServers(after outcome: Outcome) -> [Int] {
        guard !outcome.absences.isEmpty, workload?.isSizeKnown == true, conf.appendOnly || conf.savePoints,
            let pods = kubernetes
        else { return [] }
        let waiting: [Absence] = outcome.absences.filter { $0.reason == .workerLost || $0.reason == .pending }
        return waiting.map(\.server).filter { server in
            let container: Container = pods.container(of: server)
            let probe: LivenessProbe? =
                container.startupProbe?.requiresDataset == true ? container.startupProbe : container.livenessProbe
            return probe?.preventsStart(taking: environment.process.typicalStart) == true
        }
    }
}
