/// Slot ownership by epoch; UPDATE; collisions (clusterUpdateSlotsConfigWith and what surrounds it).
///
/// Slots are handled in "parts": ranges that always move as a unit. `table.peers[0]` is this node, and `rules` has the
/// differences from Redis 7.0.15.
extension ClusterNode {
    /// Assigns a part to `owner`, or to nobody with `noPeer`, and updates the slot sets of the old and the new owner.
    package mutating func setOwner(of part: Int, to owner: PeerIndex, _ bus: inout ClusterBus) {
        let previous = owners[part]
        if previous != noPeer {
            let set = table.peers[Int(previous)].slots
            table.peers[Int(previous)].slots = bus.slots.changing(set, part: part, to: false)
        }
        owners[part] = owner
        if owner != noPeer {
            let isFirstSlot = !table.peers[Int(owner)].ownsSlots
            let set = table.peers[Int(owner)].slots
            table.peers[Int(owner)].slots = bus.slots.changing(set, part: part, to: true)
            // A master that gets its first slot becomes a target for replica migration, if any master has replicas.
            if isFirstSlot, table.peers.contains(where: { $0.inUse && $0.master != noPeer }) {
                table.peers[Int(owner)].flags.insert(.migrateTo)
            }
        }
    }

    private func isUnclaimed(_ part: Int) -> Bool { owners[part] == noPeer || notClaimed[part] }

    /// Compares the header's slots with the local view: rebinds slots, updates a stale sender, resolves epoch
    /// collisions.
    ///
    /// - Parameter formerMaster: the sender's master in this node's view until this packet, or `noPeer`.
    @inline(__always)
    mutating func learnSlots(
        _ message: ClusterMessage, _ sender: PeerIndex, _ formerMaster: PeerIndex, _ bus: inout ClusterBus,
        _ effects: inout Effects
    ) {
        let senderIsMaster = table.peers[Int(sender)].isMaster
        // The node whose slots the header lists: a replica sends its master's.
        var claimant = sender
        if !senderIsMaster { claimant = rules.onlyMastersUpdateSlots ? noPeer : table.peers[Int(sender)].master }
        let isNewMaster = rules.onlyMastersUpdateSlots && formerMaster != noPeer
        if claimant != noPeer, isNewMaster || table.peers[Int(claimant)].slots != message.slots {
            reconcileSlots(message, sender, formerMaster, &bus, &effects)
        }
        if isMaster, table.peers[Int(sender)].isMaster, message.configEpoch == table.peers[0].configEpoch {
            resolveCollision(with: sender, &bus, &effects)
        }
    }

    /// Accepts a master's newer claims, and sends UPDATE if the sender claims a slot that has a newer owner.
    private mutating func reconcileSlots(
        _ message: ClusterMessage, _ sender: PeerIndex, _ formerMaster: PeerIndex, _ bus: inout ClusterBus,
        _ effects: inout Effects
    ) {
        if table.peers[Int(sender)].isMaster {
            updateSlots(
                of: sender, epoch: message.configEpoch, claimed: message.slots, formerMaster: formerMaster, &bus,
                &effects)
        }
        for part in owners.indices where bus.slots.contains(message.slots, part) {
            if owners[part] == sender || isUnclaimed(part) { continue }
            guard table.peers[Int(owners[part])].configEpoch > message.configEpoch else { continue }
            sendUpdate(about: owners[part], to: sender, &bus, &effects)
            // Only the owner of the first such slot is reported, as in 7.0.15.
            break
        }
    }

    /// clusterSendUpdate.
    mutating func sendUpdate(
        about index: PeerIndex, to receiver: PeerIndex, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let owner = table.peers[Int(index)]
        var update = header(.update)
        update.about = owner.id
        update.aboutEpoch = owner.configEpoch
        update.aboutSlots = owner.slots
        send(update, to: receiver, &bus, &effects)
    }

    /// Gives `sender` each claimed part that is unclaimed or whose owner has an older epoch. If that leaves this node's
    /// shard without slots, this node may become a replica of `sender` (clusterUpdateSlotsConfigWith).
    mutating func updateSlots(
        of sender: PeerIndex, epoch: UInt64, claimed: SlotSetID, formerMaster: PeerIndex, _ bus: inout ClusterBus,
        _ effects: inout Effects
    ) {
        guard sender != ClusterNode.myself else { return }
        let shardMaster = isMaster ? ClusterNode.myself : master
        var claimedPartCount = 0
        var partsTakenFromOwnShard = 0
        for part in owners.indices {
            guard bus.slots.contains(claimed, part) else {
                if owners[part] == sender, rules.notesUnclaimedSlots { notClaimed[part] = true }
                continue
            }
            claimedPartCount += 1
            if owners[part] == sender {
                notClaimed[part] = false
                continue
            }
            guard isUnclaimed(part) || table.peers[Int(owners[part])].configEpoch < epoch else { continue }
            if owners[part] == shardMaster, shardMaster != noPeer { partsTakenFromOwnShard += 1 }
            setOwner(of: part, to: sender, &bus)
            notClaimed[part] = false
            schedule([.save, .updateState, .fsync])
            wakeCron()
            effects.append(.observed(Observation(.slotsMoved, table.peers[Int(sender)].id)))
        }
        if claimedPartCount == 0, formerMaster != noPeer, formerMaster == shardMaster {
            followSuccessorWithoutSlots(sender, epoch: epoch, &effects)
        }
        reconfigureIfSlotless(sender, shardMaster, claimedPartCount, partsTakenFromOwnShard, &effects)
    }

    /// A shard without slots has a new master, which no slot change reveals (Valkey 8, #445).
    private mutating func followSuccessorWithoutSlots(
        _ successor: PeerIndex, epoch: UInt64, _ effects: inout Effects
    ) {
        let ownEpoch = table.peers[isMaster ? 0 : Int(master)].configEpoch
        guard rules.electsWithoutSlots, !table.peers[0].ownsSlots, master != successor, ownEpoch < epoch else { return }
        becomeReplica(of: successor, &effects)
        schedule([.save, .updateState, .fsync])
        if rules.announcesRoleAndEpoch { schedule(.broadcast) }
    }

    /// A master left without slots, or the replica of one, follows their new owner.
    private mutating func reconfigureIfSlotless(
        _ sender: PeerIndex, _ shardMaster: PeerIndex, _ claimedPartCount: Int, _ partsTakenFromOwnShard: Int,
        _ effects: inout Effects
    ) {
        // If all the sender's slots came from this shard, it was a failover, which is followed even without migration.
        if partsTakenFromOwnShard > 0, !table.peers[Int(shardMaster)].ownsSlots,
            conf.allowReplicaMigration || claimedPartCount == partsTakenFromOwnShard
        {
            becomeReplica(of: sender, &effects)
            schedule([.save, .updateState, .fsync])
            if rules.announcesRoleAndEpoch { schedule(.broadcast) }
            return
        }
        if rules.followsGrandMaster == .withSlots { followGrandMaster(&effects) }
    }

    /// If this node's master has itself become a replica, follows that master's master, to avoid a chain of replicas.
    mutating func followGrandMaster(_ effects: inout Effects) {
        guard master != noPeer else { return }
        let grandMaster = table.peers[Int(master)].master
        guard grandMaster != noPeer, grandMaster != ClusterNode.myself else { return }
        becomeReplica(of: grandMaster, &effects)
        schedule([.save, .updateState, .fsync])
        if rules.announcesMoves { schedule(.broadcast) }
    }

    /// Makes this node a replica of the peer at `index`, and starts replication (clusterSetMaster).
    mutating func becomeReplica(of index: PeerIndex, _ effects: inout Effects) {
        let wasMaster = isMaster
        if wasMaster {
            table.peers[0].flags.subtract([.master, .migrateTo])
            table.peers[0].flags.insert(.replica)
        }
        setMaster(of: ClusterNode.myself, to: index)
        if rules.forgetsMastersFailure { table.peers[0].flags.remove(.masterFailed) }
        let newMaster = table.peers[Int(index)]
        effects.append(.observed(Observation(wasMaster ? .demoted : .reconfigured, newMaster.id)))
        follow(newMaster.id, newMaster.address, &effects)
        resetManualFailover(&effects)
        if rules.newMasterEndsElection { election.time = 0 }
        wakeCron()
    }

    /// UPDATE: ignored unless strictly newer.
    mutating func processUpdate(_ message: ClusterMessage, _ bus: inout ClusterBus, _ effects: inout Effects) {
        let index = table.index(of: message.about)
        guard index != noPeer, table.peers[Int(index)].configEpoch < message.aboutEpoch else { return }
        if table.peers[Int(index)].isReplica { setAsMaster(index, &effects) }
        table.peers[Int(index)].configEpoch = message.aboutEpoch
        schedule([.save, .fsync])
        updateSlots(
            of: index, epoch: message.aboutEpoch, claimed: message.aboutSlots, formerMaster: noPeer, &bus, &effects)
    }

    /// clusterHandleConfigEpochCollision: of two masters with one epoch, the smaller id takes a new epoch.
    private mutating func resolveCollision(with sender: PeerIndex, _ bus: inout ClusterBus, _ effects: inout Effects) {
        let other = table.peers[Int(sender)]
        guard other.configEpoch == table.peers[0].configEpoch, bus.names[Int(other.id)] > bus.names[Int(id)] else {
            return
        }
        currentEpoch += 1
        table.peers[0].configEpoch = currentEpoch
        if rules.savesBeforeSleep { schedule([.save, .fsync]) } else { save(fsync: true, &effects) }
        if rules.announcesRoleAndEpoch { schedule(.broadcast) }
        effects.append(.observed(Observation(.epochBumped, other.id, value: Int64(currentEpoch))))
    }
}
