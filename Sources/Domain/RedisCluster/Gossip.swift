/// The handling of each entry of a gossip section, and FAIL by quorum.
///
/// `table.peers[0]` is this node, and `rules` has the differences from Redis 7.0.15. Most entries only carry a newer
/// pong time, and take a fast path that touches nothing but the peer's packed `GossipState`.
///
/// `flags.has` is true if any of the given flags is set, and `.failing` is PFAIL or FAIL. A peer's `reports` is its
/// block index in `FailureReports`, or -1 if it has no reports.
extension ClusterNode {
    /// clusterProcessGossipSection. `sender` may be `noPeer` only for a MEET from an unknown node.
    @inline(__always)
    mutating func processGossip(
        _ ref: MessageRef, sender: PeerIndex, _ now: Milliseconds,
        _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let count = Int(bus[ref].gossipCount)
        let position = learnPongs(bus.gossipEntries(ref, minimumCapacity: count), from: 0, to: count, now)
        if position < count { processGossip(ref, from: position, sender: sender, now, &rng, &bus, &effects) }
    }

    /// The slow path for the rest of a section, starting at the first uncommon entry.
    @inline(never)
    private mutating func processGossip(
        _ ref: MessageRef, from start: Int, sender: PeerIndex, _ now: Milliseconds,
        _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let count = Int(bus[ref].gossipCount)
        var position = start
        while position < count {
            let entry = bus.gossip(ref, position)
            let index = table.index(of: bus.contact(of: entry).node)
            position += 1
            if entry.flags.has(.forgotten) {
                if sender != noPeer { forgetFromGossip(entry, now, &bus, &effects) }
            } else if index == noPeer {
                addFromGossip(entry, sender: sender, now, &rng, bus, &effects)
            } else if index != ClusterNode.myself || rules.gossipsAboutReceiver {
                learn(entry, about: index, sender: sender, now, &bus, &effects)
            }
            position = learnPongs(bus.gossipEntries(ref, minimumCapacity: count), from: position, to: count, now)
        }
    }

    /// The fast path of `learn`: the node is known, is not flagged by the sender, and has no PFAIL flag or reports
    /// here. Returns the position of the first entry that needs the slow path, or `end`.
    @inline(__always)
    private mutating func learnPongs(
        _ entries: UnsafeMutablePointer<GossipEntry>, from start: Int, to end: Int, _ now: Milliseconds
    ) -> Int {
        // Like Redis, it accepts a pong time up to 500 ms in the future, to allow for clock skew.
        let latestPlausible = UInt32(truncatingIfNeeded: (now &+ 500) / 1000)
        table.peers.makeRoom(forSecond: latestPlausible)
        let gossipStates = table.peers.gossipStates
        let count = table.peers.gossipStateCount
        let baseSecond = table.peers.firstSecond
        let slowPathFlags = rules.gossipsAboutReceiver ? NodeFlags.slowPath : NodeFlags.slowPath.union(.myself)
        var position = start
        while position < end {
            let entry = entries + position
            let contact = Int(entry.pointee.contact)
            if contact >= count { break }
            let gossipState = gossipStates + contact
            // Seconds after `baseSecond`; 0 means that the pong is too old for the packed form.
            let knownOffset = gossipState.pointee.seconds
            if gossipState.pointee.flags.union(entry.pointee.flags).has(slowPathFlags) || knownOffset == 0 { break }
            let pong = entry.pointee.pongSecond
            let acceptsPong =
                pong > baseSecond &+ knownOffset && pong <= latestPlausible
                && !gossipState.pointee.flags.has(.awaitingPong)
            // Which pong is later is unpredictable, so the code selects a store address instead of branching. A stale
            // entry is written over itself, which is free; writing to the table would dirty most of its cache lines.
            let destination = acceptsPong ? UnsafeMutableRawPointer(gossipState) : UnsafeMutableRawPointer(entry)
            // The layout of `GossipState`: flags in the low 16 bits, and the pong's offset in the high 16.
            let updatedBits = UInt32(gossipState.pointee.flags.rawValue) | (pong &- baseSecond) &<< 16
            destination.storeBytes(
                of: acceptsPong ? updatedBits : UInt32(truncatingIfNeeded: entry.pointee.bits), as: UInt32.self)
            position &+= 1
        }
        return position
    }

    /// Applies an entry about a known node: its failure report, its pong time and its address.
    private mutating func learn(
        _ entry: GossipEntry, about index: PeerIndex, sender: PeerIndex, _ now: Milliseconds,
        _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let isFailing = entry.flags.has(.failing)
        if sender != noPeer, index != ClusterNode.myself {
            processReport(isFailing: isFailing, about: index, sender: sender, now, &bus, &effects)
        }
        if isFailing { return }
        let acceptsPong = rules.trustsPongsOfFailed || !table.peers[Int(index)].flags.has(.failing)
        if acceptsPong, table.peers[Int(index)].pingSent == 0, reportCount(index, now) == 0 {
            // As in `learnPongs`, 500 ms of clock skew are allowed.
            let isPlausible: Bool = Milliseconds(entry.pongSecond) <= (now + 500) / 1000
            if isPlausible, entry.pongSecond > table.peers.pongSecond(index) {
                table.peers.set(pongSecond: entry.pongSecond, of: index)
            }
        }
        // Others reach a failing node at a different address: switch to it. In 7.0.15 replication stays where it was.
        let gossiped = bus.contact(of: entry)
        if table.peers[Int(index)].flags.has(.failing), !entry.flags.has(.noAddress),
            table.peers[Int(index)].address != gossiped.address
        {
            closeLink(index, &effects)
            table.move(index, to: gossiped.address, &bus)
            table.peers[Int(index)].flags.remove(.noAddress)
            effects.append(.observed(Observation(.addressChanged, gossiped.node)))
            if rules.followsGossipedAddress, isReplica, master == index {
                follow(gossiped.node, gossiped.address, &effects)
            }
            wakeCron()
        }
    }

    /// Only reports from masters count; in 7.0.15 they don't need to own slots.
    private func isReporter(_ index: PeerIndex) -> Bool {
        table.peers[Int(index)].isMaster && (!rules.reportersNeedSlots || table.peers[Int(index)].ownsSlots)
    }

    /// A failure report, or its withdrawal.
    private mutating func processReport(
        isFailing: Bool, about index: PeerIndex, sender: PeerIndex, _ now: Milliseconds,
        _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let senderMayReport = isReporter(sender)
        guard senderMayReport || rules.recountsOnEveryEntry else { return }
        let subject = table.peers[Int(index)].id
        let reporter = table.peers[Int(sender)].id
        guard isFailing else {
            if table.peers[Int(index)].reports >= 0, reports.remove(&table.peers[Int(index)].reports, from: sender) {
                effects.append(.observed(Observation(.reportWithdrawn, subject, other: reporter)))
            }
            return
        }
        if senderMayReport, rules.keepsReportsOfFailed || !table.peers[Int(index)].flags.has(.fail) {
            // Valkey 9 dates a report at the end of the current second.
            let time = rules.roundsReportTimes ? now / 1000 * 1000 + 999 : now
            let isNew = reports.add(&table.peers[Int(index)].reports, from: sender, at: time)
            if isNew { effects.append(.observed(Observation(.reported, subject, other: reporter))) }
        }
        markFailingIfNeeded(index, now, &bus, &effects)
    }

    /// After this node sets PFAIL itself, checks whether that completes the majority. 7.0.15 never does, because it
    /// only counts when an entry from a master arrives.
    mutating func markFailingAfterOwnPFail(
        _ index: PeerIndex, _ now: Milliseconds, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        guard isMaster else { return }
        let checksAsVoter: Bool = rules.checksQuorumOnPFail && table.peers[0].ownsSlots
        let checksAsOnlyMaster: Bool = rules.loneMasterMarksFail && size == 1
        if checksAsVoter || checksAsOnlyMaster {
            markFailingIfNeeded(index, now, &bus, &effects)
        }
    }

    /// A known sender gossips about an unknown node: it is added with the gossiped flags.
    private mutating func addFromGossip(
        _ entry: GossipEntry, sender: PeerIndex, _ now: Milliseconds, _ rng: inout NodeRNGs,
        _ bus: borrowing ClusterBus,
        _ effects: inout Effects
    ) {
        let contact = bus.contact(of: entry)
        guard sender != noPeer, !entry.flags.has(.noAddress), !isForgotten(contact.node, now) else { return }
        table.add(Peer(contact, flags: entry.flags.subtracting(.myself)), &rng.table)
        effects.append(.observed(Observation(.nodeAdded, contact.node)))
        wakeCron()
    }

    /// The number of valid reports about `index`, excluding this node's own. It removes the expired ones.
    @inline(__always)
    package mutating func reportCount(_ index: PeerIndex, _ now: Milliseconds) -> Int {
        if table.peers[Int(index)].reports < 0 { return 0 }
        return reports.count(&table.peers[Int(index)].reports, at: now, validity: conf.nodeTimeout * 2)
    }

    /// markNodeAsFailingIfNeeded: PFAIL here, and a majority of masters agree, counting this node if it is a master.
    private mutating func markFailingIfNeeded(
        _ index: PeerIndex, _ now: Milliseconds, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let flags = table.peers[Int(index)].flags
        guard flags.has(.pfail), !flags.has(.fail) else { return }
        let agreeingMasters = reportCount(index, now) + (isReporter(ClusterNode.myself) ? 1 : 0)
        guard agreeingMasters >= quorum else { return }
        setFail(index, now)
        effects.append(.observed(Observation(.failed, table.peers[Int(index)].id, value: Int64(agreeingMasters))))
        if isMaster || rules.replicasBroadcastFail { broadcastFail(of: index, &bus, &effects) }
    }

    private mutating func broadcastFail(of index: PeerIndex, _ bus: inout ClusterBus, _ effects: inout Effects) {
        var message = header(.fail)
        message.about = table.peers[Int(index)].id
        broadcast(message, &bus, &effects)
    }

    /// A node without an address is unreachable: since Valkey 8.1 it counts as dead.
    mutating func failLostAddress(
        of index: PeerIndex, _ now: Milliseconds, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        guard rules.failsLostAddresses, !table.peers[Int(index)].flags.has(.fail) else { return }
        setFail(index, now)
        effects.append(.observed(Observation(.failed, table.peers[Int(index)].id)))
        broadcastFail(of: index, &bus, &effects)
    }

    /// A FAIL message is accepted without a quorum check, unless it is about this node or already known.
    mutating func processFail(_ message: ClusterMessage, _ now: Milliseconds, _ effects: inout Effects) {
        let index = table.index(of: message.about)
        guard index != noPeer, !table.peers[Int(index)].flags.has([.fail, .myself]) else { return }
        setFail(index, now)
        effects.append(.observed(Observation(.failLearned, message.about, other: message.sender)))
    }

    private mutating func setFail(_ index: PeerIndex, _ now: Milliseconds) {
        table.peers[Int(index)].flags.remove(.pfail)
        table.peers[Int(index)].flags.insert(.fail)
        table.note(now, as: \.failed, of: index)
        schedule([.updateState, .save])
        wakeCron()
        if rules.electsBeforeSleep, isReplica, master == index {
            table.peers[0].flags.insert(.masterFailed)
            schedule(.handleFailover)
        }
    }

    /// clearNodeFailureIfNeeded: a PONG came from a node that is FAIL here.
    mutating func clearFailIfNeeded(_ index: PeerIndex, _ now: Milliseconds, _ effects: inout Effects) {
        let peer = table.peers[Int(index)]
        // A master that still owns slots stays FAIL for 2 x node-timeout, so that a failover under way can finish.
        let tooEarly =
            peer.isMaster && peer.ownsSlots && now - table.rareTimestamps(index).failed <= conf.nodeTimeout * 2
        guard !tooEarly else { return }
        table.peers[Int(index)].flags.remove(.fail)
        // In 9.1.2 this node's own master-failed flag stays set: only the flag in the master's entry is cleared.
        if rules.forgetsMastersFailure, index == master { table.peers[0].flags.remove(.masterFailed) }
        schedule([.updateState, .save])
        wakeCron()
        effects.append(.observed(Observation(.failCleared, peer.id)))
    }
}
