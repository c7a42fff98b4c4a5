/// clusterCron, which runs ten times a second. One run is a "tick".
///
/// Most ticks of a healthy cluster find nothing due, so the simulation makes these "quiet" ticks cheap.
/// `table.deadlines` holds the earliest time at which a tick could act on each peer, and `quietUntil` is their minimum.
/// An earlier tick costs one comparison, and a later one checks the peers that are due. If only a link is missing
/// (`lacksLinks`), ticks just reconnect, so a dead peer is cheap to simulate.
///
/// The deadlines are only a cache: anything that could make a tick act earlier calls `wakeCron`, after which a tick
/// recomputes them all. A test checks that no tick leaves a peer overdue.
///
/// `rules` has the differences from Redis 7.0.15. A `pingSent` of 0 means that no ping is unanswered, and
/// `flags.has([...])` is true if any of the flags is set.
extension ClusterNode {
    /// Counts a quiet tick without running `cron`, and returns true. The caller must still reconnect missing links with
    /// `nextToConnect`. Returns false, and changes nothing, if a deadline or the random ping is due.
    package mutating func passQuietTick(at now: Milliseconds) -> Bool {
        guard now <= quietUntil, ticksUntilRandomPing > 1 else { return false }
        ticksUntilRandomPing -= 1
        return true
    }

    /// Runs one tick. The simulator may call this directly, to avoid the dispatch in `handle`.
    package mutating func cron(
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let isQuiet = now <= quietUntil
        let isFullTick = !isQuiet && needsFullTick
        // The count of PFAIL peers and the handshakes can only have changed if the deadlines are stale.
        if isFullTick && deadlinesAreStale || lacksLinks { reconnectPass(now, &bus, &effects) }
        ticksUntilRandomPing -= 1
        if ticksUntilRandomPing == 0 {
            ticksUntilRandomPing = 10
            if !forgotten.isEmpty { expireForgotten(now) }
            randomPing(now, &rng, &bus, &effects)
        }
        if !isQuiet { failurePass(now, isFullTick: isFullTick, &rng, &bus, &effects) }
    }

    /// clusterNodeCronHandleReconnect over all nodes.
    private mutating func reconnectPass(_ now: Milliseconds, _ bus: inout ClusterBus, _ effects: inout Effects) {
        gossipedPfailCount = 0
        lacksLinks = false
        let handshakeTimeout = max(conf.nodeTimeout, 1000)
        var attemptsLeft = rules.throttlesReconnects ? attemptsEachTick : 0
        var position = 0
        while position < table.order.count {
            let index = table.order[position]
            let flags = table.gossipState(inOrder: position).flags
            position &+= 1
            if flags.has([.myself, .noAddress]) { continue }
            if flags.has(.pfail) { gossipedPfailCount += 1 }
            if flags.has(.handshake), now - table.rareTimestamps(index).handshakeStarted > handshakeTimeout {
                effects.append(.observed(Observation(.handshakeEnded, table.peers[Int(index)].id)))
                removePeer(index, &bus, &effects)
                // The removal moved the next peer into this position.
                position -= 1
                continue
            }
            if flags.has(.unlinked), beginsConnect(to: index, now, &attemptsLeft) {
                effects.append(.connect(index))
            }
        }
    }

    /// For a tick that is quiet except for missing links: the next peer to connect to in the pass's order, or `noPeer`
    /// at its end. It marks that link as connecting, so the caller must start the connect. The first call clears
    /// `lacksLinks`, so the caller must also continue until `noPeer`.
    package mutating func nextToConnect(_ pass: inout ReconnectPass, at now: Milliseconds) -> PeerIndex {
        if pass.position == 0 {
            lacksLinks = false
            pass.attemptsLeft = rules.throttlesReconnects ? attemptsEachTick : 0
        }
        while pass.position < table.order.count {
            let index = table.order[pass.position]
            let flags = table.gossipState(inOrder: pass.position).flags
            pass.position &+= 1
            if flags.has(.unlinked), !flags.has(.noAddress), beginsConnect(to: index, now, &pass.attemptsLeft) {
                return index
            }
        }
        return noPeer
    }

    /// Whether `satisfy` is true for the address of every peer that has an address but no established link.
    package mutating func missingPeers(_ satisfy: (Address) -> Bool) -> Bool {
        for position in table.order.indices {
            let flags = table.gossipState(inOrder: position).flags
            if flags.has(.unconnected), !flags.has(.noAddress),
                !satisfy(table.peers[Int(table.order[position])].address)
            {
                return false
            }
        }
        return true
    }

    /// The progress of a quiet tick's reconnects.
    package struct ReconnectPass {
        fileprivate var position = 0
        fileprivate var attemptsLeft: Milliseconds = 0

        package init() {}
    }

    /// Marks the peer's link as connecting and returns true, unless reconnects to it are throttled.
    @inline(__always)
    private mutating func beginsConnect(
        to index: PeerIndex, _ now: Milliseconds, _ attemptsLeft: inout Milliseconds
    ) -> Bool {
        let peer = table.peers.start + Int(index)
        let lacksInboundLink: Bool = peer.pointee.accepted < 0
        // Valkey 9 retries a peer without an inbound link only ten times per half node timeout, once the tick's
        // attempts are used up. The counter can go negative, and then nothing is throttled, as in Valkey's source.
        if rules.throttlesReconnects, lacksInboundLink, attemptsLeft == 0,
            now - table.rareTimestamps(index).connectTried < conf.nodeTimeout / 2 / 10
        {
            lacksLinks = true
            return false
        }
        attemptsLeft -= 1
        if rules.throttlesReconnects { table.note(now, as: \.connectTried, of: index) }
        peer.pointee.link = .connecting
        table.linksCreated[Int(index)] = now
        if rules.connectCountsAsPing, peer.pointee.pingSent == 0 {
            peer.pointee.pingSent = now
            refreshDeadline(index)
        }
        table.peers.refresh(index)
        return true
    }

    /// maxConnectionAttemptsPerCron: enough to try each node 10 times per interval, at 100 ms per tick. The integer
    /// division makes it 0 in a small cluster.
    private var attemptsEachTick: Milliseconds {
        let interval = conf.nodeTimeout / 2
        return interval > 0 ? Milliseconds(table.order.count) * 100 / interval * 10 : 0
    }

    /// Once every ten ticks: of five draws, the reachable node with the oldest pong is pinged.
    private mutating func randomPing(
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        var oldest = noPeer
        var oldestPong = Milliseconds.max
        let picks = table.picks
        var stream = rng.gossip
        for _ in 0..<5 {
            let index = picks.draw(&stream)
            let isCandidate = !table.peers.gossipState(index).pointee.flags.has([
                .unlinked, .awaitingPong, .myself, .handshake,
            ])
            let pong = isCandidate ? table.pongReceived(index) : .max
            oldest = pong < oldestPong ? index : oldest
            oldestPong = min(pong, oldestPong)
        }
        rng.gossip = stream
        if oldest != noPeer { sendPing(.ping, to: oldest, now, &rng, &bus, &effects) }
    }

    /// The second pass: drops silent links, forces pings and flags PFAIL. Then runs the rest of clusterCron.
    private mutating func failurePass(
        _ now: Milliseconds, isFullTick: Bool, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        if deadlinesAreStale {
            for position in table.order.indices { refreshDeadline(table.order[position]) }
        }
        needsFullTick = false
        deadlinesAreStale = false
        var didSetPFail = false
        var positions: Range<Int> = table.findDuePeers(at: now, maxPongAge: conf.maxPongAge)
        // During a manual failover, its replica is pinged in every tick.
        let replicaTakingOver: PeerIndex = manualFailover.end != 0 ? manualFailover.replica : noPeer
        if replicaTakingOver != noPeer { positions = table.order.indices }
        // `examine` changes entries, but not their number or order.
        for position in positions {
            let index = table.order[position]
            guard table.deadlines[Int(index)] < now || index == replicaTakingOver else { continue }
            if !table.peers[Int(index)].flags.has([.myself, .noAddress, .handshake]),
                examine(index, now, &rng, &bus, &effects)
            {
                didSetPFail = true
            }
            refreshDeadline(index)
        }
        // `needsFullTick` was cleared above, but `wakeCron` may have set it again during the loop.
        if isFullTick || didSetPFail || needsFullTick {
            finishTick(didSetPFail: didSetPFail, now, &rng, &bus, &effects)
        }
        quietUntil = nextDeadline(earliest: table.earliestDeadline)
    }

    /// The end of clusterCron: replication, manual and automatic failover, replica migration and the cluster state.
    private mutating func finishTick(
        didSetPFail: Bool, _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        startReplicationIfOff(&effects)
        expireManualFailover(now, &effects)
        if isReplica {
            continueManualFailover()
            handleReplicaFailover(now, &rng, &bus, &effects)
            considerMigration(now, &bus, &effects)
        }
        if didSetPFail || !stateIsOk { updateState(now, &effects) }
        if !stateIsOk || needsReplicaAttention { needsFullTick = true }
        if manualFailover.end != 0 {
            needsFullTick = true
            deadlinesAreStale = true
        }
    }

    /// Checks one peer: closes a silent link, sends an overdue ping, or flags PFAIL. Returns true if it flagged PFAIL.
    private mutating func examine(
        _ index: PeerIndex, _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus,
        _ effects: inout Effects
    ) -> Bool {
        let peer = table.peers.start + Int(index)
        let timeout = conf.nodeTimeout
        let pingSent = peer.pointee.pingSent
        let pingDelay = now - pingSent
        let dataDelay = rules.anyDataDelaysPFail ? now - peer.pointee.dataReceived : pingDelay
        // An old link with an unanswered ping may be broken while the peer is fine, so it is opened again.
        let isSilent: Bool = pingDelay > timeout / 2 && dataDelay > timeout / 2
        let isPongOverdue: Bool = rules.renewsUnansweredLinks && pingDelay > timeout
        if pingSent != 0, isSilent || isPongOverdue, peer.pointee.link != .none,
            now - table.linksCreated[Int(index)] > timeout
        {
            closeLink(index, &effects)
        }
        let hasLink = peer.pointee.link != .none
        if hasLink, pingSent == 0, now - table.pongReceived(index) > conf.maxPongAge {
            sendPing(.ping, to: index, now, &rng, &bus, &effects)
            return false
        }
        // During a manual failover, the master keeps sending its offset to the replica.
        if manualFailover.end != 0, isMaster, manualFailover.replica == index, hasLink {
            sendPing(.ping, to: index, now, &rng, &bus, &effects)
            return false
        }
        guard pingSent != 0, min(pingDelay, dataDelay) > timeout, !peer.pointee.flags.has(.failing) else {
            return false
        }
        table.peers[Int(index)].flags.insert(.pfail)
        wakeCron()
        effects.append(.observed(Observation(.suspected, peer.pointee.id)))
        markFailingAfterOwnPFail(index, now, &bus, &effects)
        return true
    }

    /// A replica whose replication is off follows its master as soon as it knows an address (a restart's first tick).
    private mutating func startReplicationIfOff(_ effects: inout Effects) {
        guard isReplica, replication.following == noAddress, master != noPeer else { return }
        let masterEntry = table.peers[Int(master)]
        guard !masterEntry.flags.has(.noAddress), masterEntry.address != noAddress else { return }
        follow(masterEntry.id, masterEntry.address, &effects)
    }

    /// The earliest time at which the failure pass may have to act on a peer; 0 means at every tick.
    @inline(__always)
    mutating func deadline(of index: Int) -> Milliseconds {
        let peer = table.peers.start + index
        let flags = peer.pointee.flags
        if flags.has([.myself, .noAddress]) { return .max }
        if flags.has(.handshake) { return 0 }
        let timeout = conf.nodeTimeout
        let pingSent = peer.pointee.pingSent
        if pingSent == 0 { return table.pongReceived(PeerIndex(index)) + conf.maxPongAge }
        let silentSince = rules.anyDataDelaysPFail ? max(pingSent, peer.pointee.dataReceived) : pingSent
        var linkDropTime = max(table.linksCreated[index] + timeout, silentSince + timeout / 2)
        if rules.renewsUnansweredLinks {
            linkDropTime = min(linkDropTime, max(table.linksCreated[index], pingSent) + timeout)
        }
        return flags.has(.failing) ? linkDropTime : min(linkDropTime, silentSince + timeout)
    }

    /// The next `quietUntil`. While a peer is in handshake, every tick is a full one, because only
    /// `reconnectPass` expires a handshake.
    private mutating func nextDeadline(earliest: Milliseconds) -> Milliseconds {
        if earliest == 0 {
            needsFullTick = true
            deadlinesAreStale = true
        }
        return needsFullTick ? 0 : earliest
    }

    /// This is a replica that may have to start an election, start replicating or migrate, so its ticks can't be quiet.
    var needsReplicaAttention: Bool {
        guard isReplica else { return false }
        guard master != noPeer else { return true }
        return table.peers[Int(master)].flags.has(.fail) || replication.following == noAddress || mayNeedMigration
    }
}
