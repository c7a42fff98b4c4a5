/// Why a server that counts as a replica can't replace its master.
package enum Hindrance: Sendable, CaseIterable {
    /// Its link is down, it does not answer, or it is not Ready.
    case outOfSync
    /// CLUSTER NODES does not list it.
    case notAdded
    /// It is in the cluster, as a master without slots.
    case emptyMaster
    /// It has `cluster-replica-no-failover yes`.
    case noFailover
}
