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
        for p in 0..<count {
            guard var due = processes[p].parkedTimer else { continue }
            processes[p].parkedTimer = nil
            if due <= now {
                let skipped = (now - due) / roundInterval
                skipReplicationCron(p, rounds: skipped, from: due, every: roundInterval)
                processes[p].secondsRun += skipped
                nodes[p].skipTicks(Int(skipped) * Int(cronPeriods.replication))
                lastRounds.append((time: due + skipped * roundInterval, process: p))
                due += (skipped + 1) * roundInterval
            }
            processes[p].timerDue = due
            processes[p].tickAt = due
        }
        // The order decides whether a replica has acknowledged its master's last ping.
        lastRounds.sort { $0 < $1 }
        for (time, p) in lastRounds {
            replicationCron(p, at: time)
            if storage.appends, writesReach(p) { storage.resumeFsyncs(p, at: time) }
            processes[p].secondsRun += 1
            nodes[p].skipTicks(Int(cronPeriods.replication))
        }
    }
}
