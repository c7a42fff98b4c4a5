import Kubernetes
import SystemModel

/// Adjusts the pods of a dump if the manifests change the number of replicas.
extension KubernetesModelReader {
    /// Gives each added pod the scheduler's first choice, and returns the numbers of those that fit somewhere.
    mutating func placeAddedPods(_ nodes: inout [String?], of deployment: KubernetesDeployment) -> Set<Int> {
        var added: Set<Int> = []
        for (index, set) in deployment.roster.sets.enumerated() {
            guard let scaling = directory.overlay.replacement(ofWorkload: set.name, in: set.namespace)?.scaling else {
                continue
            }
            notes.findings.append(
                scaling.to > scaling.from ? scaledUp(set, scaling.from) : scaledDown(set, scaling.from))
            guard nodes.contains(where: { $0 != nil }), scaling.from >= 0, scaling.from < set.replicas else { continue }
            let study = deployment.placementStudy
            for ordinal in scaling.from..<set.replicas {
                let pod = deployment.roster.number(set: index, ordinal: ordinal)
                guard nodes[pod] == nil else { continue }
                let others = nodes.map { $0.map(Placement.node) ?? .notCreated }
                nodes[pod] = study.recreate(pod: pod, given: others).tied.first
                guard let node = nodes[pod] else { continue }
                added.insert(pod)
                notes.assume("placement", "the new pod \(set.podName(ordinal: ordinal)) runs on \(node)")
            }
        }
        return added
    }

    private func scaledUp(_ set: StatefulSet, _ before: Int) -> Finding {
        Finding(
            .scaledUp, .note, [set].reference,
            "it grows from \(before) to \(set.replicas) pods: a new server holds no slots and follows no master until "
                + "it is added to the cluster",
            advice: "run redis-cli --cluster add-node for each, unless a Job or an operator does")
    }

    private func scaledDown(_ set: StatefulSet, _ before: Int) -> Finding {
        Finding(
            .scaledDown, .warning, [set].reference,
            "it shrinks from \(before) to \(set.replicas) pods: the deleted servers stay in CLUSTER NODES as failed, "
                + "and the slots of a master among them may be left without an owner",
            advice: "move their slots and roles first, with the plan of rehearse diff --patch")
    }
}
