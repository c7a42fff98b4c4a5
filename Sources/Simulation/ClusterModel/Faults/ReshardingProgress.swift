import DiscreteEvent
import RedisCluster
import SystemModel

/// A resharding that takes time. redis-cli empties one source after the other, at an even pace.
struct ReshardingProgress {
    let target: Int
    /// The sources that are left, in order, with the slots that each has yet to give.
    var turns: [(source: Int, slots: Int)]
    let total: Int
    let period: Range<Int64>
    /// An atomic migration has no open slot, and is rolled back if it is interrupted.
    let isAtomic: Bool
    /// The lives of the target and the present source, to which redis-cli is connected.
    var generations: [UInt32] = []
    var openPart: Int?

    /// The slots that should have moved by this time, and have not.
    func slotsDue(at time: Int64) -> Int {
        let fraction: Double = min(1, Double(time - period.lowerBound) / Double(period.count))
        let moved: Int = total - turns.reduce(0) { $0 + $1.slots }
        return Int((fraction * Double(total)).rounded()) - moved
    }
}

/// Slots change their owner in batches: when a source is done, and just before each step of the scenario, so that a
/// fault finds the slots that have moved by then with their new owner.
extension ClusterSimulation {
    /// The time in which a batch reaches the replicas.
    private static let batchLead: Int64 = .milliseconds(100)

    func beginResharding(_ wanted: Int?, from masters: [Int], to target: Int, over duration: Int64, isAtomic: Bool) {
        let sources: [Int] = masters.filter { $0 != target && ownsSlotsNow($0) }
        let sizes: [Int] = sources.map { bus.slots.slotCount(of: ownEntry(of: $0).slots) }
        let turns: [(source: Int, slots: Int)] = ReshardTable.amounts(wanted, of: sizes).filter { $0.amount > 0 }.map {
            (sources[$0.source], $0.amount)
        }
        guard duration > 0, !turns.isEmpty, processes[target].state == .running, nodes[target].isMaster else {
            moveSlots(wanted, from: masters, to: target)
            return
        }
        let total: Int = turns.reduce(0) { $0 + $1.slots }
        if let wanted, wanted > sizes.reduce(0, +) {
            note(noProcess, "only \(total) slots move: their masters have no more")
        }
        let index: Int = faults.reshardings.count
        let period: Range<Int64> = events.now..<events.now + duration
        faults.reshardings.append(
            ReshardingProgress(target: target, turns: turns, total: total, period: period, isAtomic: isAtomic))
        openNextSlot(of: index, after: SlotSets.empty)

        var waits: Set<Int64> = []
        var moved: Int = 0
        for turn in turns {
            moved += turn.slots
            waits.insert(moved == total ? duration : Int64(Double(duration) * Double(moved) / Double(total)))
        }
        let steps: [Int64] = (scenario?.timeline ?? []).map { faultTime + $0.at - Self.batchLead - events.now }
        if !isAtomic { waits.formUnion(steps.filter { $0 > 0 && $0 < duration }) }
        for wait in waits.sorted() { send([.continueResharding(index)], after: wait) }
    }

    /// Moves the slots that are due. redis-cli waits for a frozen master, and exits if one has stopped or been demoted.
    func continueResharding(_ index: Int) {
        var taken: SlotSetID = SlotSets.empty
        while let turn = faults.reshardings[index].turns.first {
            let progress: ReshardingProgress = faults.reshardings[index]
            let masters: [Int] = [progress.target, turn.source]
            let isBroken: Bool = faults.openSlots.contains { $0.part == progress.openPart && $0.replaced != nil }
            guard !isBroken, masters.map({ processes[$0].generation }) == progress.generations,
                masters.allSatisfy({ processes[$0].isAlive && nodes[$0].isMaster })
            else {
                faults.reshardings[index].turns = []
                return note(noProcess, "the resharding has stopped: one of its masters went down or was replaced")
            }
            guard masters.allSatisfy({ processes[$0].state == .running }) else {
                return send([.continueResharding(index)], after: .seconds(1))
            }
            let amount: Int = min(turn.slots, progress.slotsDue(at: events.now))
            guard amount > 0 else { return }
            faults.openSlots.removeAll { $0.part == progress.openPart }
            taken = moveSlots(amount, from: [turn.source], to: progress.target)
            faults.reshardings[index].turns[0].slots -= amount
            faults.reshardings[index].turns.removeAll { $0.slots == 0 }
            openNextSlot(of: index, after: taken)
        }
    }

    /// - Parameter taken: the slots of the last batch, whose commands are still on their way.
    private func openNextSlot(of index: Int, after taken: SlotSetID) {
        let progress: ReshardingProgress = faults.reshardings[index]
        faults.reshardings[index].openPart = nil
        guard let source = progress.turns.first?.source else { return }
        let masters: [Int] = [progress.target, source]
        faults.reshardings[index].generations = masters.map { processes[$0].generation }
        guard !progress.isAtomic, !masters.allSatisfy({ nodes[$0].rules.replicatesSlotMoves }), ownsSlotsNow(source),
            let part = lowestSlot(of: source, after: taken)
        else { return }
        faults.reshardings[index].openPart = part
        faults.openSlots.append(OpenSlot(part: part, source: source, target: progress.target))
        updateOpenSlots()
    }
}
