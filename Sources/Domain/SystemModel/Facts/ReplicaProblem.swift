/// The reason why a server that counts as a replica can't replace its master.
package enum ReplicaProblem: Sendable, CaseIterable {
    /// It does not answer, or its pod is not Ready.
    case outOfSync
    /// It runs, but has lost the link to its master.
    case linkDown
    /// It has never had its master's data: its first full resync has not finished.
    case neverSynced
    /// It replicates another replica, so it never starts an election.
    case chained
    /// CLUSTER NODES does not list it.
    case notAdded
    /// It is in the cluster, as a master without slots.
    case emptyMaster
    /// It has `cluster-replica-no-failover yes`.
    case noFailover

    /// Only the age of its data keeps it from starting an election. `cluster-replica-validity-factor 0` turns that
    /// check off.
    package var isOnlyStaleData: Bool { self == .linkDown || self == .neverSynced }
}
