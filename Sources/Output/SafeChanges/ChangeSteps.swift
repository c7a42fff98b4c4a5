import Kubernetes
import ModelFile
import PatchFolders
import Rollouts
import SystemModel
import Wording

/// Orders a user's own change so that it does no harm: pods are removed last, and get slots only after their replicas.
struct ChangeSteps {
    let change: ClusterChange
    /// The number of shards afterwards.
    let shards: Int
    /// The step that chooses the roles for the workers that the pods land on.
    var layout: RolloutStep?
    /// Manual steps before the objects change.
    var edits: [RolloutStep] = []
    /// The servers' ConfigMaps that change in place.
    var pinned: [String] = []
    /// Some StatefulSet is deleted and created again.
    var recreates: Bool = false

    func plan(with builder: RolloutBuilder) -> RolloutPlan {
        let roles = [layout].compactMap(\.self)
        var plan = builder.plan(
            shrinking + [.init("Apply the changed objects", objects(builder.volumes))] + growing(roles) + [
                .init("Check the roles", roles), .init("Verify the result", [.finishChange, .verify]),
            ], servers: change.model)
        if !change.removedPods.isEmpty || shards < change.shards {
            plan.irreversible = "servers or shards are removed; make a plan for the opposite change instead"
        } else if losesFiles || builder.volumes.addsClaims {
            plan.irreversible = "the pods lose their files; make a plan for the opposite change instead"
        }
        let old = change.today.kubernetes?.roster.sets ?? []
        plan.setStrategies(
            of: change.sets.filter { set in old.contains { $0.name == set.name && $0.strategyJSON != set.strategyJSON }
            })
        return plan
    }

    /// A replaced server comes back with a new node ID.
    private var losesFiles: Bool {
        !change.replacedPods.isEmpty
            && change.files.contains { old, new in old.identity < .worker || !new.findsIdentity(of: old) }
    }

    private var shrinking: [RolloutPlan.Section] {
        let leaving = change.removedPods
        let draining: [RolloutStep] = shards < change.shards ? [.drainShards(keeping: shards, leaving: leaving)] : []
        let removals = zip(change.sets, change.sizes).filter { $1 < $0.replicas }.map {
            RolloutStep.shrink(workload: $0.resource, replicas: $1)
        }
        return [
            .init("Move the slots to \(Phrase.count(shards, "shard"))", draining),
            .init("Move the roles", (draining + removals).isEmpty ? [] : [.spreadServers(without: leaving)]),
            .init("Remove \(Phrase.count(leaving.count, "pod"))", removals),
        ]
    }

    /// A restarted server's start script may wait for the new pods, so they are created first.
    private func objects(_ volumes: VolumeChange) -> [RolloutStep] {
        let growing = change.sets.filter { set in change.addedPods.contains { set.ordinal(ofPod: $0) != nil } }
        let steps = edits + [.applyChange] + growing.map { .scale(workload: $0.resource, replicas: $0.replicas) }
        guard !change.replacedPods.isEmpty || recreates else { return steps }
        let newVolumes = losesFiles || volumes.addsClaims || !volumes.replacedWorkloads.isEmpty
        return RolloutBuilder.replacement(around: steps, newVolumes: newVolumes, pinned: pinned)
    }

    private func growing(_ roles: [RolloutStep]) -> [RolloutPlan.Section] {
        let pods = change.addedPods
        let count = max(0, shards - change.shards)
        guard !pods.isEmpty else { return [] }
        let size = count == 0 ? 0 : min(pods.count / count, change.after.shape.nodes / shards)
        var steps = (0..<count).map { shard in
            RolloutStep.addShard(servers: Array(pods[(shard * size)...].prefix(size)), total: change.shards + shard + 1)
        }
        for (index, pod) in pods.dropFirst(count * size).enumerated() {
            steps.append(.attach(server: pod, master: change.today.name(ofProcess: index % change.shards)))
        }
        return [
            .init("Join the new servers", steps + [.spreadServers(without: [])] + (count > 0 ? roles : [])),
            .init("Move the slots to \(shards) shards", count > 0 ? [.balanceSlots] : []),
        ]
    }
}

extension ClusterChange {
    /// For each workload that both versions have.
    var files: [(old: ServerFiles, new: ServerFiles)] {
        guard let old = today.kubernetes, let new = after.kubernetes else { return [] }
        return zip(old.roster.sets, old.files).compactMap { set, files in
            new.roster.sets.firstIndex { $0.name == set.name }.map { (files, new.files[$0]) }
        }
    }
}
