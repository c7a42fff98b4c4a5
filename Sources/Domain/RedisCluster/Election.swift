import Randomness

/// The election state of a replica. In 7.0.15 only a restart resets it; a win, a loss or a change of master does not.
/// Later versions set `time` back to 0.
package struct Election: Sendable, Equatable {
    /// When votes may be asked for (failover_auth_time).
    package var time: Milliseconds = 0
    package var votes = 0
    /// Voters that have refused, in versions that send refusals.
    package var refusals = 0
    package var requestSent = false
    /// The number of sibling replicas that are ahead of this one. Each adds to the election's delay.
    package var rank = 0
    /// How many shards with dead masters come before this one's (failover_failed_primary_rank).
    package var shardRank = 0
    package var epoch: UInt64 = 0
    /// The last reported reason why the failover can't proceed.
    package var obstacle = CantFailoverReason.none

    package init() {}
}

/// Replica failover (clusterHandleSlaveFailover) and voting (clusterSendFailoverAuthIfNeeded).
///
/// `table.peers[0]` is this node, and `rules` has the differences from Redis 7.0.15. Slots are handled in "parts":
/// ranges that always move as a unit.
extension ClusterNode {
    /// Called by every tick of a replica, and before sleep when a vote or a manual step asks for it.
    mutating func handleReplicaFailover(
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        todo.remove(.handleFailover)
        var electionAge = now - election.time
        let electionTimeout = max(conf.nodeTimeout * 2, 2000)
        let manual = manualFailover.end != 0 && manualFailover.canStart
        guard mayReplaceMaster(manual: manual) else {
            election.obstacle = .none
            return
        }
        if !manual, dataIsTooOld(now) {
            reportObstacle(.dataAge, &effects)
            return
        }
        if !manual, conf.replicaFailover == .unlessEmpty, replication.offset == 0 {
            reportObstacle(.noData, &effects)
            return
        }
        // The previous attempt, if any, is old enough for a new one (auth_retry_time).
        if electionAge > electionTimeout * 2 {
            scheduleElection(now, &rng, &bus, &effects)
            guard rules.startsDueElectionAtOnce, election.time <= now else { return }
            electionAge = 0
        }
        let startsNow = rules.startsDueElectionAtOnce && election.time == now
        if !election.requestSent, manualFailover.end == 0, !startsNow {
            reviseRanks(now, bus, &effects)
        }
        if now < election.time {
            reportObstacle(.waitingDelay, &effects)
        } else if electionAge > electionTimeout {
            reportObstacle(.expired, &effects)
        } else if !election.requestSent {
            requestVotes(&bus, &effects)
        } else if election.votes >= quorum {
            winElection(now, &rng, &bus, &effects)
        } else {
            reportObstacle(.waitingVotes, &effects)
        }
    }

    private func mayReplaceMaster(manual: Bool) -> Bool {
        guard isReplica, master != noPeer else { return false }
        let masterEntry = table.peers.start + Int(master)
        guard masterEntry.pointee.ownsSlots || rules.electsWithoutSlots else { return false }
        return manual || (masterEntry.pointee.flags.has(.fail) && !conf.replicaNoFailover)
    }

    /// The data's age is the whole seconds since the master was last heard, minus the node timeout. If no link was ever
    /// up, it counts from the Unix epoch, so a replica that restarted while its master was down is never elected.
    private func dataIsTooOld(_ now: Milliseconds) -> Bool {
        let lastHeardSecond = replication.linkUp ? replication.lastInteraction : replication.downSince
        var dataAge: Milliseconds = (now / 1000 - lastHeardSecond) * 1000
        if dataAge > conf.nodeTimeout { dataAge -= conf.nodeTimeout }
        guard conf.replicaValidityFactor != 0 else { return false }
        let pingPeriod: Milliseconds = conf.replicationPingPeriodSeconds * 1000
        return dataAge > pingPeriod + conf.nodeTimeout * conf.replicaValidityFactor
    }

    /// clusterLogCantFailover: reports why no failover happens, if the reason has changed.
    private mutating func reportObstacle(_ obstacle: CantFailoverReason, _ effects: inout Effects) {
        guard election.obstacle != obstacle else { return }
        election.obstacle = obstacle
        effects.append(.observed(Observation(.cannotFailover, value: obstacle.rawValue)))
    }

    private mutating func scheduleElection(
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let delay = electionDelay
        election.rank = rank(bus)
        election.shardRank = shardRank(now, bus)
        election.time = now + delay * Int64(1 + 2 * election.rank + election.shardRank)
        if delay > 0 { election.time += Int64(rng.election.below(Int(delay))) }
        if rules.delaysEmptyReplicas, replication.offset == 0 { election.time += ClusterNode.emptyReplicaDelay }
        election.votes = 0
        election.refusals = 0
        election.requestSent = false
        if manualFailover.end != 0 {
            election.time = now
            election.rank = 0
            election.shardRank = 0
            if !rules.startsDueElectionAtOnce { schedule(.handleFailover) }
        } else if isBestReplica {
            election.time = now
        }
        effects.append(
            .observed(Observation(.electionScheduled, table.peers[Int(master)].id, value: election.time - now)))
        broadcastPong(siblings: true, now, &rng, &bus, &effects)
    }

    /// The election's fixed delay, ms, which lets FAIL and the offsets propagate. A random delay of up to the same
    /// length is added, and twice the length per rank.
    private var electionDelay: Milliseconds { rules.scalesElectionDelay ? min(500, conf.nodeTimeout / 30) : 500 }

    /// The extra delay of a replica without data since Valkey 9, ms: it may not know its siblings yet.
    static let emptyReplicaDelay: Milliseconds = 500

    /// clusterGetSlaveRank: the number of siblings known to have more data. In 7.0.15 equal offsets share a rank, and
    /// failed siblings count too.
    package func rank(_ bus: borrowing ClusterBus) -> Int {
        guard master != noPeer, !conf.ignoresRank else { return 0 }
        var ahead = 0
        for index in table.peers.indices.dropFirst() {
            let sibling = table.peers[index]
            guard sibling.inUse, sibling.master == master, !sibling.flags.has(.noFailover) else { continue }
            if sibling.replicationOffset > replication.offset {
                ahead += 1
            } else if rules.ranksByID, sibling.replicationOffset == replication.offset,
                bus.names[Int(sibling.id)] < bus.names[Int(id)]
            {
                ahead += 1
            }
        }
        return ahead
    }

    /// clusterGetFailedPrimaryRank: dead masters with slots and replicas whose shards come before this one's, as long
    /// as their replicas may still start an election.
    private func shardRank(_ now: Milliseconds, _ bus: borrowing ClusterBus) -> Int {
        guard rules.ranksFailedMasters, let ownShard = shardSortKey(of: master, bus) else { return 0 }
        var shardsAhead = 0
        for index in table.peers.indices {
            let peer = table.peers[index]
            guard peer.inUse, peer.isMaster, peer.flags.has(.fail), hasReplicas(PeerIndex(index)),
                let otherShard = shardSortKey(of: PeerIndex(index), bus)
            else { continue }
            let timeSinceFail = now - table.rareTimestamps(PeerIndex(index)).failed
            let isTooOldForElection = timeSinceFail > conf.nodeTimeout * conf.replicaValidityFactor
            if conf.replicaValidityFactor != 0, isTooOldForElection { continue }
            if otherShard < ownShard { shardsAhead += 1 }
        }
        return shardsAhead
    }

    /// A key that orders a master's shard by shard ID; nil if the master has no slots.
    private func shardSortKey(of index: PeerIndex, _ bus: borrowing ClusterBus) -> UInt64? {
        owners.firstIndex { $0 == index }.map { bus.shardKey(ofPart: $0) }
    }

    /// No other replica is better, and all replicas of the shard see their master as FAIL
    /// (clusterAllReplicasThinkPrimaryIsFail).
    private var isBestReplica: Bool {
        guard rules.bestReplicaSkipsDelay, replication.offset != 0, election.rank == 0, election.shardRank == 0 else {
            return false
        }
        return !table.peers.contains { $0.inUse && $0.master == master && !$0.flags.has(.masterFailed) }
    }

    /// Applies offsets and failures learned since the election was scheduled. In 7.0.15 only a worse rank is applied.
    private mutating func reviseRanks(
        _ now: Milliseconds, _ bus: borrowing ClusterBus, _ effects: inout Effects
    ) {
        let rank = rank(bus)
        if rank > election.rank || (rules.rankMayImprove && rank != election.rank) {
            election.time += Int64(rank - election.rank) * 2 * electionDelay
            election.rank = rank
            effects.append(.observed(Observation(.rankRaised, table.peers[Int(master)].id, value: Int64(rank))))
        }
        let shardRank = shardRank(now, bus)
        election.time += Int64(shardRank - election.shardRank) * electionDelay
        election.shardRank = shardRank
        if isBestReplica { election.time = now }
    }

    /// Ends an election that can no longer beat another master's epoch, so that a new one may begin at once.
    mutating func endLostElection(to epoch: UInt64) {
        guard election.time != 0, election.requestSent, epoch >= election.epoch else { return }
        election.time = 0
        schedule(.handleFailover)
        wakeCron()
    }

    private mutating func requestVotes(_ bus: inout ClusterBus, _ effects: inout Effects) {
        currentEpoch += 1
        election.epoch = currentEpoch
        effects.append(
            .observed(Observation(.electionStarted, table.peers[Int(master)].id, value: Int64(currentEpoch))))
        var request = header(.authRequest)
        request.forceAck = manualFailover.end != 0 || isBestReplica
        broadcast(request, &bus, &effects)
        election.requestSent = true
        schedule([.save, .updateState, .fsync])
    }

    private mutating func winElection(
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        if table.peers[0].configEpoch < election.epoch { table.peers[0].configEpoch = election.epoch }
        effects.append(
            .observed(
                Observation(.electionWon, table.peers[Int(master)].id, value: Int64(table.peers[0].configEpoch))))
        replaceMaster(now, &rng, &bus, &effects)
    }

    /// clusterFailoverReplaceYourMaster: promotion, step by step. In 7.0.15 the save is inline, before the PONGs are
    /// queued.
    mutating func replaceMaster(
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let oldMaster = master
        guard !isMaster, oldMaster != noPeer else { return }
        setAsMaster(ClusterNode.myself, &effects)
        stopFollowing(&effects)
        for part in owners.indices where owners[part] == oldMaster { setOwner(of: part, to: ClusterNode.myself, &bus) }
        updateState(now, &effects)
        if rules.savesBeforeSleep { schedule([.save, .fsync]) } else { save(fsync: true, &effects) }
        announce(now, &rng, &bus, &effects)
        resetManualFailover(&effects)
        if rules.winEndsElection { election.time = 0 }
        wakeCron()
    }

    // MARK: Voting

    /// A vote counts if its sender is a master with slots whose epoch is not older than the election's.
    mutating func countVote(_ message: ClusterMessage, _ sender: PeerIndex) {
        let voter = table.peers[Int(sender)]
        guard voter.isMaster, voter.ownsSlots, message.currentEpoch >= election.epoch else { return }
        election.votes += 1
        schedule(.handleFailover)
    }

    /// Counts a refused vote (FAILOVER_AUTH_NACK, Valkey 9.2). Once a majority is out of reach, the next attempt begins
    /// at once instead of after four node timeouts.
    mutating func countRefusal(_ message: ClusterMessage, _ sender: PeerIndex) {
        let voter = table.peers[Int(sender)]
        guard voter.isMaster, voter.ownsSlots, message.aboutEpoch == election.epoch else { return }
        election.refusals += 1
        endRefusedElection()
    }

    /// Abandons the election if failed and refusing voters make a quorum impossible, so that a new one can start.
    mutating func endRefusedElection() {
        guard rules.sendsVoteRefusals, election.time != 0, election.requestSent else { return }
        let failedVoters = table.peers.indices.count { index in
            let peer = table.peers[index]
            return peer.inUse && peer.isMaster && peer.ownsSlots && peer.flags.has(.fail)
        }
        let possibleVotes: Int = size - failedVoters - election.refusals
        guard possibleVotes < quorum else { return }
        election.time = 0
        schedule(.handleFailover)
        wakeCron()
    }

    private mutating func sendVoteRefusal(
        _ request: ClusterMessage, _ sender: PeerIndex, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        guard rules.sendsVoteRefusals else { return }
        var refusal = header(.authNack)
        refusal.aboutEpoch = request.currentEpoch
        send(refusal, to: sender, &bus, &effects)
    }

    /// The voter's checks, in the server's order. Before Valkey 9.2 a refusal sends no message.
    mutating func considerVote(
        _ request: ClusterMessage, _ sender: PeerIndex, _ now: Milliseconds,
        _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        guard isMaster, table.peers[0].ownsSlots else { return }
        guard rules.votesWhileStarting || !awaitsWritableDelay else {
            return sendVoteRefusal(request, sender, &bus, &effects)
        }
        if let refusal = refusal(of: request, sender, now, bus.slots) {
            effects.append(.observed(Observation(.voteRefused, request.sender, value: refusal.rawValue)))
            if rules.correctsCandidates, refusal == .slotsHaveNewerOwner {
                sendUpdate(about: newerOwner(than: request, bus.slots), to: sender, &bus, &effects)
            }
            return sendVoteRefusal(request, sender, &bus, &effects)
        }
        lastVoteEpoch = currentEpoch
        table.note(now, as: \.voted, of: table.peers[Int(sender)].master)
        schedule([.save, .fsync])
        if table.peers[Int(sender)].link != .none { send(header(.authAck), to: sender, &bus, &effects) }
        effects.append(.observed(Observation(.voteGranted, request.sender, value: Int64(currentEpoch))))
    }

    private func refusal(
        of request: ClusterMessage, _ sender: PeerIndex, _ now: Milliseconds, _ slots: SlotSets
    ) -> VoteRefusal? {
        if request.currentEpoch < currentEpoch { return .oldEpoch }
        if lastVoteEpoch == currentEpoch { return .alreadyVoted }
        let candidate = table.peers[Int(sender)]
        if candidate.isMaster { return .requesterIsMaster }
        if candidate.master == noPeer { return .masterUnknown }
        let masterEntry = table.peers[Int(candidate.master)]
        if !masterEntry.flags.has(.fail), !request.forceAck { return .masterIsUp }
        if rules.rateLimitsVotes, now - table.rareTimestamps(candidate.master).voted < conf.nodeTimeout * 2 {
            return .votedForThisMasterRecently
        }
        return newerOwner(than: request, slots) == noPeer ? nil : .slotsHaveNewerOwner
    }

    /// The owner of the first of the claimed slots that is bound in a newer epoch than the request's, or `noPeer`.
    private func newerOwner(than request: ClusterMessage, _ slots: SlotSets) -> PeerIndex {
        for part in owners.indices where slots.contains(request.slots, part) {
            if owners[part] == noPeer || notClaimed[part] { continue }
            if table.peers[Int(owners[part])].configEpoch > request.configEpoch { return owners[part] }
        }
        return noPeer
    }
}
