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

    /// Writes each peer's number of replicas that are not FAIL to `working`, at the peer's index.
    private func countWorkingReplicas(into working: UnsafeMutableBufferPointer<Int16>) {
        let peers = table.peers.start
        working.initialize(repeating: 0)
        for index in table.peers.indices where peers[index].inUse && peers[index].master != noPeer {
            if !peers[index].flags.has(.fail) { working[Int(peers[index].master)] += 1 }
        }
    }

    /// Whether some master has lost all its replicas, and the most working replicas that any master has.
    private var replicaCensus: (hasOrphan: Bool, mostReplicas: Int) {
        let peers = table.peers.start
        let count = table.peers.count
        return withUnsafeTemporaryAllocation(of: Int16.self, capacity: count) { working in
            countWorkingReplicas(into: working)
            var census = (hasOrphan: false, mostReplicas: 0)
            for index in 0..<count where peers[index].inUse && peers[index].isMaster {
                let flags = peers[index].flags
                if flags.has([.fail, .myself, .noAddress, .handshake]) { continue }
                if working[index] == 0, peers[index].ownsSlots, flags.has(.migrateTo) { census.hasOrphan = true }
                census.mostReplicas = max(census.mostReplicas, Int(working[index]))
            }
            return census
        }
    }

    /// Whether ticks must check for migration: clusterCron's condition for calling the handler.
    private var migrationIsPossible: Bool {
        guard isReplica, conf.allowReplicaMigration, master != noPeer else { return false }
        let ownMaster = table.peers[Int(master)]
        guard ownMaster.isMaster, !ownMaster.flags.has([.fail, .noAddress, .handshake]) else { return false }
        let ownShardReplicas = workingReplicas(of: master)
        guard ownShardReplicas >= 2 else { return false }
        let census = replicaCensus
        return census.hasOrphan && ownShardReplicas == census.mostReplicas
    }

    /// Every replica picks the same candidate: the one with the smallest node ID among the shards with the most working
    /// replicas.
    private func isMigrationCandidate(_ bus: borrowing ClusterBus) -> Bool {
        let mostReplicas = replicaCensus.mostReplicas
        let ownName = name(Int(ClusterNode.myself), bus)
        for other in table.peers.indices where table.peers[other].inUse && table.peers[other].master != noPeer {
            let master = table.peers[other].master
            guard name(other, bus) < ownName, table.peers[Int(master)].inUse, table.peers[Int(master)].isMaster
            else { continue }
            if workingReplicas(of: master) == mostReplicas { return false }
        }
        return true
    }

    /// Records since when each master has had no working replica. Returns the first such master that owns slots, or
    /// `noPeer`.
    private mutating func noteOrphans(_ now: Milliseconds) -> PeerIndex {
        withUnsafeTemporaryAllocation(of: Int16.self, capacity: table.peers.count) { working in
            countWorkingReplicas(into: working)
            var first = noPeer
            for position in table.order.indices {
                let index = table.order[position]
                let peer = table.peers[Int(index)]
                if peer.isMaster, !peer.flags.has(.fail), peer.flags.has(.migrateTo), working[Int(index)] == 0 {
                    if first == noPeer, peer.ownsSlots { first = index }
                    if table.rareTimestamps(index).orphaned == 0 { table.note(now, as: \.orphaned, of: index) }
                } else {
                    table.note(0, as: \.orphaned, of: index)
                }
            }
            return first
        }
    }

    /// If this node is the candidate, it moves to the first orphaned master, the `target`, after the delay.
    mutating func considerMigration(_ now: Milliseconds, _ bus: inout ClusterBus, _ effects: inout Effects) {
        if migrationIsStale {
            migrationIsStale = false
            mayNeedMigration = migrationIsPossible
        }
        guard mayNeedMigration, stateIsOk, exceedsMigrationBarrier else { return }
        let target = noteOrphans(now)
        guard target != noPeer, now - table.rareTimestamps(target).orphaned > ClusterNode.migrationDelay,
            isMigrationCandidate(bus)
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
