/// CLUSTER FAILOVER, on both sides (mf_* of clusterState).
package struct ManualFailover: Sendable, Equatable {
    /// When the manual failover times out; 0 if none is in progress.
    package var end: Milliseconds = 0
    /// Master side: the replica that asked.
    package var replica: PeerIndex = noPeer
    /// Replica side: the paused master's offset, once heard.
    package var masterOffset: Int64?
    /// Replica side: the election may start, because the replica has caught up or FORCE was given.
    package var canStart = false

    package init() {}

    /// The longest pause of writes, as a multiple of the failover's timeout (CLUSTER_MF_PAUSE_MULT).
    package static let pauseFactor: Int64 = 2
}

/// In a plain CLUSTER FAILOVER, the replica sends MFSTART, the master pauses writes and reports its offset, and the
/// replica starts an election once it reaches that offset. FORCE skips the master, and TAKEOVER skips the election too.
///
/// `table.peers[0]` is this node, and `rules` has the differences from Redis 7.0.15.
extension ClusterNode {
    /// Handles CLUSTER FAILOVER. It changes nothing unless this is a replica with a known master. Without FORCE or
    /// TAKEOVER, that master must also have a link and not be FAIL.
    mutating func requestFailover(
        _ request: FailoverRequest, _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus,
        _ effects: inout Effects
    ) {
        guard isReplica, master != noPeer else { return }
        let masterEntry = table.peers[Int(master)]
        if request == .plain, masterEntry.flags.has(.fail) || masterEntry.link == .none { return }
        resetManualFailover(&effects)
        manualFailover.end = now + conf.manualFailoverTimeout
        effects.append(.observed(Observation(.manualFailoverStarted, masterEntry.id, value: Int64(request.rawValue))))
        wakeCron()
        switch request {
        case .takeover:
            bumpEpochWithoutConsensus()
            effects.append(.observed(Observation(.takenOver, masterEntry.id, value: Int64(table.peers[0].configEpoch))))
            replaceMaster(now, &rng, &bus, &effects)
        case .force:
            allowManualElection()
            // In 7.0.15 the election waits for the next tick.
            if rules.forceIsImmediate { schedule(.handleManualFailover) }
        case .plain:
            send(header(.manualFailoverStart), to: master, &bus, &effects)
        }
    }

    /// MFSTART on the master: pause writes, and ping the replica with the offset on the link it asked on.
    mutating func startManualFailoverAsMaster(
        _ link: LinkRef, _ sender: PeerIndex, _ now: Milliseconds,
        _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        guard table.peers[Int(sender)].master == ClusterNode.myself else { return }
        resetManualFailover(&effects)
        manualFailover.end = now + conf.manualFailoverTimeout
        manualFailover.replica = sender
        effects.append(.pauseWrites(until: now + conf.manualFailoverTimeout * ManualFailover.pauseFactor))
        wakeCron()
        guard rules.handsOverBetweenTicks else { return }
        switch link {
        case .accepted(let connection, _):
            effects.append(.reply(gossipMessage(.ping, to: sender, &rng, &bus), on: connection))
        case .outbound(let peer):
            sendPing(.ping, to: peer, now, &rng, &bus, &effects)
        }
    }

    /// clusterHandleManualFailover: start once all the paused master's stream is processed.
    mutating func continueManualFailover() {
        guard manualFailover.end != 0, !manualFailover.canStart, let offset = manualFailover.masterOffset else {
            return
        }
        if offset == replication.offset {
            allowManualElection()
            schedule(.handleFailover)
        } else if rules.handsOverBetweenTicks {
            schedule(.handleManualFailover)
        }
    }

    /// manualFailoverCanStart.
    private mutating func allowManualElection() {
        if rules.manualEndsElection { election.time = 0 }
        manualFailover.canStart = true
    }

    mutating func expireManualFailover(_ now: Milliseconds, _ effects: inout Effects) {
        guard manualFailover.end != 0, manualFailover.end < now else { return }
        effects.append(.observed(Observation(.manualFailoverTimedOut)))
        resetManualFailover(&effects)
    }

    mutating func resetManualFailover(_ effects: inout Effects) {
        if manualFailover.replica != noPeer, rules.endsPause { effects.append(.resumeWrites) }
        manualFailover = ManualFailover()
    }

    /// Takes a new config epoch without a vote, unless this node already has the greatest nonzero epoch
    /// (clusterBumpConfigEpochWithoutConsensus).
    mutating func bumpEpochWithoutConsensus() {
        var greatestEpoch = currentEpoch
        for index in table.peers.indices where table.peers[index].inUse {
            greatestEpoch = max(greatestEpoch, table.peers[index].configEpoch)
        }
        guard table.peers[0].configEpoch == 0 || table.peers[0].configEpoch != greatestEpoch else { return }
        currentEpoch += 1
        table.peers[0].configEpoch = currentEpoch
        schedule([.save, .fsync])
    }
}
