import SystemModel

/// The faults whose verdict depends on the cluster's operator. The operator is a pod too: it may be on a lost worker,
/// and its version decides what it does.
extension ClusterState {
    private var clusterOperator: ClusterOperator? { kubernetes?.clusterOperator }

    /// Whether the simulation may pass only because of the operator.
    func dependsOnOperator(_ fault: Fault) -> Bool {
        guard let clusterOperator, let kubernetes else { return false }
        if clusterOperator.rejoinsServers, kubernetes.files.contains(where: { $0.identity < .volume }) { return true }
        switch fault {
        case .rollingRestart, .restartInTurn: return true
        // These may give many pods new addresses at once.
        case .restartAll, .drain, .upgrade, .spotInterruption: return clusterOperator.repairsAddresses
        case .loseWorker, .loseWorkerOfMaster, .loseDomain, .loseUnknownZone, .master, .storageStall, .loseNFS:
            return false
        }
    }

    /// Releases of the operator differ in this fault, and the input shows none whose source was read.
    func needsOperatorVersion(_ fault: Fault) -> Bool {
        guard let resource = kubernetes?.resource, !resource.release.isKnown,
            model.evidence.vouched[MissingEvidence.clusterOperator.rawValue] == nil
        else { return false }
        if fault == .restartAll || fault.kind == .rollingRestart {
            return clusterOperator != nil || resource.hasDerivedPods
        }
        if fault.kind.isPlanned, resource.hasDerivedPods { return true }
        return !fault.kind.isLasting && dependsOnOperator(fault)
    }

    /// The operator's version was not read, and may do better in this fault than the one that is simulated.
    func mayBeSavedByVersion(_ fault: Fault) -> Bool {
        needsOperatorVersion(fault) && kubernetes?.resource?.release.tag != nil
    }

    /// The loss leaves no quorum, and the operator's CLUSTER FAILOVER TAKEOVER would restore every shard. That is
    /// never a proof of survival: the operator only acts until Kubernetes marks the lost pods as not Ready.
    func mayBeSavedByTakeover(_ fault: Fault) -> Bool {
        guard let clusterOperator, clusterOperator.takesOver, let workers = fault.workers,
            !workers.contains(where: { $0 == clusterOperator.worker }), likeliestHarm(of: fault) == .noQuorum
        else { return false }
        return situations.all.allSatisfy { possibility in
            let situation = possibility.situation
            return harmToShards(in: situation, losing: isOn(workers, in: situation)) == nil
        }
    }
}
