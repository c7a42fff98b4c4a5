import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// The end of `redis-cli --cluster reshard` (clusterManagerCommandReshard of 7.0): slots whose keys have moved become
/// another master's. The model moves them in batches; redis-cli moves them one by one.
///
/// Ownership is tracked by part: a range of slots with one owner. Moving some slots of a part splits it.
extension ClusterSimulation {
    /// - Parameter wanted: nil moves all slots.
    /// - Returns: the slots that the last source gives.
    @discardableResult
    func moveSlots(_ wanted: Int?, from masters: [Int], to target: Int?) -> SlotSetID {
        let sources = masters.filter { $0 != target && ownsSlotsNow($0) }
        guard let target, processes[target].state == .running, nodes[target].isMaster,
            !sources.isEmpty
        else {
            note(noProcess, "no slots move: the source and target masters must be running")
            return SlotSets.empty
        }
        var previousBatch = SlotSets.empty
        refillShard(of: target)
        let targetShardKey = shardKey(of: target)
        let id = processes[target].nodeID
        var commands: [AdminCommands.AdminCommand] = []
        let slotCounts = sources.map { bus.slots.slotCount(of: ownEntry(of: $0).slots) }
        let total = slotCounts.reduce(0, +)
        if let wanted, wanted > total { note(noProcess, "only \(total) slots move: their masters have no more") }
        for (index, amount) in ReshardTable.amounts(wanted, of: slotCounts) where amount > 0 {
            let source = sources[index]
            if amount == slotCounts[index], holdsShard(source) { retireShard(of: source) }
            let others = (0..<count).filter { $0 != target && $0 != source && ownsSlotsNow($0) }
            // A master that loses all its slots in one update becomes a replica of their new owner
            // (clusterUpdateSlotsConfigWith). With cluster-allow-replica-migration no, a real one stays a master.
            // Moving the last slot on its own gives the same result here.
            let movesLastSlotAlone =
                amount > 1 && amount == slotCounts[index] && !nodes[source].conf.allowReplicaMigration
            previousBatch = SlotSets.empty
            let batchSizes = movesLastSlotAlone ? [amount - 1, 1] : [amount]
            for batchSize in batchSizes {
                let slots = take(batchSize, from: source, targetShardKey, after: previousBatch)
                previousBatch = slots
                // The recipient is updated first, so that the slots always have an owner.
                commands += ([target, source] + others).flatMap { command(.assignSlots(slots, to: id), to: $0) }
            }
        }
        send(commands)
        return previousBatch
    }

    /// Makes the source's lowest slot that is not in `earlier` a part of its own.
    func lowestSlot(of source: Int, after earlier: SlotSetID) -> Int? {
        guard let part = bus.slots.layout.order.first(where: { isStillOwned($0, at: source, earlier) }) else {
            return nil
        }
        return bus.slots.layout.parts[part].count > 1 ? cutSlots(part, first: 1) : part
    }

    /// clusterManagerCheckCluster: each slot has an owner, and all owners answer.
    func isCovered(for observer: Int) -> Bool {
        let node = nodes + observer
        return node.pointee.owners.indices.allSatisfy { part in
            let owner = node.pointee.owners[part]
            guard owner != noPeer else { return false }
            let process = recorder.process(of: node.pointee.table.peers[Int(owner)].id, count: count)
            return process >= 0 && processes[process].state == .running
        }
    }

    func ownsSlotsNow(_ p: Int) -> Bool {
        processes[p].state == .running && isMasterWithSlots(p)
    }

    /// If the command is replicated, replicas apply it before their master.
    private func command(_ input: Input, to master: Int) -> [AdminCommands.AdminCommand] {
        var recipients = nodes[master].rules.replicatesSlotMoves ? replicas(of: master) : []
        recipients.append(master)
        return recipients.map { .command(input, to: $0) }
    }

    /// Selects the source's lowest `amount` slots that are not in `earlier`, splitting a part if necessary. It labels
    /// them with the target's shard, but does not change their owner yet.
    private func take(_ amount: Int, from source: Int, _ targetShardKey: UInt64, after earlier: SlotSetID) -> SlotSetID
    {
        var remaining = amount
        var set = SlotSets.empty
        for part in bus.slots.layout.order where remaining > 0 && isStillOwned(part, at: source, earlier) {
            let size = bus.slots.layout.parts[part].count
            let taken = size > remaining ? cutSlots(part, first: remaining) : part
            bus.nameShard(ofPart: taken, targetShardKey)
            set = bus.slots.changing(set, part: taken, to: true)
            remaining -= min(size, remaining)
        }
        return set
    }

    private func isStillOwned(_ part: Int, at source: Int, _ earlier: SlotSetID) -> Bool {
        nodes[source].owners[part] == ClusterNode.myself && !bus.slots.contains(earlier, part)
    }

    /// Splits the first slots off a part and returns the new part.
    private func cutSlots(_ part: Int, first amount: Int) -> Int {
        bus.cutSlots(part, first: amount)
        for p in 0..<count { nodes[p].cutSlots(part) }
        availability.cut(part, at: events.now)
        let newPart = bus.slots.layout.parts.count - 1
        faults.cut(part, into: newPart)
        return newPart
    }

    /// The model's shard ID of a master: that of its slots, or else the one from its first start.
    private func shardKey(of p: Int) -> UInt64 {
        if let part = nodes[p].owners.firstIndex(where: { $0 == ClusterNode.myself }) {
            return bus.shardKey(ofPart: part)
        }
        return initialShardKey(of: p)
    }
}
