import RedisCluster

/// While gossip can't change anything, it is not simulated: the cluster bus "sleeps" (see `BusSleep`). Of a server's
/// ticks (runs of serverCron), only the one per second that runs replicationCron is then left.
extension ClusterSimulation {
    @inline(__always)
    func skipsGossip(of p: Int) -> Bool { sleep.isAsleep || processes[p].isolatedSince != nil }

    /// Ends a tick whose gossip is skipped: counts the ticks up to the next replicationCron as done, and moves the
    /// timer there.
    func skipToReplicationCron(_ p: Int, at time: Int64) {
        let skipped = processes[p].untilReplicationCron
        nodes[p].skipTicks(Int(skipped) + 1)
        processes[p].skippedTicks = skipped
        processes[p].untilReplicationCron = 0
        processes[p].timerDue = time + Int64(skipped + 1) * costs.meanTickInterval
        processes[p].wakeUp = 0
        if sleep.parksServers { park(p) }
    }

    /// Called when a server wakes. Undoes `skipToReplicationCron` for the ticks that are still in the future.
    func restoreSkippedTicks(_ p: Int) {
        let futureTicks = min(Int64(processes[p].skippedTicks), (processes[p].timerDue - now) / costs.meanTickInterval)
        processes[p].skippedTicks = 0
        guard futureTicks > 0 else { return }
        processes[p].timerDue -= futureTicks * costs.meanTickInterval
        processes[p].tickAt -= futureTicks * costs.meanTickInterval
        processes[p].untilReplicationCron += Int32(futureTicks)
        nodes[p].skipTicks(-Int(futureTicks))
    }
}
