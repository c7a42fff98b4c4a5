import Randomness

/// The CLUSTER subcommands that build a cluster and change it.
///
/// `table.peers[0]` is this node, and `rules` has the differences between server versions. Slots are handled in
/// "parts": ranges that always move as a unit. `schedule` defers work to clusterBeforeSleep.
extension ClusterNode {
    /// CLUSTER REPLICATE: refused for oneself, an unknown node, a replica, or by a master that has slots or keys.
    mutating func replicate(
        _ target: NodeID, hasKeys: Bool, _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus,
        _ effects: inout Effects
    ) {
        let index = table.index(of: target)
        if index == noPeer { return refuse(.unknownNode, about: target, &effects) }
        if index == ClusterNode.myself { return refuse(.ownReplica, &effects) }
        if table.peers[Int(index)].isReplica { return refuse(.replicaOfReplica, about: target, &effects) }
        let hasData: Bool = table.peers[0].ownsSlots || hasKeys
        if isMaster, hasData { return refuse(.notEmpty, &effects) }
        if rules.keepsOwnMaster, isReplica, master == index { return }
        becomeReplica(of: index, &effects)
        if rules.forgetsOffsetOfOldShard { effects.append(.forgetOffset) }
        schedule([.updateState, .save])
        if rules.announcesReplicas { announce(now, &rng, &bus, &effects) }
    }

    /// Broadcasts this node's changes: at once (clusterBroadcastPong), or before the loop sleeps.
    mutating func announce(
        _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        if rules.announcesBeforeSleep {
            schedule(.broadcast)
        } else {
            broadcastPong(siblings: false, now, &rng, &bus, &effects)
        }
    }

    /// CLUSTER RESET (clusterReset): the node becomes a master without peers or slots; a hard reset also clears its ID
    /// and epochs. A replica drops its data; a master with keys refuses.
    mutating func reset(
        isHard: Bool, hasKeys: Bool, _ rng: inout NodeRNGs, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        if isMaster, hasKeys { return refuse(.keys, &effects) }
        if isReplica {
            setAsMaster(ClusterNode.myself, &effects)
            stopFollowing(&effects)
        }
        resetManualFailover(&effects)
        for part in owners.indices where owners[part] != noPeer { setOwner(of: part, to: noPeer, &bus) }
        for index in table.peers.indices.dropFirst() where table.peers[index].inUse {
            removePeer(PeerIndex(index), &bus, &effects)
        }
        if rules.gossipsForgottenNodes { forgotten.removeAll() }
        if isHard {
            currentEpoch = 0
            lastVoteEpoch = 0
            table.peers[0].configEpoch = 0
            let name = NodeName(
                high: rng.table.next(), middle: rng.table.next(), low: UInt32(truncatingIfNeeded: rng.table.next()))
            let contact = bus.contact(bus.register(name), at: table.peers[0].address)
            table.rename(ClusterNode.myself, to: contact, &rng.table)
        }
        schedule([.save, .updateState, .fsync])
        wakeCron()
        effects.append(.observed(Observation(.reset, value: isHard ? 1 : 0)))
    }

    /// CLUSTER SET-CONFIG-EPOCH: only on a node that has no peers and no epoch yet.
    mutating func setConfigEpoch(_ epoch: UInt64) {
        guard table.count == 1, table.peers[0].configEpoch == 0 else { return }
        table.peers[0].configEpoch = epoch
        currentEpoch = max(currentEpoch, epoch)
        schedule([.updateState, .save])
    }

    // MARK: Slots

    /// CLUSTER ADDSLOTS of parts that have no owner in this node's view.
    mutating func addSlots(_ set: SlotSetID, _ bus: inout ClusterBus) {
        for part in bus.slots.parts(of: set) where owners[part] == noPeer {
            setOwner(of: part, to: ClusterNode.myself, &bus)
        }
        schedule([.updateState, .save])
    }

    /// CLUSTER SETSLOT NODE for each slot of some parts, whose keys have moved. The importing node bumps its epoch
    /// without consensus, so that the others accept the change, and broadcasts it.
    mutating func assignSlots(
        _ set: SlotSetID, to owner: NodeID, _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus,
        _ effects: inout Effects
    ) {
        if isReplica, !rules.replicatesSlotMoves { return refuse(.slotsOfReplica, &effects) }
        let index = table.index(of: owner)
        if index == noPeer { return refuse(.unknownNode, about: owner, &effects) }
        if table.peers[Int(index)].isReplica { return refuse(.slotsForReplica, about: owner, &effects) }
        let shardMaster = isMaster ? ClusterNode.myself : master
        var shardLostSlots = false
        for part in bus.slots.parts(of: set) {
            if owners[part] == shardMaster, shardMaster != index { shardLostSlots = true }
            setOwner(of: part, to: index, &bus)
            notClaimed[part] = false
        }
        schedule([.updateState, .save])
        wakeCron()
        guard index == ClusterNode.myself else {
            effects.append(.observed(Observation(.slotsMoved, owner)))
            if shardLostSlots, shardMaster != noPeer { followLastSlot(of: shardMaster, to: index, &effects) }
            return
        }
        bumpEpochWithoutConsensus()
        effects.append(.observed(Observation(.slotsImported, value: Int64(table.peers[0].configEpoch))))
        announce(now, &rng, &bus, &effects)
    }

    /// Makes this node a replica of the peer at `index` if that peer took the last slot of this node's shard.
    private mutating func followLastSlot(of shardMaster: PeerIndex, to index: PeerIndex, _ effects: inout Effects) {
        guard rules.followsLastSlot, conf.allowReplicaMigration, !table.peers[Int(shardMaster)].ownsSlots else {
            return
        }
        becomeReplica(of: index, &effects)
        if rules.forgetsOffsetOfOldShard { effects.append(.forgetOffset) }
        schedule(rules.announcesMoves ? [.fsync, .broadcast] : .fsync)
    }

    /// Mirrors `ClusterBus.cutSlots`, which splits a part in two: the new last part gets the same owner as `part`.
    package mutating func cutSlots(_ part: Int) {
        // A node that has never started has no slot table.
        guard part < owners.count else { return }
        owners.append(owners[part])
        notClaimed.append(notClaimed[part])
    }
}
