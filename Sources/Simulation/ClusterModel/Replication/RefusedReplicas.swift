import RedisCluster
import SystemModel

/// Replicas that their masters refuse: all of them if the password is missing, or those that were found without a link.
extension ClusterSimulation {
    func isRefused(_ p: Int) -> Bool { model.defect == .refusedReplicas || traits[p].hasNoLink }

    /// It has no link, and tries once a second. Without a password it has never authenticated, and is empty.
    func beginRefused(_ p: Int, by master: Int) {
        links[p].state = .connect
        links[p].offset = 0
        nodes[p].replication.offset = 0
        nodes[p].replication.following = network.addresses[master]
        guard model.defect == .refusedReplicas || traits[p].hasNoData else { return }
        links[p].isEmpty = true
        links[p].dataset = -1
    }
}
