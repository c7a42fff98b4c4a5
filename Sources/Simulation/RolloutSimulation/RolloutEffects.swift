import ClusterModel
import Quantities
package import Rollouts

/// The effects on a cluster of one or several simulated runs of a rollout.
package struct RolloutEffects: Sendable {
    package var cost: RolloutCost
    /// The time in which some shard has no replica in sync, s; infinite if that is so at the end.
    package var exposure: Double = 0
    /// The shards that lose all their keys.
    package var lostShards: Int = 0
    /// The replicas that delete their keys for a full resync that they can't read.
    package var emptiedReplicas: Int = 0
    /// The slots that no running server owns at the end.
    package var unownedSlots: Int = 0
    /// Some slots take no writes at the end.
    package var staysDown: Bool = false
    /// The cause of `cost.failure` in a merge. It is always nil for a plan.
    package var stall: MergeStall?
    /// The part of the duration in which slots move, s.
    package var reshardingSeconds: Double = 0
    /// The servers of each shard at the end, the master first, and their workers. Only a plan has these.
    package var shards: [[String]] = []
    package var workers: [String: String] = [:]

    /// The run has failed because a pod is Ready, but neither a master nor in sync.
    package var leavesServerOutOfService: Bool { if case .pod(_, .outOfService) = stall { true } else { false } }

    package init(cost: RolloutCost) { self.cost = cost }

    /// Finishes the controlled run, and collects its effects.
    ///
    /// - Parameter failure: the reason why the rollout did not finish; nil if it did.
    init(of control: RemoteControl, failure: String?, clients: RolloutClients?) {
        let seconds = control.elapsedSeconds
        let exposedSeconds = control.isExposed ? Double.infinity : control.exposedSeconds
        let waits = failure == nil ? clients?.finish() : nil
        let outcome = control.finish()
        cost = RolloutCost(
            seconds: seconds, downtime: Double(outcome.anySlotUnserved) / 1e9,
            losesKeys: outcome.missing.contains(.keys), failure: failure)
        cost.clients = waits
        exposure = exposedSeconds
        lostShards = Int(outcome[.shardsEmptied])
        emptiedReplicas = control.emptiedReplicas
        unownedSlots = control.unownedSlots
        staysDown = outcome.unservedAtHorizon
    }

    /// The median durations, and the worst harm of any run. Nil without runs.
    package init?(ofRuns runs: [RolloutEffects]) {
        guard let first = runs.first else { return nil }
        func median(_ value: (Self) -> Double) -> Double { runs.map(value).sorted()[runs.count / 2] }
        func worst<Value: Comparable>(_ value: (Self) -> Value) -> Value { runs.map(value).max() ?? value(first) }
        self = first
        stall = runs.compactMap(\.stall).first
        cost = RolloutCost(
            seconds: median(\.cost.seconds).rounded(), downtime: (worst(\.cost.downtime) * 1000).rounded() / 1000,
            losesKeys: runs.contains(where: \.cost.losesKeys), failure: runs.compactMap(\.cost.failure).first)
        let waits = runs.flatMap { $0.cost.clients ?? [] }
        cost.clients = waits.isEmpty ? nil : RolloutClients.longest(of: waits)
        exposure = median(\.exposure).rounded()
        reshardingSeconds = median(\.reshardingSeconds)
        lostShards = worst(\.lostShards)
        emptiedReplicas = worst(\.emptiedReplicas)
        unownedSlots = worst(\.unownedSlots)
        staysDown = runs.contains(where: \.staysDown)
    }
}
