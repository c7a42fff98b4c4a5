/// The inputs of a score: the pod, the nodes that passed the filters, and the whole snapshot.
struct ScoringCycle {
    let pod: Pod
    let feasible: [NodeSnapshot]
    let snapshot: ClusterSnapshot
    let scheduler: Scheduler

    var version: KubernetesVersion { scheduler.version }
}

/// A score plugin with its default weight; the function gives 0...100 for each feasible node, in order.
struct ScorePlugin {
    let name: String
    let weight: Int
    let score: (ScoringCycle) -> [Int]

    static let maximum = 100

    /// v1.17: algorithmprovider/defaults/register_priorities.go with framework/plugins/default_registry.go;
    /// current: apis/config/v1/default_plugins.go.
    static func defaults(of version: KubernetesVersion) -> [ScorePlugin] {
        switch version {
        case .v117:
            [
                ScorePlugin(name: "DefaultPodTopologySpread", weight: 1, score: SelectorSpread.score),
                ScorePlugin(name: "InterPodAffinity", weight: 1, score: InterPodAffinityScore.score),
                ScorePlugin(name: "NodeResourcesLeastAllocated", weight: 1, score: ResourceScores.leastAllocated),
                ScorePlugin(name: "NodeResourcesBalancedAllocation", weight: 1, score: ResourceScores.balanced),
                ScorePlugin(name: "NodePreferAvoidPods", weight: 10000, score: NodeScores.avoidPods),
                ScorePlugin(name: "NodeAffinity", weight: 1, score: NodeScores.affinity),
                ScorePlugin(name: "TaintToleration", weight: 1, score: NodeScores.taints),
                ScorePlugin(name: "ImageLocality", weight: 1, score: ImageLocality.score),
            ]
        case .current:
            [
                ScorePlugin(name: "TaintToleration", weight: 3, score: NodeScores.taints),
                ScorePlugin(name: "NodeAffinity", weight: 2, score: NodeScores.affinity),
                ScorePlugin(name: "NodeResourcesFit", weight: 1, score: ResourceScores.leastAllocated),
                ScorePlugin(name: "PodTopologySpread", weight: 2, score: TopologySpreadScore.score),
                ScorePlugin(name: "InterPodAffinity", weight: 2, score: InterPodAffinityScore.score),
                ScorePlugin(name: "NodeResourcesBalancedAllocation", weight: 1, score: ResourceScores.balanced),
                ScorePlugin(name: "ImageLocality", weight: 1, score: ImageLocality.score),
            ]
        }
    }

    /// Rounds toward zero, like Go's conversion to int64. Values beyond ±2^63 are clamped and NaN is 0, to avoid a
    /// trap.
    static func truncated(_ value: Double) -> Int {
        if value.isNaN { return 0 }
        if value >= 0x1p63 { return .max }
        if value < -0x1p63 { return .min }
        return Int(value)
    }

    /// Scales scores to 0...100 so that the largest becomes 100, rounding down. With `reverse`, the largest becomes 0
    /// (NormalizeReduce and DefaultNormalizeScore in kube-scheduler).
    static func normalized(_ raw: [Int], reverse: Bool) -> [Int] {
        guard let largest = raw.max(), largest > 0 else { return raw.map { _ in reverse ? maximum : 0 } }
        return raw.map { value in
            let score = (maximum &* value) / largest
            return reverse ? maximum - score : score
        }
    }
}

/// Scores that look at the node alone.
enum NodeScores {
    /// Scores each node by the total weight of the preferred node affinity terms that it matches.
    static func affinity(_ cycle: ScoringCycle) -> [Int] {
        let raw = cycle.feasible.map { node in
            cycle.pod.spec.affinity.node.preferred.reduce(0) { sum, preference in
                matches(preference.term, node.node, cycle.version) ? sum &+ preference.weight : sum
            }
        }
        return ScorePlugin.normalized(raw, reverse: false)
    }

    private static func matches(_ term: NodeSelectorTerm, _ node: KubernetesNode, _ version: KubernetesVersion) -> Bool
    {
        // v1.17 reads matchExpressions only here (priorities/node_affinity.go).
        if version == .v117 { return NodeSelectorTerm(matchExpressions: term.matchExpressions).matches(node) }
        return term.matches(node)
    }

    /// Untolerated PreferNoSchedule taints; fewer is better.
    static func taints(_ cycle: ScoringCycle) -> [Int] {
        let tolerations = cycle.pod.spec.tolerations.filter { $0.effect == nil || $0.effect == .preferNoSchedule }
        let raw = cycle.feasible.map { node in
            node.node.taints.count { taint in
                taint.effect == .preferNoSchedule && !tolerations.contains { $0.tolerates(taint) }
            }
        }
        return ScorePlugin.normalized(raw, reverse: true)
    }

    /// Scores 0 if the node's preferAvoidPods annotation names the pod's controller, and 100 otherwise. Only
    /// ReplicationControllers and ReplicaSets count, so a StatefulSet's pods always get 100
    /// (node_prefer_avoid_pods.go).
    static func avoidPods(_ cycle: ScoringCycle) -> [Int] {
        let owner = cycle.pod.controller.flatMap { owner in
            owner.kind == "ReplicationController" || owner.kind == "ReplicaSet" ? owner : nil
        }
        return cycle.feasible.map { node in
            let avoided = node.node.avoidedOwners.contains { $0.kind == owner?.kind && $0.uid == owner?.uid }
            return avoided ? 0 : ScorePlugin.maximum
        }
    }
}
