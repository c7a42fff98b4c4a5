import Documents
import Kubernetes

/// Which scheduler was used, and why.
struct SchedulerRules {
    let version: KubernetesVersion
    let reason: String

    /// Chooses by the newest kubelet among the workers. If none reports its version, uses that of the reference
    /// deployment.
    static func nearest(to nodes: [KubernetesNode]) -> SchedulerRules {
        guard let release = KubernetesVersion.release(of: nodes) else {
            return SchedulerRules(
                version: .v117,
                reason: "because no node reports its version (for the current rules, use --set kubernetes=current)")
        }
        return SchedulerRules(version: release.rules, reason: "the closest match for the nodes' version \(release)")
    }
}

/// One scheduling cycle, explained.
struct DecisionReport {
    let pod: Pod
    let rules: SchedulerRules
    let decision: Decision
    /// Nil if the pod stays pending.
    let chosen: String?

    /// `nodes`, `chosen`, `tied` and the keys of a node are a stable interface.
    var result: PodPlacementResult {
        let scored = decision.nodes.first { !$0.scores.isEmpty }
        return PodPlacementResult(
            format: PodPlacementResult.format, pod: pod.name, kubernetes: rules.version.rawValue,
            kubernetesReason: rules.reason, weights: OrderedMap((scored?.scores ?? []).map { ($0.name, $0.weight) }),
            nodes: decision.nodes.map(node), chosen: chosen, tied: decision.tied,
            unschedulable: decision.unschedulableReason)
    }

    private func node(_ verdict: NodeVerdict) -> PodPlacementResult.Node {
        let filters = verdict.filters.map { ($0.name, $0.passes ? "passes" : $0.reasons.joined(separator: "; ")) }
        return PodPlacementResult.Node(
            node: verdict.node, feasible: verdict.feasible, reasons: verdict.reasons,
            scores: OrderedMap(verdict.scores.map { ($0.name, $0.score) }), total: verdict.total,
            filters: OrderedMap(filters))
    }
}
