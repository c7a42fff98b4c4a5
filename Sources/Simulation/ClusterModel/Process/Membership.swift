import RedisCluster

/// Whether operators intend a server to be a member of the cluster.
extension ClusterSimulation {
    /// Counts a server as a member again, after it was told to meet or replicate one. A new node ID (`isRenamed`) is
    /// then no longer a problem.
    func join(_ p: Int) {
        processes[p].isNonMember = false
        processes[p].isRenamed = false
    }

    /// Marks a server as removed on purpose, so that the cluster counts as healthy without it.
    func leave(_ p: Int) { processes[p].isNonMember = true }

    /// Applies CLUSTER RESET: the server leaves the cluster and drops its keys. After a hard reset it has a new ID.
    func resetState(_ p: Int) {
        leave(p)
        processes[p].isRenamed = false
        dropData(of: p)
        guard nodes[p].id != processes[p].nodeID else { return }
        processes[p].nodeID = nodes[p].id
        recorder.rename(nodes[p].id, to: p)
    }
}
