import SystemModel

/// One shard's fractions of the cluster's slots, data and traffic.
struct ShardFractions: Sendable, Hashable {
    let slots: Double
    let memory: Double
    let snapshot: Double
    let writes: Double
    let reads: Double
    /// The workload's hot key, if it has one, is in the shard that is the busiest already.
    var hasHotKey = false

    func reads(of amounts: Demand) -> Double { amounts.reads.value * withHotKey(reads, amounts) }
    func writes(of amounts: Demand) -> Double { amounts.writes.value * withHotKey(writes, amounts) }

    private func withHotKey(_ fraction: Double, _ amounts: Demand) -> Double {
        (1 - amounts.hotKey) * fraction + (hasHotKey ? amounts.hotKey : 0)
    }
}

extension ShardFractions {
    /// The measured fractions, if the workload lists as many shards as own slots. Otherwise they follow the slots, with
    /// the busiest shard scaled up as the workload says.
    ///
    /// - Parameter slots: each master's fraction of the slots.
    static func all(of demand: Demand, in model: SystemModel, slots: [Double]) -> [ShardFractions] {
        // Each master's index into `demand.shards`; nil for a master without slots.
        let ranks = slots.indices.map(model.initialState.part(ofMaster:))
        let isMeasured = ranks.compactMap(\.self).sorted() == Array(demand.shards.indices)
        func fractions(_ amount: (Demand.Shard) -> Double, orBusiestBy factor: Double) -> [Double] {
            let amounts = demand.shards.map(amount)
            let sum = amounts.reduce(0, +)
            let largest = amounts.max() ?? 0
            guard sum > 0 else { return scalingBusiest(of: slots, by: factor) }
            guard isMeasured else { return scalingBusiest(of: slots, by: largest / sum * Double(amounts.count)) }
            return ranks.map { rank in rank.map { amounts[$0] / sum } ?? 0 }
        }
        let size = demand.hottestShard
        let load = demand.hottestLoad ?? demand.hottestShard
        let memory = fractions(\.memory, orBusiestBy: size)
        let snapshot = fractions(\.snapshot, orBusiestBy: size)
        let writes = fractions(\.writes, orBusiestBy: load)
        let reads = fractions(\.reads, orBusiestBy: load)
        let busiest = demand.hotKey > 0 ? slots.indices.max { reads[$0] < reads[$1] } : nil
        return slots.indices.map {
            ShardFractions(
                slots: slots[$0], memory: memory[$0], snapshot: snapshot[$0], writes: writes[$0], reads: reads[$0],
                hasHotKey: $0 == busiest)
        }
    }

    private static func scalingBusiest(of fractions: [Double], by factor: Double) -> [Double] {
        // A shard that owns all slots can't take keys from others.
        guard let busiest = fractions.indices.max(by: { fractions[$0] < fractions[$1] }), fractions[busiest] < 1 else {
            return fractions
        }
        let largest = min(1, fractions[busiest] * factor)
        let scale = (1 - largest) / (1 - fractions[busiest])
        return fractions.indices.map { $0 == busiest ? largest : fractions[$0] * scale }
    }

    /// A shard with the largest of each fraction.
    init(largestOf shards: [ShardFractions]) {
        func largest(_ amount: (ShardFractions) -> Double) -> Double { shards.map(amount).max() ?? 1 }
        self.init(
            slots: largest(\.slots), memory: largest(\.memory), snapshot: largest(\.snapshot),
            writes: largest(\.writes), reads: largest(\.reads), hasHotKey: shards.contains(where: \.hasHotKey))
    }

    /// A full resync of this shard is at least as hard as one of the other.
    func dominates(_ other: ShardFractions) -> Bool {
        memory >= other.memory && snapshot >= other.snapshot && writes >= other.writes
            && (hasHotKey || !other.hasHotKey)
    }
}
