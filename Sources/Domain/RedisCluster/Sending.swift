import Randomness

/// Building and queueing messages (clusterBuildMessageHdr, clusterSendPing, clusterBroadcast*).
///
/// `table.peers[0]` is this node, and `rules` has the differences from Redis 7.0.15. Gossip names a node by the number
/// of its `Contact`, the pair of node and address.
extension ClusterNode {
    @inline(__always)
    mutating func header(_ type: MessageType) -> ClusterMessage {
        let master = table.peers[0].master
        // A replica reports its master's slots and epoch.
        let shardMasterIndex = table.peers[0].isReplica && master != noPeer ? Int(master) : 0
        var message = ClusterMessage(
            type: type, sender: table.peers[0].id, flags: table.peers[0].flags, address: table.peers[0].address,
            slots: table.peers[shardMasterIndex].slots, currentEpoch: currentEpoch,
            configEpoch: table.peers[shardMasterIndex].configEpoch, offset: replication.offset)
        if master != noPeer { message.master = table.peers[Int(master)].id }
        message.paused = manualFailover.end != 0 && table.peers[0].isMaster
        return message
    }

    /// Queues a message on the outbound link, if there is one, even if it is still connecting.
    mutating func send(
        _ message: ClusterMessage, to index: PeerIndex, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        guard table.peers[Int(index)].link != .none else { return }
        messagesSent[message.type] += 1
        effects.append(.send(bus.allocate(message), to: index))
    }

    /// clusterBroadcastMessage: every link, but not to nodes in handshake.
    mutating func broadcast(_ message: ClusterMessage, _ bus: inout ClusterBus, _ effects: inout Effects) {
        for position in 0..<table.order.count {
            let index = table.order[position]
            if table.peers[Int(index)].flags.has([.myself, .handshake]) { continue }
            send(message, to: index, &bus, &effects)
        }
    }

    /// clusterSendPing on an outbound link. Only a PING starts the failure clock.
    mutating func sendPing(
        _ type: MessageType, to index: PeerIndex, _ now: Milliseconds,
        _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        if type == .ping {
            (table.peers.start + Int(index)).pointee.pingSent = now
            table.peers.gossipState(index).pointee.set(awaitingPong: true)
            refreshDeadline(index)
        }
        effects.append(.send(gossipMessage(type, to: index, &rng, &bus), to: index))
    }

    /// Updates the peer's tick deadline after a ping, a pong or a rest.
    @inline(__always)
    mutating func refreshDeadline(_ index: PeerIndex) {
        let deadline = deadline(of: Int(index))
        table.set(deadline: deadline, of: index)
        if deadline < quietUntil { quietUntil = deadline }
    }

    /// clusterBroadcastPong. `siblings` limits it to the replicas of this node's master (or of this node).
    mutating func broadcastPong(
        siblings: Bool, _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        for position in 0..<table.order.count {
            let index = table.order[position]
            let peer = table.peers[Int(index)]
            if peer.link == .none || peer.flags.has([.myself, .handshake]) { continue }
            if siblings {
                let isSibling =
                    peer.isReplica && peer.master != noPeer
                    && (peer.master == ClusterNode.myself || peer.master == master)
                if !isSibling { continue }
            }
            sendPing(.pong, to: index, now, &rng, &bus, &effects)
        }
    }

    /// A PING, PONG or MEET with its gossip section (clusterSendPing).
    ///
    /// In 7.0.15 the receiver is not excluded. Draws are with replacement and limited, and a node that is PFAIL here is
    /// carried only from this node's next tick on, because the count of such nodes is that of the last tick's start.
    ///
    /// - Parameter receiver: the node of the link, or `noPeer` if it is not known yet.
    mutating func gossipMessage(
        _ type: MessageType, to receiver: PeerIndex, _ rng: inout NodeRNGs, _ bus: inout ClusterBus
    ) -> MessageRef {
        messagesSent[type] += 1
        let ref = bus.allocate(header(type))
        if rules.gossipsNeighbours {
            gossipNeighbours(ref, to: receiver, &rng, &bus)
            return ref
        }
        let entries = bus.gossipEntries(ref, minimumCapacity: table.gossipWanted)
        let entryCount = drawEntries(entries, besides: receiver, bus.nextSelection(), &rng.gossip)
        bus[ref].gossipCount = UInt16(truncatingIfNeeded: entryCount)
        if gossipedPfailCount > 0 { appendPFailEntries(ref, &bus) }
        if !forgotten.isEmpty { appendForgotten(ref, &bus) }
        return ref
    }

    /// The gossip section of Valkey 9.1. Takes two more entries than wanted from a random position in the table, then
    /// drops this node, the receiver and nodes that are not gossiped.
    private mutating func gossipNeighbours(
        _ ref: MessageRef, to receiver: PeerIndex, _ rng: inout NodeRNGs, _ bus: inout ClusterBus
    ) {
        let wantedCount = table.gossipWanted
        let candidates = min(wantedCount + 2, table.count)
        var position = table.randomStart(&rng.gossip)
        var entryCount = 0
        for _ in 0..<candidates where entryCount < wantedCount {
            let index = table.order[position]
            let contact = table.contact(inOrder: position)
            let flags = table.gossipState(inOrder: position).flags
            position = position + 1 < table.order.count ? position + 1 : 0
            if index == receiver || flags.has([.myself, .pfail, .handshake, .noAddress]) { continue }
            if flags.has(.unlinked), !table.peers[Int(index)].ownsSlots { continue }
            bus.addGossip(ref, table.entry(about: contact))
            entryCount += 1
        }
        if gossipedPfailCount > 0 { appendPFailEntries(ref, &bus) }
        if !forgotten.isEmpty { appendForgotten(ref, &bus) }
    }

    /// Fills `entries` with gossip about distinct random nodes, and returns their number.
    ///
    /// At least as many nodes are drawn as are gossiped, so those draws are made first and the nodes looked up
    /// afterwards: in a large cluster each lookup misses the cache, and this lets the misses overlap. Until then an
    /// entry holds only its contact.
    @inline(__always)
    private mutating func drawEntries(
        _ entries: UnsafeMutablePointer<GossipEntry>, besides receiver: PeerIndex,
        _ selection: ClusterBus.GossipSelection,
        _ rng: inout RandomStream
    ) -> Int {
        let excluded = rules.gossipsAboutReceiver ? ClusterNode.myself : receiver
        // A node is already in this message if its element of `drawn` equals `stamp`.
        let drawn = selection.drawn
        let stamp = selection.stamp
        let gossipStates = table.peers.gossipStates
        let baseSecond = table.peers.firstSecond
        let picks = table.picks
        let wantedCount = table.gossipWanted
        var stream = rng
        for position in 0..<wantedCount { entries[position] = .drawn(picks.drawContact(&stream)) }
        // It is unpredictable whether a draw hits this node, an excluded one or a duplicate. So the entry is always
        // written, but only counted if its node is new.
        drawn[Int(table.peers[0].contact.number)] = stamp
        if excluded != noPeer { drawn[Int(table.peers[Int(excluded)].contact.number)] = stamp }
        var position = 0
        var entryCount = 0
        while position < wantedCount {
            let contact = entries[position].contact
            let gossipState = gossipStates[Int(contact)]
            // Zero seconds mean that the pong is too old for the packed state, which also needs the slow path.
            if gossipState.flags.has(ClusterNode.excludedFromGossip) || gossipState.seconds == 0 { break }
            position &+= 1
            entries[entryCount] = gossipState.entry(contact, pongSecond: baseSecond &+ gossipState.seconds)
            entryCount &+= drawn[Int(contact)] == stamp ? 0 : 1
            drawn[Int(contact)] = stamp
        }
        if entryCount < wantedCount {
            drawOneByOne(entries, from: &position, &entryCount, besides: excluded, selection, &stream)
        }
        if position >= wantedCount {
            rng = stream
        } else {
            // The server would have made fewer draws: the random stream continues after its last one.
            for _ in 0..<position { _ = rng.next() }
        }
        return entryCount
    }

    /// Any of these flags sends a draw to `drawOneByOne`, which skips the node unless it only lacks a link and owns
    /// slots.
    private static let excludedFromGossip: NodeFlags = [.pfail, .handshake, .noAddress, .unlinked]

    /// The slow path for the draws from `position` on, when a node is not to be gossiped or was drawn twice.
    ///
    /// `position` counts the draws used so far, and `entryCount` the entries written. The first `gossipWanted` draws
    /// were made in advance and are read from `entries`.
    private mutating func drawOneByOne(
        _ entries: UnsafeMutablePointer<GossipEntry>, from position: inout Int, _ entryCount: inout Int,
        besides excluded: PeerIndex, _ selection: ClusterBus.GossipSelection, _ rng: inout RandomStream
    ) {
        let picks = table.picks
        let contacts = table.contacts
        let wantedCount = table.gossipWanted
        // Nodes besides this one and the receiver; those that may not be gossiped are subtracted.
        var eligibleCount = table.count &- 2
        var limit = wantedCount
        // Like Redis, it gives up after three draws per wanted entry (maxiterations).
        while entryCount < limit, position < wantedCount &* 3 {
            let contact = position < wantedCount ? entries[position].contact : picks.drawContact(&rng)
            position &+= 1
            let flags = table.peers.gossipStates[Int(contact)].flags
            if flags.has(ClusterNode.excludedFromGossip) {
                let index = contacts[contact]
                if index == excluded || flags.has([.pfail, .myself]) { continue }
                if flags.has([.handshake, .noAddress]) || !table.peers[Int(index)].ownsSlots {
                    eligibleCount &-= 1
                    limit = min(limit, eligibleCount)
                    continue
                }
            }
            entries[entryCount] = table.entry(about: contact)
            entryCount &+= selection.drawn[Int(contact)] == selection.stamp ? 0 : 1
            selection.drawn[Int(contact)] = selection.stamp
        }
    }

    /// Appends the PFAIL nodes, which every gossip section includes so that failure reports spread quickly.
    private mutating func appendPFailEntries(_ ref: MessageRef, _ bus: inout ClusterBus) {
        var remaining = gossipedPfailCount
        for position in table.order.indices where remaining > 0 {
            let flags = table.gossipState(inOrder: position).flags
            if flags.has([.handshake, .noAddress]) || !flags.has(.pfail) { continue }
            bus.addGossip(ref, table.entry(about: table.contact(inOrder: position)))
            remaining -= 1
        }
    }
}
