import DiscreteEvent
import RedisCluster

/// While the bus sleeps and replication is steady, servers have no ticks at all: they are parked.
///
/// Their replicationCron would only send pings and acknowledgements. When the bus wakes, the skipped rounds are
/// counted, and only each server's last round is simulated.
extension ClusterSimulation {
    /// No replication link is being set up, and none can time out.
    var isReplicationSteady: Bool {
        (0..<count).allSatisfy { p in
            guard processes[p].state == .running else {
                // With min-replicas-to-write, a master notices when such a replica's last acknowledgement is too old.
                return links[p].acknowledgedTo < 0 || !wantsGoodReplicas(Int(links[p].acknowledgedTo))
            }
            return hasSteadyLink(p) && !links[p].flow.isSource
        }
    }

    private func hasSteadyLink(_ p: Int) -> Bool {
        switch links[p].state {
        case .off: return true
        case .connect: return !hasLiveServer(at: nodes[p].replication.following)
        case .connected:
            guard let master = source(of: p), processes[master].state == .running, links[master].state == .off,
                nodes[master].isMaster, processes[master].writesPausedUntil <= now, !links[p].hasUnread
            else { return false }
            let pingPeriod = nodes[master].conf.replicationPingPeriodSeconds
            return pingPeriod > 0 && 2 * pingPeriod < nodes[p].conf.replicationTimeoutSeconds
        case .handshake, .failing, .waiting, .saving, .transfer, .loading, .ended: return false
        }
    }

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
                skip(rounds: skipped, of: p, from: due)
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

    private func skip(rounds: Int64, of p: Int, from start: Int64) {
        guard rounds > 0 else { return }
        let firstRound = processes[p].secondsRun
        let lastRound = firstRound + rounds - 1
        let period = nodes[p].conf.replicationPingPeriodSeconds
        if period > 0, case let lastPing = lastRound - lastRound % period, lastPing >= firstRound {
            let pings = (lastPing - firstRound) / period + 1
            pingReplicas(p, times: pings, at: start + (lastPing - firstRound) * roundInterval)
        }
        if links[p].state == .connected { links[p].acknowledgedAt = start + (rounds - 1) * roundInterval }
        processes[p].secondsRun += rounds
        nodes[p].skipTicks(Int(rounds) * Int(cronPeriods.replication))
    }
}
