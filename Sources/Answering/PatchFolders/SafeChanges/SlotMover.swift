import Documents
import Manifests
package import ModelFile
import RedisCluster
import RolloutSimulation
import Rollouts
import SavedText
import SystemModel
import Wording

/// An operator, or a Job among the manifests, that moves the slots itself when the number of pods changes.
package struct SlotMover {
    let name: String
    private let method: MigrationMethod
    /// The Job's `activeDeadlineSeconds`.
    private let deadline: Double?

    /// Nil if the size stays, or if nothing moves the slots. No known chart does when it is scaled down.
    package init?(from today: LoadedModel, to after: LoadedModel) {
        guard today.model.shape.nodes != after.model.shape.nodes else { return nil }
        if let kind = after.model.kubernetes?.resource?.release.kind {
            name = "the operator"
            method = kind == .valkeyOperator ? .atomicExport : .keyByKey
            deadline = nil
            return
        }
        let job = after.editable.listed.first { object in
            object.key.kind == "Job" && !object.isLive && ["add-node", "rebalance"].allSatisfy(object.node.mentions)
        }
        guard let job, after.model.shape.nodes > today.model.shape.nodes else { return nil }
        name = job.key.reference
        method = .keyByKey
        deadline = job.node["spec"]?["activeDeadlineSeconds"]?.text.flatMap(Double.init)
    }

    /// Adds the cost of the resharding, and returns the sentences that describe it.
    func addCost(of change: ClusterChange, to result: inout RolloutResult) -> [String] {
        let oldShards = change.shards
        let newShards = change.after.shape.masters
        let slotCount = SlotLayout.slotCount
        guard oldShards != newShards else { return ["The new number of replicas is left to \(name)."] }
        let minimumSlots = slotCount * abs(newShards - oldShards) / max(oldShards, newShards)
        // Both operators drain a shard into one master, and rebalance afterwards.
        let slots = newShards > oldShards ? minimumSlots : minimumSlots + minimumSlots * (newShards - 1) / newShards
        let seconds = ReshardingTime(change.today).seconds(toMove: slots, method, masters: max(oldShards, newShards))
        result.reshardingSeconds = seconds.rounded(decimals: 1)
        result.seconds = result.seconds.map { ($0 + seconds).rounded() }
        var sentences = ["\(name.capitalizedFirst) moves \(slots) slots, \(method.phrase)."]
        if method == .atomicExport, MigrationMethod(change.after.engine.version) != method {
            result.neverFinishes(because: "the operator needs Valkey 9 to move slots")
        }
        let release = change.after.kubernetes?.resource?.release
        if release?.has(.lacksMigrationRights) == true {
            result.neverFinishes(because: "the replication user of valkey-operator 0.3 may not move keys")
        }
        if newShards < oldShards, release?.kind == .redisOperator, release?.has(.removesShards) == false {
            result.neverFinishes(because: "before 0.17, redis-operator breaks a cluster that shrinks")
        }
        if let deadline, seconds > deadline {
            result.neverFinishes(because: "\(name) is ended after \(RolloutResult.time(deadline))")
        }
        if method == .keyByKey, change.after.kubernetes?.resource != nil {
            // redis-operator adds a shard's replicas after its slots, and removes them before.
            result.exposureSeconds = result.exposureSeconds.map { ($0 + seconds).rounded() }
        }
        guard newShards < oldShards else { return sentences }
        let factor = 1 + oldShards - newShards
        sentences.append("It drains into one master first, which has up to \(factor) times its data for a while.")
        if let shortage = DataFit(change)?.shortage(atMultiple: Double(factor)) { result.add(.doesNotFit, shortage) }
        return sentences
    }
}
