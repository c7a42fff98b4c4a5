import DiscreteEvent
import RedisCluster

/// While the bus sleeps and replication is steady, servers have no ticks at all: they are parked.
///
/// Their replicationCron would only send pings and acknowledgements. When the bus wakes, the skipped rounds are
/// counted, and only each server's last round is simulated.
extension ClusterSimulation {
    func hasLiveServer(at address: Address) -> Bool {
        guard address != noAddress else { return false }
        let resident = network.addresses.resident(at: address)
        return resident >= 0 && processes[resident].isAlive
    }

    /// The time from one replicationCron to the next while the bus sleeps, ns.
    private var roundInterval: Int64 { roundedUp(Int64(cronPeriods.replication) * costs.meanTickInterval) }

    /// Stops the timer of a server whose next tick would run replicationCron.
    func park(_ p: Int) {
        processes[p].parkedTimer = processes[p].timerDue
        processes[p].timerDue = Self.never
    }

    /// Brings all parked servers up to the present, and restarts their timers. The caller sets their alarms.
    func unparkServers() {
        guard sleep.parksServers else { return }
        sleep.parksServers = false
        lastRounds.removeAll(keepingCapacity: true)
        for p in 0..<count { restartTimer(p) }
        // The order decides whether a replica has acknowledged its master's last ping.
        lastRounds.sort { $0 < $1 }
        for (time, p) in lastRounds {
            replicationCron(p, at: time)
            if storage.appends, writesReach(p) { storage.resumeFsyncs(p, at: time) }
            processes[p].secondsRun += 1
            nodes[p].skipTicks(Int(cronPeriods.replication))
        }
    }

    /// Leaves a parked server's timer as it would be after all its rounds, and adds the last one to `lastRounds`.
    private func restartTimer(_ p: Int) {
        guard let due = processes[p].parkedTimer else { return }
        let waitingSince = min(processes[p].busyUntil, due)
        let firstRound = waitingSince + roundedUp(due - waitingSince)
        processes[p].parkedTimer = nil
        processes[p].timerDue = due
        processes[p].tickAt = firstRound
        guard firstRound <= now else { return }

        let skipped = (now - firstRound) / roundInterval
        let lastRound = firstRound + skipped * roundInterval
        skipReplicationCron(p, rounds: skipped, from: firstRound, every: roundInterval)
        processes[p].secondsRun += skipped
        nodes[p].skipTicks(Int(skipped) * Int(cronPeriods.replication))
        lastRounds.append((time: lastRound, process: p))
        // `restoreSkippedTicks` schedules the ticks between now and the next round.
        processes[p].skippedTicks = cronPeriods.replication - 1
        processes[p].busyUntil = max(processes[p].busyUntil, lastRound)
        processes[p].timerDue = lastRound + Int64(cronPeriods.replication) * costs.meanTickInterval
        processes[p].tickAt = lastRound + roundInterval
    }
}
