import RedisCluster

/// Replication in which nothing happens but pings and acknowledgements. Its rounds of replicationCron can be skipped.
extension ClusterSimulation {
    /// No replication link is being set up, and none can time out.
    var isReplicationSteady: Bool {
        (0..<count).allSatisfy { p in
            guard processes[p].state == .running, !processes[p].isSavingBeforeExit else {
                // With min-replicas-to-write, a master notices when such a replica's last acknowledgement is too old.
                return links[p].acknowledgedTo < 0 || !wantsGoodReplicas(Int(links[p].acknowledgedTo))
            }
            return hangsThroughCut(p) || hasSteadyLink(p) && !links[p].flow.isSource
        }
    }

    /// It replicates nobody, keeps failing to reach its master, or is in sync with a master whose pings come well
    /// within repl-timeout.
    private func hasSteadyLink(_ p: Int) -> Bool {
        let master: Address = nodes[p].replication.following
        if links[p].state != .off, isOutOfReach(p, of: master) {
            return isConnecting(p)
        }
        switch links[p].state {
        case .off: return true
        case .connect: return !hasLiveServer(at: master)
        case .connected:
            guard let master = source(of: p), processes[master].state == .running, links[master].state == .off,
                nodes[master].isMaster, processes[master].writesPausedUntil <= now, !links[p].hasUnread,
                !processes[master].isSavingBeforeExit
            else { return false }
            let pingPeriod = nodes[master].conf.replicationPingPeriodSeconds
            return pingPeriod > 0 && 2 * pingPeriod < nodes[p].conf.replicationTimeoutSeconds
        case .handshake, .failing, .waiting, .saving, .transfer, .loading, .ended: return false
        }
    }

    /// Whether a replica's master has yet to answer its connect.
    func isConnecting(_ p: Int) -> Bool { [.connect, .handshake, .failing].contains(links[p].state) }

    /// Ends the connects of replicas to masters behind the cut. They try again once the bus wakes.
    func pauseConnectsThroughCut() {
        for p in 0..<count where processes[p].state == .running && isOutOfReach(p, of: nodes[p].replication.following) {
            guard links[p].state != .off, !hangsThroughCut(p) else { continue }
            links[p].state = .connect
            links[p].source = ReplicaLink.noSource
            links[p].step &+= 1
        }
    }

    /// Applies the pings and acknowledgements of several past rounds of a server's replicationCron at once.
    ///
    /// - Parameter start: the time of the first round.
    func skipReplicationCron(_ p: Int, rounds: Int64, from start: Int64, every interval: Int64) {
        guard rounds > 0 else { return }
        let firstRound = processes[p].secondsRun
        let lastRound = firstRound + rounds - 1
        let period = nodes[p].conf.replicationPingPeriodSeconds
        if period > 0, case let lastPing = lastRound - lastRound % period, lastPing >= firstRound {
            let pings = (lastPing - firstRound) / period + 1
            pingReplicas(p, times: pings, at: start + (lastPing - firstRound) * interval)
        }
        if links[p].state == .connected { links[p].acknowledgedAt = start + (rounds - 1) * interval }
    }
}
