import DiscreteEvent
import RedisCluster

/// In a larger cluster, a server that can reach nobody sleeps by itself, even while the bus is awake.
///
/// After all pods have moved, each server only retries connects to old addresses. If the pods start one after another,
/// the newest has yet to time out its peers, so there is no `Stalemate` until the last one has done so. Like the
/// servers of a sleeping bus, an isolated server runs only replicationCron.
extension ClusterSimulation {
    func letIsolatedServersSleep() {
        guard takesShortRests, skipsIdleGossip, availability.any.isDown, network.isFaultFree else { return }
        for p in 0..<count where processes[p].state == .running && processes[p].isolatedSince == nil {
            passQuietTicks(p, until: now)
            guard isIdle(p), nodes[p].hasNothingToDecide, isAloneAndDown(p) else { continue }
            processes[p].isolatedSince = now
            ensureTick(p)
        }
    }

    /// Call before a message, a command or a signal reaches a server.
    @inline(__always)
    func endIsolation(of p: Int) {
        if processes[p].isolatedSince != nil { wakeIsolated(p) }
    }

    /// Call when a server has started at an address, which others may be trying to reach.
    func endIsolationOfCallers(to address: Address) {
        for p in 0..<count where processes[p].isolatedSince != nil {
            let peers = 1..<nodes[p].table.peers.count
            if peers.contains(where: { nodes[p].table.peers[$0].address == address }) { wakeIsolated(p) }
        }
    }

    @inline(never)
    private func wakeIsolated(_ p: Int) {
        guard let since = processes[p].isolatedSince else { return }
        noteChange()
        processes[p].isolatedSince = nil
        noteOffsets()
        wakeServer(p, asleepSince: since)
    }
}
