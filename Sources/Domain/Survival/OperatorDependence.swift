import SystemModel

/// The faults whose verdict depends on the cluster's operator. The operator is a pod too: it may be on a lost worker,
/// and its version decides what it does.
///
/// A release of an operator "is known" if its behaviour was taken from its source code; see `OperatorRelease`.
extension ClusterState {
    private var clusterOperator: ClusterOperator? { kubernetes?.clusterOperator }

    /// Whether the simulation may pass only because of the operator.
    func dependsOnOperator(_ fault: Fault) -> Bool {
        guard let clusterOperator, let kubernetes else { return false }
        let mayLoseNodesConf = kubernetes.files.contains { $0.identity < .volume }
        if clusterOperator.rejoinsServers, mayLoseNodesConf { return true }
        switch fault {
        case .rollingRestart, .restartInTurn: return true
        // These may give many pods new addresses at once.
        case .restartAll, .drain, .upgrade, .spotInterruption: return clusterOperator.repairsAddresses
        case .loseWorker, .loseWorkerOfMaster, .loseDomain, .loseUnknownZone, .master, .storageStall, .loseNFS:
            return false
        case .scenario(let scenario): return parts(of: scenario).contains(where: dependsOnOperator)
        }
    }

    /// Whether the result of this fault differs between releases of the operator, and the input shows no known release.
    func needsOperatorVersion(_ fault: Fault) -> Bool {
        guard let resource = kubernetes?.resource, !resource.release.isKnown else { return false }
        let isDeclaredHarmless = model.evidence.vouched[MissingEvidence.clusterOperator.rawValue] != nil
        if isDeclaredHarmless { return false }
        if case .scenario(let scenario) = fault { return parts(of: scenario).contains(where: needsOperatorVersion) }
        // With `hasDerivedPods`, the input lacks the pods, so their hooks and probes are inferred from the release.
        if fault == .restartAll || fault.kind == .rollingRestart {
            return clusterOperator != nil || resource.hasDerivedPods
        }
        if fault.kind.isPlanned, resource.hasDerivedPods { return true }
        return !fault.kind.isLasting && dependsOnOperator(fault)
    }

    /// The input names a release that is not known, and that may do better in this fault than the simulated one.
    func mayBeSavedByVersion(_ fault: Fault) -> Bool {
        needsOperatorVersion(fault) && kubernetes?.resource?.release.tag != nil
    }

    /// The loss leaves no quorum, and the operator's CLUSTER FAILOVER TAKEOVER would restore every shard. That is
    /// never a proof of survival: the operator only acts until Kubernetes marks the lost pods as not Ready.
    func mayBeSavedByTakeover(_ fault: Fault) -> Bool {
        guard let clusterOperator, clusterOperator.takesOver, let workers = fault.workers else { return false }
        let losesOperator = workers.contains { $0 == clusterOperator.worker }
        guard !losesOperator, likeliestHarm(of: fault) == .noQuorum else { return false }
        return situations.all.allSatisfy { possibility in
            let situation = possibility.situation
            return harmToShards(in: situation, losing: isOn(workers, in: situation)) == nil
        }
    }
}
