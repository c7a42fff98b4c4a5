import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// The end of `redis-cli --cluster reshard` (clusterManagerCommandReshard of 7.0): slots whose keys have moved become
/// another master's. The model moves them all at once; redis-cli moves them one by one.
extension ClusterSimulation {
    func moveSlots(_ step: Int) {
        guard case .moveSlots(_, _, let wanted, _) = scenario?.timeline[step].action else { return }
        moveSlots(wanted, from: faults.targets[step], to: faults.partners[step].first)
    }

    /// - Parameter wanted: nil moves all slots.
    func moveSlots(_ wanted: Int?, from masters: [Int], to target: Int?) {
        let sources = masters.filter { $0 != target && ownsSlotsNow($0) }
        guard let target, processes[target].state == .running, nodes[target].isMaster,
            !sources.isEmpty
        else { return note(-1, "no slots move: the source and target masters must be running") }
        let key = shardKey(of: target)
        let id = processes[target].nodeID
        var orders: [AdminCommands.AdminCommand] = []
        let sizes = sources.map { bus.slots.slotCount(of: nodes[$0].table.peers[0].slots) }
        let total = sizes.reduce(0, +)
        if let wanted, wanted > total { note(-1, "only \(total) slots move: their masters have no more") }
        for (index, amount) in ReshardTable.amounts(wanted, of: sizes) where amount > 0 {
            let source = sources[index]
            if amount == sizes[index], holdsShard(source) { retireShard(of: source) }
            let others = (0..<count).filter { $0 != target && $0 != source && ownsSlotsNow($0) }
            // If the last slot moved with all the others, a server that must not migrate would follow their new owner
            // (clusterUpdateSlotsConfigWith).
            let leavesNone = amount > 1 && amount == sizes[index] && !nodes[source].conf.allowReplicaMigration
            var taken = SlotSets.empty
            for amount in leavesNone ? [amount - 1, 1] : [amount] {
                let slots = take(amount, from: source, key, after: taken)
                taken = slots
                // The recipient is updated first, so that the slots always have an owner.
                orders += ([target, source] + others).flatMap { command(.assignSlots(slots, to: id), to: $0) }
            }
        }
        send(orders)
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
        processes[p].state == .running && nodes[p].isMaster && nodes[p].table.peers[0].ownsSlots
    }

    /// If the command is replicated, replicas apply it before their master.
    private func command(_ input: Input, to master: Int) -> [AdminCommands.AdminCommand] {
        (nodes[master].rules.replicatesSlotMoves ? replicas(of: master) : []).map { .command(input, to: $0) }
            + [.command(input, to: master)]
    }

    /// Takes a master's first remaining slots, splitting a part if necessary.
    private func take(_ amount: Int, from source: Int, _ key: UInt64, after earlier: SlotSetID) -> SlotSetID {
        var left = amount
        var set = SlotSets.empty
        for part in bus.slots.layout.order where left > 0 && isLeft(part, at: source, earlier) {
            let size = bus.slots.layout.parts[part].count
            let taken = size > left ? cutSlots(part, first: left) : part
            bus.nameShard(ofPart: taken, key)
            set = bus.slots.changing(set, part: taken, to: true)
            left -= min(size, left)
        }
        return set
    }

    private func isLeft(_ part: Int, at source: Int, _ earlier: SlotSetID) -> Bool {
        nodes[source].owners[part] == ClusterNode.myself && !bus.slots.contains(earlier, part)
    }

    /// Splits the first slots off a part and returns the new part.
    private func cutSlots(_ part: Int, first amount: Int) -> Int {
        bus.cutSlots(part, first: amount)
        for p in 0..<count { nodes[p].cutSlots(part) }
        availability.cut(part, at: events.now)
        faults.cut(part, into: bus.slots.layout.parts.count - 1)
        return bus.slots.layout.parts.count - 1
    }

    /// The shard key of its slots, or the one that it drew when it first started.
    private func shardKey(of p: Int) -> UInt64 {
        if let part = nodes[p].owners.firstIndex(where: { $0 == ClusterNode.myself }) {
            return bus.shardKey(ofPart: part)
        }
        var names = stream(.identity, p)
        for _ in 0..<3 { _ = names.next() }
        return names.next()
    }
}
