import InputFields
import Kubernetes
import Manifests
import SystemModel

extension PossiblePlacements {
    /// A tainted node counts as an empty domain, so maxSkew caps the other domains (nodeTaintsPolicy is Ignore).
    var taintedDomain: [Finding] {
        guard deployment.version == .current else { return [] }
        let tainted = deployment.objects.nodes.filter { node in
            !usableWorkers.contains(node.name) && node.taints.contains { $0.effect != .preferNoSchedule }
        }
        let pending = distribution.probability { $0.contains { $0.node == nil } }
        guard pending > 0 else { return [] }
        return roster.sets.compactMap { taintedDomain($0, among: tainted) }
    }

    private func taintedDomain(_ set: StatefulSet, among tainted: [KubernetesNode]) -> Finding? {
        for constraint in set.template.spec.topologySpreadConstraints
        where constraint.whenUnsatisfiable == .doNotSchedule && constraint.nodeTaintsPolicy == .ignore {
            guard let node = tainted.first(where: { $0.labels[constraint.topologyKey] != nil }) else { continue }
            return Finding(
                .taintedDomain, .problem, set.reference,
                "node \(node.name), which is tainted, counts as an empty domain of \(constraint.topologyKey): "
                    + "maxSkew \(constraint.maxSkew) then allows \(constraint.maxSkew) pods in each other domain",
                advice: "exclude the node with a node affinity, or add nodeTaintsPolicy: Honor to the constraint")
        }
        return nil
    }
}
