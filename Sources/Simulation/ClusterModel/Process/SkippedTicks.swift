import RedisCluster

/// While the bus sleeps, a server has only the ticks that run replicationCron.
extension ClusterSimulation {
    /// Ends a tick of a sleeping bus. The next one is the tick of the next replicationCron.
    func skipToReplicationCron(_ p: Int, at time: Int64) {
        let skipped = processes[p].untilReplicationCron
        nodes[p].skipTicks(Int(skipped) + 1)
        processes[p].skippedTicks = skipped
        processes[p].untilReplicationCron = 0
        processes[p].timerDue = time + Int64(skipped + 1) * costs.meanTickInterval
        processes[p].wakeUp = 0
        if sleep.parksServers { park(p) }
    }

    /// Schedules the ticks again that were skipped, but whose time has not come yet.
    func restoreSkippedTicks(_ p: Int) {
        let ahead = min(Int64(processes[p].skippedTicks), (processes[p].timerDue - now) / costs.meanTickInterval)
        processes[p].skippedTicks = 0
        guard ahead > 0 else { return }
        processes[p].timerDue -= ahead * costs.meanTickInterval
        processes[p].tickAt -= ahead * costs.meanTickInterval
        processes[p].untilReplicationCron += Int32(ahead)
        nodes[p].skipTicks(-Int(ahead))
    }
}
