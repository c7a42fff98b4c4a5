import Kubernetes

/// The custom resource of an operator: redis-operator's RedisCluster, or valkey-operator's ValkeyCluster.
///
/// The operator decides the names and labels of the servers' workloads. redis-operator creates a leader and a follower
/// StatefulSet, and valkey-operator creates one workload for each server.
package struct ManagedResource: Sendable, Equatable {
    package let name: String
    package let release: OperatorRelease
    /// True if the input has only the resource, and none of its workloads. The pods' hooks, probes and settings are
    /// then derived from the operator's release.
    package let hasDerivedPods: Bool

    package static let clusterLabel: String = "valkey.io/cluster"
    package static let shardLabel: String = "valkey.io/shard-index"
    package static let nodeLabel: String = "valkey.io/node-index"

    package init(name: String, release: OperatorRelease, hasDerivedPods: Bool) {
        self.name = name
        self.release = release
        self.hasDerivedPods = hasDerivedPods
    }

    /// Selects its servers, including replicas and shards that don't exist yet.
    func selector(for roster: PodRoster) -> LabelSelector {
        guard release.kind == .redisOperator else { return LabelSelector(matchLabels: [Self.clusterLabel: name]) }
        // If the resource has an `app` label, its pods get that value in place of the operator's two.
        let appLabels = Set(
            ["\(name)-leader", "\(name)-follower"] + roster.sets.compactMap { $0.template.labels["app"] })
        var labels: Labels = ["redis_setup_type": "cluster"]
        let hasCustomAppLabel = appLabels.count > 2
        // Another resource may have the same custom label, so the cluster's name is required too.
        if hasCustomAppLabel { labels["cluster"] = roster.sets[0].template.labels["cluster"] }
        return LabelSelector(
            matchLabels: labels,
            matchExpressions: [LabelRequirement(key: "app", operator: .isIn, values: appLabels.sorted())])
    }
}

extension KubernetesDeployment {
    /// The shard that valkey-operator has created a pod for, whichever master its server follows now.
    package func shardLabel(of pod: Int) -> String? {
        resource?.release.kind == .valkeyOperator
            ? roster.set(of: pod).template.labels[ManagedResource.shardLabel] : nil
    }

    /// Adds a pod for each master, as the operator would. Without an operator, the StatefulSets with the replicas grow.
    package mutating func addReplicas(to shape: ClusterShape) {
        let followerSet = roster.sets.firstIndex { $0.template.labels["role"] == "follower" }
        switch resource {
        case let resource? where resource.release.kind == .valkeyOperator:
            for master in 0..<shape.masters {
                let nodeIndex = roster.seats.indices.count { shardLabel(of: $0) == shardLabel(of: master) }
                let shard = shardLabel(of: master) ?? "\(master)"
                let instance = "\(resource.name)-\(shard)-\(nodeIndex)"
                let labels: Labels = [
                    ManagedResource.nodeLabel: "\(nodeIndex)", "app.kubernetes.io/instance": instance,
                ]
                addCopy(of: roster.seats[master].set, named: "valkey-\(instance)", labels)
            }
        case let resource? where followerSet == nil:
            let name = "\(resource.name)-follower"
            addCopy(of: 0, named: name, ["app": name, "role": "follower"])
        default:
            changeRoster { roster in
                for master in 0..<shape.masters { roster.grow(like: shape.replicas(of: master).first ?? master) }
            }
        }
    }

    /// Adds a copy of the StatefulSet at index `original`, with these labels in its template and selector.
    private mutating func addCopy(of original: Int, named name: String, _ labels: Labels) {
        var set = roster.sets[original]
        set.name = name
        set.uid = ""
        for label in labels.entries {
            set.template.labels[label.key] = label.value
            set.selector.matchLabels[label.key] = label.value
        }
        // Its claims are new too, so they don't tie it to the original's zone.
        set.template.spec.volumes.removeAll { if case .claim = $0.source { true } else { false } }
        add(set, like: original)
    }
}

extension SystemModel {
    /// True under valkey-operator. It takes each pod's shard from the pod's labels, so CLUSTER REPLICATE must not move
    /// a server to another shard.
    package var hasFixedShards: Bool {
        if case .kubernetes(let kubernetes) = deployment { kubernetes.shardLabel(of: 0) != nil } else { false }
    }

    /// The numbers of the replicas whose shard label differs from their master's.
    package var crossedReplicas: [Int] {
        guard case .kubernetes(let kubernetes) = deployment, hasFixedShards else { return [] }
        return (0..<shape.nodes).filter {
            kubernetes.shardLabel(of: $0) != kubernetes.shardLabel(of: shape.master(of: $0) ?? $0)
        }
    }

    /// New masters for replicas that share a worker or zone with theirs; nil if none helps, or if the shards are fixed.
    package func separation(of situation: Situation, domains: [FaultDomain]) -> Rearrangement? {
        hasFixedShards ? nil : Rearrangement(separating: situation, domains: domains)
    }
}

extension SystemModel {
    /// Whether a change restarts the pods. valkey-operator also restarts them for a new configuration.
    package func restartsPods(for change: FileChange) -> Bool {
        if change.restartsPods { return true }
        let changesDirective = change.edits.contains { if case .directive = $0 { true } else { false } }
        return hasFixedShards && changesDirective
    }
}
