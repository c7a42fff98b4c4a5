import SystemModel

/// A cluster of bare processes and the hosts that they run on.
struct HostedCluster {
    let shape: ClusterShape
    let deployment: ProcessDeployment
    /// The masters that own slots: only they vote.
    let voters: [Int]
    /// Replicas that are never promoted.
    let unsynced: Set<Int>
}
