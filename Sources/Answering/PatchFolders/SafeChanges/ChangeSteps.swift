import Kubernetes
import ModelFile
import Rollouts
import SystemModel
import Wording

/// Orders the steps of a user's own change so that it does no harm. Pods are removed only after their slots and
/// roles have moved away, and a new master gets slots only after it has its replicas.
struct ChangeSteps {
    let change: ClusterChange
    /// The number of shards afterwards.
    let shards: Int
    /// The step that chooses the roles for the workers that the pods land on.
    var layout: RolloutStep?
    /// Manual steps before the objects change.
    var edits: [RolloutStep] = []
    /// The servers' ConfigMaps that change in place. A pod must not start with their new contents before its turn.
    var pinned: [String] = []
    /// Some StatefulSet is deleted and created again.
    var recreates: Bool = false
    /// Steps before any other, such as a wait for new workers.
    var preparation: [RolloutStep] = []

    func plan(with builder: RolloutBuilder) -> RolloutPlan {
        let layoutSteps = [layout].compactMap(\.self)
        // `SafeChange` refuses a change that scales both down and up, so at most one of the two has steps.
        var sections: [RolloutPlan.Section] = [.init("Prepare the cluster", preparation)] + scaleDownSections
        sections.append(.init("Apply the changed objects", objectSteps(builder.volumes)))
        sections += scaleUpSections(layoutSteps)
        sections.append(.init("Check the roles", layoutSteps))
        sections.append(.init("Verify the result", [.finishChange, .verify]))

        var plan = builder.plan(sections, servers: change.model)
        if !change.removedPods.isEmpty || shards < change.shards {
            plan.irreversible = "servers or shards are removed; make a plan for the opposite change instead"
        } else if losesFiles || builder.volumes.addsClaims {
            plan.irreversible = "the pods lose their files; make a plan for the opposite change instead"
        }
        let oldSets = change.today.kubernetes?.roster.sets ?? []
        let setsWithNewStrategy = change.sets.filter { set in
            oldSets.contains { $0.name == set.name && $0.strategyJSON != set.strategyJSON }
        }
        plan.setStrategies(of: setsWithNewStrategy)
        return plan
    }

    /// Whether a replaced server loses its nodes.conf, and so comes back with a new node ID.
    private var losesFiles: Bool {
        guard !change.replacedPods.isEmpty else { return false }
        return change.files.contains { old, new in
            let isDeletedWithPod = old.identity < .worker
            return isDeletedWithPod || !new.findsIdentity(of: old)
        }
    }

    private var scaleDownSections: [RolloutPlan.Section] {
        let leaving = change.removedPods
        let draining: [RolloutStep] = shards < change.shards ? [.drainShards(keeping: shards, leaving: leaving)] : []
        var removals: [RolloutStep] = []
        for (set, newSize) in zip(change.sets, change.sizes) where newSize < set.replicas {
            removals.append(.shrink(workload: set.resource, replicas: newSize))
        }
        return [
            .init("Move the slots to \(Phrase.count(shards, "shard"))", draining),
            .init("Move the roles", (draining + removals).isEmpty ? [] : [.spreadServers(without: leaving)]),
            .init("Remove \(Phrase.count(leaving.count, "pod"))", removals),
        ]
    }

    /// Applies the changed objects and replaces the pods. Added pods are created first, because a restarted server's
    /// start script may wait for them.
    private func objectSteps(_ volumes: VolumeChange) -> [RolloutStep] {
        let growing = change.sets.filter { set in change.addedPods.contains { set.ordinal(ofPod: $0) != nil } }
        let steps = edits + [.applyChange] + growing.map { .scale(workload: $0.resource, replicas: $0.replicas) }
        guard !change.replacedPods.isEmpty || recreates else { return steps }
        let newVolumes = losesFiles || volumes.addsClaims || !volumes.replacedWorkloads.isEmpty
        return RolloutBuilder.replacement(around: steps, newVolumes: newVolumes, pinned: pinned)
    }

    /// The added pods first form the new shards. Any that are left over become replicas of the existing masters.
    private func scaleUpSections(_ layoutSteps: [RolloutStep]) -> [RolloutPlan.Section] {
        let pods = change.addedPods
        let newShards = max(0, shards - change.shards)
        guard !pods.isEmpty else { return [] }
        let podsPerShard = newShards == 0 ? 0 : min(pods.count / newShards, change.after.shape.nodes / shards)
        var steps = (0..<newShards).map { shard in
            RolloutStep.addShard(
                servers: Array(pods[(shard * podsPerShard)...].prefix(podsPerShard)), total: change.shards + shard + 1)
        }
        for (index, pod) in pods.dropFirst(newShards * podsPerShard).enumerated() {
            steps.append(.attach(server: pod, master: change.today.name(ofProcess: index % change.shards)))
        }
        steps.append(.spreadServers(without: []))
        if newShards > 0 { steps += layoutSteps }
        return [
            .init("Join the new servers", steps),
            .init("Move the slots to \(shards) shards", newShards > 0 ? [.balanceSlots] : []),
        ]
    }
}

extension ClusterChange {
    /// Where the servers keep their files before and after the change, for each workload that both versions have.
    var files: [(old: ServerFiles, new: ServerFiles)] {
        guard let old = today.kubernetes, let new = after.kubernetes else { return [] }
        return zip(old.roster.sets, old.files).compactMap { set, files in
            guard let newIndex = new.roster.sets.firstIndex(where: { $0.name == set.name }) else { return nil }
            return (files, new.files[newIndex])
        }
    }
}
