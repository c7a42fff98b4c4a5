import DiscreteEvent
import RedisCluster

/// In a larger cluster, the bus also sleeps through short pauses.
///
/// Maintenance replaces one pod after another, so something changes every few seconds, and some pod is away most of
/// the time. Gossip costs about the square of the server count, so it would take nearly all the time of such a run.
/// Therefore the bus falls asleep sooner, and it also sleeps while the servers only wait for the node timeout of peers
/// that are away. The timeout runs on, and the bus wakes in time to spread the suspicion.
///
/// A server is "away" if it reads no messages: it is absent, still starting or frozen, or it saves its data before it
/// exits. A replica that loads an RDB during a resync answers pings, so it is not away.
extension BusSleep {
    /// With fewer servers, gossip is a small part of a command's time.
    static let minServersForShortRests: Int = 13
    /// How long nothing must have changed, ns. Every server has had two ticks by then.
    static let shortQuietTime: Int64 = 250_000_000
    /// How long before the node timeout of a master the bus wakes, ns. By then, the pings are back in their usual
    /// rhythm, on which the time of the failover depends.
    fileprivate static let leadTime: Int64 = 1_500_000_000
}

extension ClusterSimulation {
    /// Whether the bus wakes before an event is handled.
    func wakesBus(_ event: Event) -> Bool {
        // The end of a grace period calls `noteChange` if it kills a server, and a sandbox stops after its server.
        if takesShortRests, case .kubernetes(_, let step, _) = event, step == .graceOver || step == .sandboxStopped {
            return false
        }
        // A replica's connects change nothing while its master is out of reach.
        if !network.isFaultFree, case .replication(let p, _, _) = event, isConnecting(Int(p)) {
            return !isOutOfReach(Int(p), of: nodes[Int(p)].replication.following)
        }
        return event.isChange
    }

    /// Until when no server has anything to do but wait for peers that are away; nil if one has now.
    var endOfShortRest: Int64? {
        var presentCount = 0
        for p in 0..<count where !isAway(p) {
            passQuietTicks(p, until: now)
            guard nodes[p].isAtRest || isLoadingRDB(p), isIdle(p) else { return nil }
            presentCount += 1
        }
        guard !hasSilentMaster else { return nil }
        var end = Self.never
        for p in [sleep.lastRestless..<count, 0..<sleep.lastRestless].joined() where !isAway(p) {
            if isLoadingRDB(p), hasHeardFromAll(p) { continue }
            guard let endOfWait = endOfWait(of: p, among: presentCount) else {
                sleep.lastRestless = p
                return nil
            }
            end = min(end, endOfWait)
        }
        return end
    }

    /// Whether some server has yet to ping a master that is away, or to close its silent link. This is the usual reason
    /// to stay awake, and `endOfWait` would take much longer to find it.
    private var hasSilentMaster: Bool {
        for q in 0..<count where isAway(q) {
            for p in 0..<count where !isAway(p) && !isLoadingRDB(p) {
                let index = nodes[p].table.index(of: processes[q].nodeID)
                guard index != noPeer else { continue }
                let peer = nodes[p].table.peers[Int(index)]
                let isLinkSilent: Bool = peer.link == .connected && processes[q].state != .loading
                if peer.ownsSlots, peer.pingSent == 0 || isLinkSilent { return true }
            }
        }
        return false
    }

    private func isAway(_ p: Int) -> Bool { processes[p].state != .running || processes[p].isSavingBeforeExit }

    /// Whether no ping could tell a server anything new. That is all that matters while it loads an RDB, because it
    /// then answers pings, but sends none, opens no links and notices no timeouts.
    private func hasHeardFromAll(_ p: Int) -> Bool {
        (0..<count).allSatisfy { q in
            guard q != p else { return true }
            let index = nodes[p].table.index(of: processes[q].nodeID)
            if isAway(q) { return index == noPeer || !mayLearnAddress(of: nodes[p].table.peers[Int(index)]) }
            guard index != noPeer, nodes[p].currentEpoch == nodes[q].currentEpoch else { return false }
            let known = nodes[p].table.peers[Int(index)]
            let actual = ownEntry(of: q)
            return known.address == network.addresses[q] && known.slots == actual.slots
                && (known.isMaster == actual.isMaster || isDemotedAndStopping(q))
        }
    }

    /// Gossip corrects the address of a suspect, if its sender has another one and does not suspect it.
    private func mayLearnAddress(of peer: Peer) -> Bool {
        guard peer.flags.has(.failing) else { return false }
        return (0..<count).contains { sender in
            guard !isAway(sender) else { return false }
            let index = nodes[sender].table.index(of: peer.id)
            guard index != noPeer else { return false }
            return nodes[sender].table.peers[Int(index)].address != peer.address
                && !nodes[sender].table.peers[Int(index)].flags.has(.failing)
        }
    }

    /// Until when a server only waits for peers that it can't reach; nil if that is too soon, or if gossip could teach
    /// it something.
    private func endOfWait(of p: Int, among presentCount: Int) -> Int64? {
        let wallTime = wall(now)
        var end = Self.never
        var knownPresent = 1
        for index in 1..<nodes[p].table.peers.count where nodes[p].table.peers[index].inUse {
            let peer = nodes[p].table.peers[index]
            let q = recorder.process(of: peer.id, count: count)
            let exists = q >= 0 && processes[q].nodeID == peer.id
            if exists, !isAway(q) {
                knownPresent += 1
                let address = network.addresses[q]
                if nodes[p].isCurrent(about: nodes[q], at: address, now: wallTime, despiteReports: true) { continue }
                if lacksOnlyDemotion(peer, q), nodes[p].currentEpoch == nodes[q].currentEpoch { continue }
            } else if !peer.ownsSlots {
                if peer.flags.has(.fail) || exists && peer.flags.has(.pfail) && hasFailedForNow(q, besides: p) {
                    if mayLearnAddress(of: peer) { return nil }
                    continue
                }
            }
            guard exists, isAwaited(peer, q) else { return nil }
            // Old reports would hasten a failover, unless gossip withdraws them first.
            if peer.ownsSlots, nodes[p].reportCount(PeerIndex(index), wallTime) > 0 { return nil }
            // A ping that has not been sent yet can't time out any sooner than one that is sent now.
            let timeoutBegins = peer.pingSent == 0 ? wallTime : peer.pingSent
            let suspectedAt = (timeoutBegins + nodes[p].conf.nodeTimeout) * 1_000_000 - clock.offset
            end = min(end, peer.ownsSlots ? suspectedAt - BusSleep.leadTime : suspectedAt)
        }
        return knownPresent == presentCount && end > now + BusSleep.shortQuietTime ? end : nil
    }

    /// Whether a peer, which is process `q`, will not answer, and only its node timeout can change how it is seen. The
    /// peer may run elsewhere: gossip only corrects the address of a suspect.
    private func isAwaited(_ peer: Peer, _ q: Int) -> Bool {
        guard !peer.flags.has([.failing, .handshake, .meet, .noAddress]) else { return false }
        guard peer.pingSent != 0 || mayPingInSleep(peer, q) else { return false }
        let isAtKnownAddress: Bool = isAway(q) && peer.address == network.addresses[q]
        guard peer.ownsSlots, !(isAtKnownAddress && processes[q].state == .loading) else {
            return isAtKnownAddress || !hasLiveServer(at: peer.address)
        }
        // The bus stays awake while a link to a master is silent, because a rest would change the time of the
        // failover. Skipped ticks are not delayed by packets, so the node timeout would often be noticed a tick later.
        // Even with exact ticks, a rest makes the failover about 0.2 s too early if a third of the servers are silent.
        return peer.link != .connected && !hasLiveServer(at: peer.address)
    }

    /// The first ping to a peer starts its node timeout. If the peer has slots, that decides the time of the failover,
    /// so the ping must be simulated. Otherwise it is enough to note its time, unless the peer could still answer it.
    /// The noted time is that of the forced ping, although a random ping may come some seconds sooner.
    private func mayPingInSleep(_ peer: Peer, _ q: Int) -> Bool {
        !peer.ownsSlots && (processes[q].state == .absent || processes[q].isSavingBeforeExit)
    }

    /// Computes once the replication offsets that the servers would have learned from each other during a rest.
    func noteOffsets() {
        offsetsAtWaking.removeAll(keepingCapacity: true)
        for q in 0..<count { offsetsAtWaking.append(offset(of: q, at: now)) }
    }

    /// Lets a server continue after the bus has slept; see `ClusterNode.resume`. Its peers that are away have not been
    /// answering, so their pongs have aged, and it has pinged those that became overdue.
    ///
    /// - Parameter start: when the bus fell asleep, ns.
    func resumeGossip(of p: Int, after pause: Milliseconds, since start: Int64) {
        let wallTime = wall(now)
        var silentPeers: [(index: PeerIndex, pong: Milliseconds)] = []
        for q in 0..<count where takesShortRests && q != p && isAway(q) && !isLoadingRDB(p) {
            let index = nodes[p].table.index(of: processes[q].nodeID)
            guard index != noPeer else { continue }
            let peer = nodes[p].table.peers[Int(index)]
            guard peer.pingSent == 0, !peer.flags.has(.failing), mayPingInSleep(peer, q) else { continue }
            silentPeers.append((index, nodes[p].table.pongReceived(index)))
        }
        nodes[p].resume(after: pause, at: wallTime) { node in
            let q = recorder.process(of: node, count: count)
            return q < 0 ? nil : offsetsAtWaking[q]
        }
        if !silentPeers.isEmpty { nodes[p].wakeCron() }
        for (index, pong) in silentPeers {
            nodes[p].table.record(pongOf: index, at: pong)
            let pingedAt = max(wall(start), pong + nodes[p].conf.maxPongAge)
            if pingedAt < wallTime { nodes[p].table.peers[Int(index)].pingSent = pingedAt }
        }
    }

    /// Whether a peer, which is process `q`, has handed its slots over because it is stopping, and is still seen as a
    /// master without slots. A server learns the new role only from a direct ping, which can take many seconds.
    /// Nothing depends on that role before the peer returns and pings every server.
    private func lacksOnlyDemotion(_ peer: Peer, _ q: Int) -> Bool {
        guard peer.isMaster, !peer.ownsSlots, isDemotedAndStopping(q) else { return false }
        let isPongOverdue = peer.pingSent != 0 && wall(now) - peer.pingSent > ClusterNode.longestPong
        return peer.link == .connected && peer.address == network.addresses[q] && !isPongOverdue
            && !peer.flags.has([.failing, .handshake, .meet, .noAddress])
    }

    private func isDemotedAndStopping(_ q: Int) -> Bool { nodes[q].isReplica && pods?.pods[q].phase == .terminating }

    /// Whether a pod is on its way back, and a server besides `p` has declared it FAIL.
    ///
    /// A server that has started since then missed that broadcast, and can take minutes to collect the reports itself.
    /// If the pod owns no slots, nothing depends on that, so the bus need not stay awake for it.
    private func hasFailedForNow(_ q: Int, besides p: Int) -> Bool {
        guard pods != nil, isAway(q), !staysDown(q) else { return false }
        return (0..<count).contains { other in
            guard other != p, !isAway(other) else { return false }
            let index = nodes[other].table.index(of: processes[q].nodeID)
            return index != noPeer && nodes[other].table.peers[Int(index)].flags.has(.fail)
        }
    }

    /// Whether a short rest may delay this change of a server's view; see `hasFailedForNow` and `lacksOnlyDemotion`.
    func mayComeLate(_ observation: Observation, by p: Int) -> Bool {
        let q = recorder.process(of: observation.subject, count: count)
        guard takesShortRests, q >= 0 else { return false }
        switch observation.kind {
        case .failed: return hasFailedForNow(q, besides: p)
        case .becameReplica: return isDemotedAndStopping(q)
        default: return false
        }
    }
}
