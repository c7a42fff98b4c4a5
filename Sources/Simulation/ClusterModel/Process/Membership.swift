import RedisCluster

/// Whether operators intend a server to be a member of the cluster.
extension ClusterSimulation {
    /// Marks it as a member after it was told to meet one.
    func join(_ p: Int) {
        processes[p].isNonMember = false
        processes[p].isRenamed = false
    }

    /// The cluster counts as healthy without it.
    func leave(_ p: Int) { processes[p].isNonMember = true }

    /// After CLUSTER RESET it is alone, empty, and after a hard one has a new ID.
    func resetState(_ p: Int) {
        leave(p)
        processes[p].isRenamed = false
        dropData(of: p)
        guard nodes[p].id != processes[p].nodeID else { return }
        processes[p].nodeID = nodes[p].id
        recorder.rename(nodes[p].id, to: p)
    }
}
