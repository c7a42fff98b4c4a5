/// How the roles and master-replica pairs are known. Kubernetes does not track them: its objects say the same before
/// and after a failover.
package struct RoleKnowledge: Sendable, Equatable {
    package enum Source: String, Sendable, CaseIterable {
        /// From CLUSTER NODES, or from what an operator writes on the pods.
        case observed
        /// The user says so.
        case stated
        /// The roles are unknown. The simulation uses those at cluster creation.
        case assumed
    }

    package var source: Source
    /// Sets, labels or names say which servers are one shard, though not which is currently its master.
    package var knowsShards: Bool
    /// The number of replicas per master is known; otherwise six pods could also be six masters.
    package var knowsReplicas: Bool

    package init(_ source: Source, knowsShards: Bool = false, knowsReplicas: Bool = false) {
        self.knowsReplicas = knowsReplicas || source != .assumed
        self.source = source
        self.knowsShards = knowsShards || source != .assumed
    }
}
