package import ClusterModel
package import Survival
package import SystemModel

/// The result of one simulated run of a fault.
package struct Trial: Sendable {
    /// The member of the fault's class that this run simulated.
    package let fault: Fault
    package let outcome: Outcome
    /// False for a drain or a rolling restart that did not finish.
    package let isDone: Bool
    /// The run went on until Kubernetes had nothing left to restart, so it shows what stays missing.
    package let isFinal: Bool
    /// When every server was back in sync, ns after the fault; nil if that was not seen.
    package let restoredAt: Int64?
    /// The simulated time after the fault, ns.
    let length: Int64
    /// Something that matters happened after the run would normally have ended.
    let changedLate: Bool
    /// The placement and roles before the fault, and once all servers are back; see `ClusterSimulation.lastSituation`.
    package let situations: (first: Situation, last: Situation?)

    /// The time in which some slot had no master that accepts writes, ns; infinite if that did not end.
    package var downtime: Double { outcome.anySlotOutage }

    package var isRecovered: Bool { outcome.recovered && isDone }

    package var harm: Harm? {
        if outcome.unservedAtHorizon { return outcome.obstacle.harm }
        if outcome.missing.contains(.keys) { return .keysLost }
        if !isDone { return .hangs }
        return outcome.recovered ? nil : .noRecovery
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
        case .tooFewReplicas, .diskFull, .refusesWrites, .stuckImport: .writesRefused
        case .none, .neverFormed, .filesLost, .podStuck, .storageAway, .busy, .addressesLost, .cutOff, .outOfMemory,
            .awaitsNames, .stoppedByProbe, .notYet:
            .noRecovery
        }
    }
}
