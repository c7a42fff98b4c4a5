import RedisCluster
import SystemModel

/// Replicas that never get a link to their master: all of them if they lack the master's password, and otherwise those
/// whose link is down in the input.
extension ClusterSimulation {
    func isRefused(_ p: Int) -> Bool { model.defect == .refusedReplicas || traits[p].hasNoLink }

    /// Sets up such a replica at the start of a run. It tries to connect once a second. If it lacks the password or has
    /// never synchronised, it has no keys.
    func beginRefused(_ p: Int, by master: Int) {
        links[p].state = .connect
        links[p].offset = 0
        nodes[p].replication.offset = 0
        nodes[p].replication.following = network.addresses[master]
        guard model.defect == .refusedReplicas || traits[p].hasNoData else { return }
        links[p].isEmpty = true
        links[p].dataset = ReplicaLink.noDataset
    }
}
