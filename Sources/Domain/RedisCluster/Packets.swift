/// clusterProcessPacket: one whole packet, already read.
///
/// `table.peers[0]` is this node, and `rules` has the differences from Redis 7.0.15. `schedule` defers work to
/// clusterBeforeSleep. Hot paths reach a peer through the pointer `table.peers.start`, but change its flags through the
/// subscript, which also updates the copy that gossip reads.
extension ClusterNode {
    /// Processes one message. The simulator may call this directly, to avoid the dispatch in `handle`.
    ///
    /// `address` is the sender's end of the connection, and `local` is this node's end.
    package mutating func receive(
        _ ref: MessageRef, _ link: LinkRef, from address: Address, local: Address, at now: Milliseconds,
        rng: inout NodeRNGs, bus: inout ClusterBus, effects: inout Effects
    ) {
        let message = bus[ref]
        messagesReceived[message.type] += 1
        let sender = senderIndex(of: message, link, &effects)
        if sender != noPeer {
            let peer = table.peers.start + Int(sender)
            peer.pointee.dataReceived = now
            if rules.bestReplicaSkipsDelay { copyMasterFailed(from: message.flags, to: sender) }
            if !peer.pointee.flags.has(.handshake) { applyHeader(message, sender) }
        }
        switch message.type {
        case .ping, .pong, .meet:
            processPing(ref, message, link, sender: sender, from: address, local: local, now, &rng, &bus, &effects)
        case .fail:
            if sender != noPeer { processFail(message, now, &effects) }
        case .authRequest:
            if sender != noPeer { considerVote(message, sender, now, &bus, &effects) }
        case .authAck:
            if sender != noPeer { countVote(message, sender) }
        case .authNack:
            if sender != noPeer { countRefusal(message, sender) }
        case .manualFailoverStart:
            if sender != noPeer { startManualFailoverAsMaster(link, sender, now, &rng, &bus, &effects) }
        case .update:
            if sender != noPeer { processUpdate(message, &bus, &effects) }
        }
    }

    /// Copies the header's `masterFailed` flag, by which a replica says that its master is FAIL, to the sender's entry.
    private mutating func copyMasterFailed(from flags: NodeFlags, to sender: PeerIndex) {
        guard table.peers[Int(sender)].flags.has(.masterFailed) != flags.has(.masterFailed) else { return }
        table.peers[Int(sender)].flags.formSymmetricDifference(.masterFailed)
    }

    /// The sender's entry, or `noPeer` if it is unknown (getNodeFromLinkAndMsg). Since 7.0, a link that is tied to a
    /// node identifies the sender, whatever the header says.
    ///
    /// It also ties a new inbound link to its sender, and appends the effects for that.
    @inline(__always)
    private mutating func senderIndex(
        of message: ClusterMessage, _ link: LinkRef, _ effects: inout Effects
    ) -> PeerIndex {
        guard rules.tiesLinksToNodes else { return table.index(of: message.sender) }
        switch link {
        case .outbound(let peer) where !table.peers[Int(peer)].flags.has(.handshake):
            return peer
        case .accepted(_, let peer) where peer != noPeer && !table.peers[Int(peer)].flags.has(.handshake):
            return peer
        case .outbound, .accepted:
            let knownSender = table.index(of: message.sender)
            // Tie a new inbound link to its sender, and close the sender's previous one (-1 if none).
            if case .accepted(let connection, noPeer) = link, knownSender != noPeer {
                let previous = table.peers[Int(knownSender)].accepted
                if previous >= 0, previous != connection { effects.append(.closeAccepted(previous)) }
                table.peers[Int(knownSender)].accepted = connection
                effects.append(.identify(connection, knownSender))
            }
            return knownSender
        }
    }

    /// Applies the fields in every header from a known node: epochs, offset, and the paused master's offset.
    @inline(__always)
    private mutating func applyHeader(_ message: ClusterMessage, _ sender: PeerIndex) {
        let peer = table.peers.start + Int(sender)
        if message.currentEpoch > currentEpoch { currentEpoch = message.currentEpoch }
        let senderClaimsMaster: Bool = message.master == noNode
        if message.configEpoch > peer.pointee.configEpoch, !rules.onlyMastersUpdateSlots || senderClaimsMaster {
            peer.pointee.configEpoch = message.configEpoch
            schedule([.save, .fsync])
            if rules.claimEndsElection { endLostElection(to: message.configEpoch) }
        }
        peer.pointee.replicationOffset = message.offset
        // In a manual failover, the first header from the paused master has the offset that this replica must reach.
        if manualFailover.end != 0, isReplica, master == sender, message.paused, manualFailover.masterOffset == nil {
            manualFailover.masterOffset = message.offset
            if rules.handsOverBetweenTicks { schedule(.handleManualFailover) }
        }
    }

    /// Handles a PING, PONG or MEET: the reply, the handshake, and then the sender's address, role, slots and gossip.
    @inline(__always)
    private mutating func processPing(
        _ ref: MessageRef, _ message: ClusterMessage, _ link: LinkRef, sender knownSender: PeerIndex,
        from address: Address, local: Address, _ now: Milliseconds,
        _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        var sender = knownSender
        if message.type != .pong {
            answer(ref, message, link, sender: sender, from: address, local: local, now, &rng, &bus, &effects)
        }
        if rules.meetsUntilAnswered, sender != noPeer, table.peers[Int(sender)].flags.has(.meet) {
            table.peers[Int(sender)].flags.remove(.meet)
        }
        if case .outbound(let peer) = link {
            guard completeHandshake(message, peer, &sender, from: address, now, &rng, &bus, &effects) else { return }
        }
        if sender != noPeer {
            let peer = table.peers.start + Int(sender)
            if peer.pointee.flags.has(.noFailover) != message.flags.has(.noFailover) {
                table.peers[Int(sender)].flags.formSymmetricDifference(.noFailover)
            }
            if message.type == .ping, !peer.pointee.flags.has(.handshake), !isOutbound(link, to: sender),
                updateAddress(of: sender, to: address, &bus, &effects)
            {
                schedule([.save, .updateState])
            }
        }
        if case .outbound(let peer) = link, message.type == .pong { pongArrived(from: peer, now, &effects) }
        guard sender != noPeer else { return }
        // Read before `learnRole`, which clears the master of a sender that has been promoted.
        let formerMaster = table.peers[Int(sender)].isReplica ? table.peers[Int(sender)].master : noPeer
        guard learnRole(message, sender, &bus, &effects) else { return }
        learnSlots(message, sender, formerMaster, &bus, &effects)
        processGossip(ref, sender: sender, now, &rng, &bus, &effects)
    }

    private func isOutbound(_ link: LinkRef, to sender: PeerIndex) -> Bool {
        if case .outbound(let peer) = link { return peer == sender }
        return false
    }

    /// PING and MEET are answered before anything else is looked at.
    @inline(__always)
    private mutating func answer(
        _ ref: MessageRef, _ message: ClusterMessage, _ link: LinkRef, sender: PeerIndex,
        from address: Address, local: Address, _ now: Milliseconds,
        _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        // A node learns its own address from a MEET (or from a PING if it has none); a later PING never corrects it,
        // which is why a pod that returned elsewhere shows its old address for itself.
        let learnsOwnAddress: Bool = message.type == .meet || table.peers[0].address == noAddress
        if learnsOwnAddress, table.peers[0].address != local {
            table.move(ClusterNode.myself, to: local, &bus)
            schedule(.save)
        }
        if sender == noPeer, message.type == .meet {
            addHandshake(address, .handshake, now, &rng, &bus)
            schedule(.save)
            processGossip(ref, sender: noPeer, now, &rng, &bus, &effects)
        }
        switch link {
        case .accepted(let connection, _):
            effects.append(.reply(gossipMessage(.pong, to: sender, &rng, &bus), on: connection))
        case .outbound(let peer):
            effects.append(.send(gossipMessage(.pong, to: peer, &rng, &bus), to: peer))
        }
    }

    /// The first packet on an outbound link identifies the peer. False if the link was closed and processing must stop.
    @inline(__always)
    private mutating func completeHandshake(
        _ message: ClusterMessage, _ peer: PeerIndex, _ sender: inout PeerIndex, from address: Address,
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) -> Bool {
        let entry = table.peers.start + Int(peer)
        if !entry.pointee.flags.has(.handshake), entry.pointee.id == message.sender { return true }
        return identifyNewLink(message, peer, &sender, from: address, now, &rng, &bus, &effects)
    }

    /// The rare cases: the link belongs to a handshake, or an unexpected node answers on it.
    @inline(never)
    private mutating func identifyNewLink(
        _ message: ClusterMessage, _ peer: PeerIndex, _ sender: inout PeerIndex, from address: Address,
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) -> Bool {
        if table.peers[Int(peer)].flags.has(.handshake) {
            if sender != noPeer {
                // Known already under its real id: the handshake entry was a duplicate of the same node.
                if updateAddress(of: sender, to: address, &bus, &effects) { schedule([.save, .updateState]) }
                removePeer(peer, &bus, &effects)
                return false
            }
            let address = table.peers[Int(peer)].address
            table.rename(peer, to: bus.contact(message.sender, at: address), &rng.table)
            table.peers[Int(peer)].flags.remove(.handshake)
            table.peers[Int(peer)].flags.formUnion(message.flags.intersection([.master, .replica]))
            schedule(.save)
            effects.append(.observed(Observation(.nodeAdded, message.sender)))
            wakeCron()
            return true
        }
        // A different node has that address now.
        table.peers[Int(peer)].flags.insert(.noAddress)
        table.move(peer, to: noAddress, &bus)
        closeLink(peer, &effects)
        wakeCron()
        schedule(.save)
        effects.append(.observed(Observation(.addressLost, table.peers[Int(peer)].id)))
        failLostAddress(of: peer, now, &bus, &effects)
        return false
    }

    /// A PONG on the outbound link. Nothing else answers this node's ping or clears PFAIL.
    @inline(__always)
    private mutating func pongArrived(from peer: PeerIndex, _ now: Milliseconds, _ effects: inout Effects) {
        let entry = table.peers.start + Int(peer)
        entry.pointee.pingSent = 0
        table.record(pongOf: peer, at: now)
        table.peers.gossipState(peer).pointee.set(awaitingPong: false)
        if entry.pointee.flags.has(.pfail) {
            table.peers[Int(peer)].flags.remove(.pfail)
            schedule([.save, .updateState])
            wakeCron()
            effects.append(.observed(Observation(.unsuspected, entry.pointee.id)))
        } else if entry.pointee.flags.has(.fail) {
            clearFailIfNeeded(peer, now, &effects)
        }
        refreshDeadline(peer)
    }

    /// Role switches announced by the header's master field. False if processing must stop.
    @inline(__always)
    private mutating func learnRole(
        _ message: ClusterMessage, _ sender: PeerIndex, _ bus: inout ClusterBus, _ effects: inout Effects
    ) -> Bool {
        if message.master == noNode {
            setAsMaster(sender, &effects)
            return true
        }
        let announcedMaster = table.index(of: message.master)
        if table.peers[Int(sender)].isMaster {
            // Accepting the stale header would leave a chain of replicas without a master.
            if rules.dropsStaleDemotions, announcedMaster != noPeer, table.areOfOneShard(announcedMaster, sender) {
                if epoch(of: announcedMaster) > message.configEpoch { return false }
                if rules.dropsLateHeaders, epoch(of: sender) > message.configEpoch { return false }
            }
            learnDemotion(of: sender, to: announcedMaster, epoch: message.configEpoch, &bus, &effects)
        }
        if announcedMaster != noPeer, table.peers[Int(sender)].master != announcedMaster {
            setMaster(of: sender, to: announcedMaster)
            schedule(.save)
            wakeCron()
            if rules.followsGrandMaster == .withRoles { followGrandMaster(&effects) }
        }
        return true
    }

    /// nodeEpoch: a replica uses its master's epoch.
    private func epoch(of index: PeerIndex) -> UInt64 {
        let master = table.peers[Int(index)].master
        return table.peers[Int(master == noPeer ? index : master)].configEpoch
    }

    /// A master says that it is a replica now. In 7.0.15 its slots have no owner until their new owner is heard; later
    /// versions accept the old master's report of a failover in its shard, unless they have newer information.
    private mutating func learnDemotion(
        of sender: PeerIndex, to announcedMaster: PeerIndex, epoch: UInt64, _ bus: inout ClusterBus,
        _ effects: inout Effects
    ) {
        if rules.demotionNamesMaster, announcedMaster != noPeer, table.areOfOneShard(announcedMaster, sender) {
            // A header from before the sender's promotion names its old master, and changes no slots.
            if table.peers[Int(announcedMaster)].isReplica, table.peers[Int(sender)].configEpoch <= epoch {
                if rules.demotionMovesSlots { transferSlots(of: sender, to: announcedMaster, &bus, &effects) }
                setAsMaster(announcedMaster, &effects)
                table.peers[Int(announcedMaster)].configEpoch = epoch
            }
        } else {
            for part in owners.indices where owners[part] == sender { setOwner(of: part, to: noPeer, &bus) }
        }
        table.peers[Int(sender)].flags.subtract([.master, .migrateTo])
        table.peers[Int(sender)].flags.insert(.replica)
        schedule(rules.syncsDemotions ? [.save, .updateState, .fsync] : [.save, .updateState])
        wakeCron()
        effects.append(.observed(Observation(.becameReplica, table.peers[Int(sender)].id)))
    }

    private mutating func transferSlots(
        of old: PeerIndex, to new: PeerIndex, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        for part in owners.indices where owners[part] == old {
            setOwner(of: part, to: new, &bus)
            effects.append(.observed(Observation(.slotsMoved, table.peers[Int(new)].id)))
        }
    }

    /// clusterSetNodeAsMaster.
    mutating func setAsMaster(_ index: PeerIndex, _ effects: inout Effects) {
        if table.peers[Int(index)].isMaster { return }
        if table.peers[Int(index)].master != noPeer {
            setMaster(of: index, to: noPeer)
            if index != ClusterNode.myself { table.peers[Int(index)].flags.insert(.migrateTo) }
        }
        table.peers[Int(index)].flags.remove(.replica)
        table.peers[Int(index)].flags.insert(.master)
        if index == ClusterNode.myself, rules.forgetsMastersFailure { table.peers[0].flags.remove(.masterFailed) }
        schedule([.save, .updateState])
        wakeCron()
        if index != ClusterNode.myself {
            effects.append(.observed(Observation(.becameMaster, table.peers[Int(index)].id)))
        }
    }

    /// Moves a replica between masters, keeping MIGRATE_TO as clusterNodeAddSlave and -RemoveSlave do.
    package mutating func setMaster(of index: PeerIndex, to master: PeerIndex) {
        let previous = table.peers[Int(index)].master
        table.peers[Int(index)].master = master
        if master != noPeer { table.joinShard(index, of: master) }
        if previous != noPeer, !hasReplicas(previous) { table.peers[Int(previous)].flags.remove(.migrateTo) }
        if master != noPeer { table.peers[Int(master)].flags.insert(.migrateTo) }
    }

    func hasReplicas(_ index: PeerIndex) -> Bool {
        table.peers.contains { $0.inUse && $0.master == index }
    }
}
