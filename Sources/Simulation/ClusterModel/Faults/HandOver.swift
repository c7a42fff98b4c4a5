import DiscreteEvent
import RedisCluster
import SystemModel

/// `shutdown-on-sigterm failover` (clusterAutoFailoverOnShutdown of Valkey 9). An exiting master sends CLUSTER FAILOVER
/// FORCE through the replication stream to a replica that has acknowledged everything, and does not wait for the
/// outcome. If several replicas qualify, it picks the last one that connected.
extension ClusterSimulation {
    func handOver(_ p: Int, at time: Int64) {
        guard nodes[p].rules.handsOverAtShutdown, nodes[p].conf.failoverAtShutdown, nodes[p].isMaster,
            time < ClusterSimulation.never, pods?.spec(of: p).revision.stop.sendsShutdown != true
        else { return }
        guard let successor = successor(of: p, at: time) else {
            note(p, at: time, "has no replica in sync to hand over to")
            return
        }
        events.schedule(
            .handOver(Int16(successor), generation: processes[successor].generation),
            at: max(time + network.delay(p, successor), events.now))
        note(p, at: time, "hands over to a replica as it exits")
    }

    /// The command reaches the replica; a frozen one would execute it when it resumes, which is too late to matter.
    func takeOver(_ p: Int) { if processes[p].state == .running { act(.failover(.force), p) } }
}
