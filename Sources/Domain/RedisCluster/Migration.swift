/// Replica migration (clusterCron's bookkeeping and clusterHandleSlaveMigration): a spare replica moves to a master
/// that has lost all of its own.
extension ClusterNode {
    /// CLUSTER_SLAVE_MIGRATION_DELAY: how long a master must have been seen orphaned.
    package static let migrationDelay: Milliseconds = 5000

    /// clusterCountNonFailingSlaves.
    private func workingReplicas(of index: PeerIndex) -> Int {
        var count = 0
        for other in table.peers.indices where table.peers[other].inUse && table.peers[other].master == index {
            if !table.peers[other].flags.has(.fail) { count += 1 }
        }
        return count
    }

    private func isOrphan(_ index: Int) -> Bool {
        let peer = table.peers[index]
        return peer.inUse && peer.isMaster && peer.ownsSlots
            && !peer.flags.has([.fail, .myself, .noAddress, .handshake])
            && peer.flags.has(.migrateTo) && workingReplicas(of: PeerIndex(index)) == 0
    }

    /// Whether ticks must check for migration: clusterCron's condition for calling the handler.
    private var migrationIsPossible: Bool {
        guard isReplica, conf.allowReplicaMigration, master != noPeer else { return false }
        guard table.peers.indices.contains(where: { isOrphan($0) }) else { return false }
        let ownMaster = table.peers[Int(master)]
        guard ownMaster.isMaster, !ownMaster.flags.has([.fail, .noAddress, .handshake]) else { return false }
        let ownShardReplicas = workingReplicas(of: master)
        return ownShardReplicas >= 2 && ownShardReplicas == maxReplicas
    }

    private var maxReplicas: Int {
        var mostReplicas = 0
        for index in table.peers.indices {
            let peer = table.peers[index]
            guard peer.inUse, peer.isMaster, !peer.flags.has([.fail, .myself, .noAddress, .handshake]) else { continue }
            mostReplicas = max(mostReplicas, workingReplicas(of: PeerIndex(index)))
        }
        return mostReplicas
    }

    /// Every replica picks the same `candidate`: the one with the smallest node ID among the shards with the most
    /// working replicas. If that is this node, it moves to the first orphaned master, the `target`, after the delay.
    mutating func considerMigration(_ now: Milliseconds, _ bus: inout ClusterBus, _ effects: inout Effects) {
        if migrationIsStale {
            migrationIsStale = false
            mayNeedMigration = migrationIsPossible
        }
        guard mayNeedMigration, stateIsOk, exceedsMigrationBarrier else { return }
        let mostReplicas = maxReplicas
        var target = noPeer
        var candidate = ClusterNode.myself
        for position in table.order.indices {
            let index = table.order[position]
            let peer = table.peers[Int(index)]
            let working = peer.isMaster ? workingReplicas(of: index) : 0
            if peer.isMaster, !peer.flags.has(.fail), peer.flags.has(.migrateTo), working == 0 {
                if target == noPeer, peer.ownsSlots { target = index }
                if table.rareTimestamps(index).orphaned == 0 { table.note(now, as: \.orphaned, of: index) }
            } else {
                table.note(0, as: \.orphaned, of: index)
            }
            guard working == mostReplicas else { continue }
            for other in table.peers.indices where table.peers[other].inUse && table.peers[other].master == index {
                if name(other, bus) < name(Int(candidate), bus) { candidate = PeerIndex(other) }
            }
        }
        guard target != noPeer, candidate == ClusterNode.myself,
            now - table.rareTimestamps(target).orphaned > ClusterNode.migrationDelay
        else { return }
        effects.append(.observed(Observation(.migrated, table.peers[Int(target)].id)))
        // Redis 7.0.15 does not save here, so the new master is only persisted by the next unrelated save.
        becomeReplica(of: target, &effects)
        if rules.announcesMoves { schedule([.save, .fsync, .broadcast]) }
        if rules.forgetsOffsetOfOldShard { effects.append(.forgetOffset) }
    }

    /// This node's master has more replicas that are neither FAIL nor PFAIL than the migration barrier.
    private var exceedsMigrationBarrier: Bool {
        var healthy = 0
        for index in table.peers.indices where table.peers[index].inUse && table.peers[index].master == master {
            if !table.peers[index].flags.has(.failing) { healthy += 1 }
        }
        return healthy > conf.migrationBarrier
    }

    private func name(_ index: Int, _ bus: borrowing ClusterBus) -> NodeName { bus.names[Int(table.peers[index].id)] }
}
