import RedisCluster

/// Moving slots, one verified batch at a time. A step returns the next decision, or nil once it is complete.
///
/// A batch moves either key by key, with redis-cli, or by the servers' atomic slot migration. `move` starts it and
/// saves it in `progress.move`, and `verifyMove` checks the result. An "open" slot is still MIGRATING or IMPORTING.
extension RolloutController {
    /// redis-cli may outlive the run that started it. A move counts as ended after this long without a change, s.
    private static let idleSeconds: Double = 5
    /// After this many failed atomic migrations in a row, slots move key by key. A single failure may be transient, but
    /// repeated ones suggest an ACL or a module as the cause.
    private static let maxAtomicFailures: Int = 2

    /// Slots move only in a healthy cluster whose servers agree on their owners.
    func awaitAgreement() -> RolloutDecision? {
        if let decision = awaitHealth() { return decision }
        guard cluster.isWritable else { return .wait("some slots take no writes") }
        let slotCountsByMaster = Dictionary(cluster.shards.map { ($0.status.id, $0.slotCount) }) { _, last in last }
        let laggingServer = members.first { $0.status?.contents.slotCounts != slotCountsByMaster }
        return laggingServer.map { .wait("\($0.name) has not learnt the owners of all slots") }
    }

    /// Moves slots from the largest shard to the smallest, until the smallest has an even share.
    mutating func balanceSlots() -> RolloutDecision? {
        if let decision = awaitAgreement() { return decision }
        let shards = cluster.shards.sorted { $0.slotCount < $1.slotCount }
        let slotsPerShard = SlotLayout.slotCount / shards.count
        guard let target = shards.first, let source = shards.last, target.slotCount < slotsPerShard else { return nil }
        return move(min(source.slotCount - slotsPerShard, slotsPerShard - target.slotCount), from: source, to: target)
    }

    /// Moves all slots away from the surplus shards, until `count` shards are left.
    mutating func drainShards(keeping count: Int, leaving: [String]) -> RolloutDecision? {
        if let decision = attachDrainedServers() ?? awaitAgreement() { return decision }
        let shards = cluster.shards.sorted { $0.slotCount < $1.slotCount }
        let stayingCount = shards.count { !progress.draining.contains($0.master) }
        // Choose the shards to drain, unless an earlier choice still leaves exactly `count` shards.
        if shards.count <= count || stayingCount != count {
            progress.draining = cluster.surplusShards(keeping: count, leaving: leaving).flatMap(\.servers)
        }
        guard let source = shards.first(where: { progress.draining.contains($0.master) }),
            let target = shards.first(where: { !progress.draining.contains($0.master) })
        else { return nil }
        // A replica may have been away when its shard was chosen.
        progress.draining = Set(progress.draining + source.servers).sorted()
        guard source.slotCount == 1 else {
            let mostSlotsPerShard = (SlotLayout.slotCount + count - 1) / count
            let freeSlots = mostSlotsPerShard - target.slotCount
            // The last slot gets its own batch, so that the servers are barred from elections only at the end.
            return move(min(source.slotCount - 1, freeSlots), from: source, to: target)
        }
        // When the last slot moves, the source's servers become replicas of its new owner. They must not win an
        // election before they have that owner's keys.
        for server in source.servers {
            if let decision = barFromElections(server) { return decision }
        }
        return move(1, from: source, to: target)
    }

    /// Makes replicas of the servers of a drained shard, because some versions and settings leave an empty master as it
    /// is. Its replicas go first, so that no replica follows another replica.
    private mutating func attachDrainedServers() -> RolloutDecision? {
        guard cluster.isWritable,
            let stayingShard = cluster.shards.first(where: { !progress.draining.contains($0.master) })
        else { return nil }
        let roles = cluster.roles
        let shardlessServers = members.filter {
            progress.draining.contains($0.name) && $0.status != nil && roles[$0.name] == nil
        }
        guard let server = shardlessServers.first(where: { $0.status?.master != nil }) ?? shardlessServers.first else {
            return nil
        }
        return attach(server.name, toShardOf: stayingShard.master)
    }

    /// Starts the next batch, which has at most `maxSlots` slots.
    mutating func move(_ maxSlots: Int, from source: ObservedShard, to target: ObservedShard) -> RolloutDecision {
        let methods = Set(members.compactMap { $0.status?.contents.method })
        let mayBeAtomic = methods.count == 1 && failedAtomicMoves < Self.maxAtomicFailures
        let method = mayBeAtomic ? source.status.contents.method : .keyByKey
        // Slots differ in size, so a batch of average ones takes at most half of the target's free memory.
        var count = min(maxSlots, method.batchSize(bytesPerSlot: source.bytesPerSlot))
        if let capacity = target.capacity {
            let freeBytes = capacity - target.status.usedMemory
            let fittingSlots = Int(freeBytes / 2 / max(1, source.bytesPerSlot))
            count = min(count, max(1, fittingSlots))
        }
        if let shortage = target.shortage(for: source.bytesPerSlot * Int64(count)) { return .stop(shortage) }
        let slots = source.lowestSlots(count)
        let serversToCompare = target.slotCount == 0 ? target.servers : [target.master]
        if let decision = requireEqual(serversToCompare, to: source.master) { return decision }
        if method == .keyByKey, let decision = requireSmallKeys(in: slots, from: source.master, to: target.master) {
            return decision
        }
        // Roles name a shard by its first slot, so they are adopted again afterwards.
        progress.roles = [:]
        lastActivity = nil
        progress.move = SlotMove(source: .init(source), target: .init(target), count: count, method: method)
        return .perform(.moveSlots(slots, from: source.master, to: target.master, method))
    }

    mutating func finish(_ slot: Int, from source: String, to target: String) -> RolloutDecision {
        let hasKeysToMove = source != target && status(of: source)?.owns(slot) == true
        if hasKeysToMove, let decision = requireSmallKeys(in: [slot...slot], from: source, to: target) {
            return decision
        }
        return .perform(.finishSlot(slot, from: source, to: target))
    }

    /// Waits for the current batch to end, closes a slot that it left open, and compares the key counts. It runs before
    /// every step. redis-cli may exit with 0 after a failure, so only the servers show how a move has ended.
    mutating func verifyMove(before step: RolloutStep) -> RolloutDecision? {
        // Let `scale` and `applyChange` run first: they restore the target's pods if a deployment has removed them.
        if case .scale = step { return nil }
        guard let move = progress.move, step != .applyChange else { return nil }
        func shard(_ side: SlotMove.Side) -> ObservedShard? {
            side.servers.compactMap(cluster.shard(ofMaster:)).max { $0.slotCount < $1.slotCount }
        }
        guard let target = shard(move.target) else { return .wait("the shard of \(move.target.master) has no master") }
        let source = shard(move.source)
        let contents = [source, target].compactMap { $0?.status.contents }
        let openSlot = contents.flatMap(\.openSlots).min()
        let waitForMove = RolloutDecision.wait("slots may still be moving to \(target.master)")
        if contents.contains(where: \.hasAtomicMigration) { return waitForMove }
        let expectedSlotCount: Int = move.target.slots + move.count
        if openSlot != nil || target.slotCount < expectedSlotCount {
            // The batch is incomplete. This sum changes for as long as slots or keys are still moving.
            let activity = contents.reduce(Int64(target.slotCount)) { $0 + $1.migrateCalls }
            if lastActivity?.count != activity { lastActivity = (activity, now) }
            guard hasPassed(Self.idleSeconds, since: lastActivity?.time) else { return waitForMove }
        }
        if let openSlot {
            // Clients may miss the keys of an open slot, so this does not wait for the other servers.
            guard target.status.owns(openSlot) || source?.status.owns(openSlot) == true else {
                return .wait("the owner of the open slot \(openSlot) does not answer")
            }
            return finish(openSlot, from: (source ?? target).master, to: target.master)
        }
        guard cluster.isWritable else { return .wait("some slots take no writes") }
        progress.move = nil
        if let loss = move.loss(source: source.map(SlotMove.Side.init), target: .init(target)) {
            noteLoss(loss)
            return .stop(loss)
        }
        return countAtomicFailure(of: move, source: source, target: target)
    }

    /// Tells the user once so many atomic migrations have failed that the slots move key by key.
    private mutating func countAtomicFailure(of move: SlotMove, source: ObservedShard?, target: ObservedShard)
        -> RolloutDecision?
    {
        guard let method = move.method, method != .keyByKey else { return nil }
        let hasMovedSlots = target.slotCount > move.target.slots
        failedAtomicMoves = hasMovedSlots ? 0 : failedAtomicMoves + 1
        guard failedAtomicMoves == Self.maxAtomicFailures else { return nil }
        let causes = [source, target].compactMap(\.self).compactMap { shard in
            shard.status.contents.migrationError.map { "; \(shard.master) says: \($0)" }
        }
        return .perform(.tell("atomic slot migration fails, so the slots move key by key" + causes.joined()))
    }
}

extension RolloutPlan {
    /// The slots that each master is expected to give away key by key, so that they can be checked before any step.
    package func slotsToMoveKeyByKey(in cluster: ObservedCluster) -> [String: [ClosedRange<Int>]] {
        var slots: [String: [ClosedRange<Int>]] = [:]
        for step in steps {
            switch step {
            case .addShard(_, let total) where changesVersion != true:
                for shard in cluster.shards {
                    slots[shard.master] = shard.lowestSlots(shard.slotCount - SlotLayout.slotCount / max(1, total))
                }
            case .drainShards(let count, let leaving):
                for shard in cluster.surplusShards(keeping: count, leaving: leaving) {
                    slots[shard.master] = shard.status.slots
                }
            default: break
            }
        }
        return slots.filter { cluster[$0.key]?.status?.contents.method == .keyByKey }
    }
}
