import Kubernetes
import RedisCluster

/// The data and the commands of each shard, at normal load and at the peak.
///
/// Capacity, the simulated failures, false failovers and the year all take their load from it. A parameter `amounts` is
/// the workload at the moment of interest: at its peak, at normal load, or after some growth.
package struct LoadProfile: Sendable {
    /// One shard's fractions of the cluster's slots, data and traffic.
    package struct Shard: Sendable, Hashable {
        package let slots: Double
        package let memory: Double
        package let snapshot: Double
        fileprivate let writes: Double
        fileprivate let reads: Double
        /// The workload's hot key, if it has one, is in the shard that is the busiest already.
        fileprivate var hasHotKey: Bool

        package func reads(of amounts: Demand) -> Double { amounts.reads.value * withHotKey(reads, amounts) }
        package func writes(of amounts: Demand) -> Double { amounts.writes.value * fractionOfWrites(in: amounts) }
        package func fractionOfWrites(in amounts: Demand) -> Double { withHotKey(writes, amounts) }

        private func withHotKey(_ fraction: Double, _ amounts: Demand) -> Double {
            (1 - amounts.hotKey) * fraction + (hasHotKey ? amounts.hotKey : 0)
        }
    }

    /// The calls of one slow command in the whole cluster.
    package struct LongCommand: Sendable, Equatable {
        package let name: String
        package let perSecond: Double
        /// The time for which a call blocks the master, under its CPU limit.
        package let seconds: Double
    }

    /// By master.
    package let shards: [Shard]
    /// A shard with the most data and the most requests of any shard.
    package let busiest: Shard
    /// False if the workload says how busy the busiest shard is, but not which one it is.
    private let showsBusiest: Bool
    private let demand: Demand
    private let coreLimit: Double?

    /// Takes the measured fractions, if the workload lists as many shards as own slots. Otherwise they follow the
    /// slots, with the busiest shard scaled up as the workload says.
    package init(_ demand: Demand, in model: SystemModel) {
        // Each master's index into `demand.shards`; nil for a master without slots.
        let ranks = (0..<model.shape.masters).map(model.initialState.part(ofMaster:))
        let parts = model.initialState.layout(model.shape).parts
        let slots = ranks.map { rank in Double(rank.map { parts[$0].count } ?? 0) / Double(SlotLayout.slotCount) }
        let isMeasured = ranks.compactMap(\.self).sorted() == Array(demand.shards.indices)
        func fractions(_ amount: (Demand.Shard) -> Double, orBusiestBy factor: Double) -> [Double] {
            let amounts = demand.shards.map(amount)
            let sum = amounts.reduce(0, +)
            let largest = amounts.max() ?? 0
            guard sum > 0 else { return Self.scalingBusiest(of: slots, by: factor) }
            guard isMeasured else { return Self.scalingBusiest(of: slots, by: largest / sum * Double(amounts.count)) }
            return ranks.map { rank in rank.map { amounts[$0] / sum } ?? 0 }
        }
        let size = demand.hottestShard
        let load = demand.hottestLoad ?? demand.hottestShard
        let memory = fractions(\.memory, orBusiestBy: size)
        let snapshot = fractions(\.snapshot, orBusiestBy: size)
        let writes = fractions(\.writes, orBusiestBy: load)
        let reads = fractions(\.reads, orBusiestBy: load)
        let shardOfHotKey = demand.hotKey > 0 ? slots.indices.max { reads[$0] < reads[$1] } : nil
        shards = slots.indices.map {
            Shard(
                slots: slots[$0], memory: memory[$0], snapshot: snapshot[$0], writes: writes[$0], reads: reads[$0],
                hasHotKey: $0 == shardOfHotKey)
        }
        busiest = Shard(
            slots: slots.max() ?? 1, memory: memory.max() ?? 1, snapshot: snapshot.max() ?? 1,
            writes: writes.max() ?? 1, reads: reads.max() ?? 1, hasHotKey: shardOfHotKey != nil)
        showsBusiest = isMeasured || (demand.shards.isEmpty && size == 1 && load == 1)
        self.demand = demand
        coreLimit = model.kubernetes?.coreLimit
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

    /// By master: the load with which its failures are judged.
    ///
    /// If the input does not show which shard is the busiest, or which has the hot key, each of them may be that one.
    /// So may a master without slots, once it gets some. A shard within 1 % of the busiest counts as equal to it.
    package var shardsAtWorst: [Shard] {
        let amounts: [KeyPath<Shard, Double>] = [\.memory, \.snapshot, \.writes, \.reads]
        return shards.map { shard in
            let isSmaller = amounts.contains { shard[keyPath: $0] < 0.99 * busiest[keyPath: $0] }
            var worst = showsBusiest && shard.slots > 0 && isSmaller ? shard : busiest
            worst.hasHotKey = busiest.hasHotKey
            return worst
        }
    }

    /// The commands of all shards that block their master for at least this long, at normal load.
    package func longCommands(atLeast shortest: Double) -> [LongCommand] {
        let normal = demand.atNormalLoad
        return demand.slowCommands.compactMap { command in
            let seconds = command.time / min(1, coreLimit ?? 1)
            let perSecond = command.share * (normal.reads.value + normal.writes.value)
            guard seconds >= shortest, perSecond > 0 else { return nil }
            return LongCommand(name: command.name, perSecond: perSecond, seconds: min(seconds, 86_400))
        }
    }
}

extension SystemModel {
    /// A server that is unresponsive for less than this fraction of the node timeout is never flagged PFAIL, since a
    /// PONG must be missing for the whole timeout (clusterCron).
    package static let shortestSuspiciousPause: Double = 0.8

    /// The commands of the workload that take long enough for their master to be flagged PFAIL.
    package var commandsNearNodeTimeout: [LoadProfile.LongCommand] {
        guard let demand = workload?.demand, !demand.slowCommands.isEmpty else { return [] }
        return LoadProfile(demand, in: self)
            .longCommands(atLeast: Self.shortestSuspiciousPause * Double(conf.nodeTimeout) / 1000)
    }
}

extension KubernetesDeployment {
    /// The smallest CPU limit of the servers' containers; nil if none has one. A limit of 0 means none.
    package var coreLimit: Double? {
        containers.compactMap(\.limits.cpuMilli).filter { $0 > 0 }.min().map { Double($0) / 1000 }
    }
}
