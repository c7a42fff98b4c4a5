import Kubernetes

/// Which scheduler was used, and why.
struct SchedulerRules {
    let version: KubernetesVersion
    let reason: String

    /// By the newest kubelet among the nodes; that of the reference deployment where none says its version.
    static func nearest(to nodes: [KubernetesNode]) -> SchedulerRules {
        guard let release = KubernetesVersion.release(of: nodes) else {
            return SchedulerRules(
                version: .v117, reason: "because no node says its version (--set kubernetes=current for the other)")
        }
        return SchedulerRules(version: release.rules, reason: "the nearest to the nodes' \(release)")
    }
}

/// One scheduling cycle, explained.
struct DecisionReport {
    let pod: Pod
    let rules: SchedulerRules
    let decision: Decision
    /// Nil if the pod stays pending.
    let chosen: String?

    /// `nodes`, `chosen` and `tied` are a promise; so are the keys of a node.
    var document: Document {
        .object([
            ("format", .text("rehearse.place-one/v1")), ("pod", .text(pod.name)),
            ("kubernetes", .text(rules.version.rawValue)), ("kubernetesReason", .text(rules.reason)),
            ("weights", .object(weights)), ("nodes", .list(decision.nodes.map(node))),
            ("chosen", chosen.map { .text($0) } ?? .null),
            ("tied", .texts(decision.tied)),
            ("unschedulable", decision.unschedulableReason.map { .text($0) } ?? .null),
        ])
    }

    /// What each score counts in the total.
    private var weights: [(key: String, value: Document)] {
        let scored = decision.nodes.first { !$0.scores.isEmpty }
        return (scored?.scores ?? []).map { (key: $0.name, value: .integer($0.weight)) }
    }

    private func node(_ verdict: NodeVerdict) -> Document {
        let scores = verdict.scores.map { (key: $0.name, value: Document.integer($0.score)) }
        let filters = verdict.filters.map { filter in
            (key: filter.name, value: Document.text(filter.passes ? "passes" : filter.reasons.joined(separator: "; ")))
        }
        return .object([
            ("node", .text(verdict.node)), ("feasible", .boolean(verdict.feasible)),
            ("reasons", .texts(verdict.reasons)),
            ("scores", .object(scores)), ("total", .integer(verdict.total)), ("filters", .object(filters)),
        ])
    }
}
