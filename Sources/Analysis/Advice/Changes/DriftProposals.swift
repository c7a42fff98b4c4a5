import Assessment
import Kubernetes
import Runbook
import Survival
import SystemModel
import Wording

/// Changes that keep workers and zones safe to lose while roles and pods drift.
extension Proposals {
    private static let hostname = "kubernetes.io/hostname"

    /// A drained pod waits for its own worker, because that worker counts as the emptiest even while it is cordoned.
    ///
    /// Without the constraint, a round of drains in place leaves the last worker empty, and the failback job can't put
    /// a master there.
    var hostnameSpread: Proposal? {
        guard let roster, let deployment = faults.model.kubernetes, deployment.version == .current,
            !isSpread(roster, over: Self.hostname), state.usableWorkers.count > 2
        else { return nil }
        let constraint = TopologySpreadConstraint(
            maxSkew: 1, topologyKey: Self.hostname, labelSelector: deployment.serverSelector)
        var edits = [FileChange.Edit.podItem("topologySpreadConstraints", constraint.fragment)]
        // A tainted control plane node would count as an empty worker for ever, and block all pods but one per worker.
        let roles = ["node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master"].filter { role in
            deployment.objects.nodes.contains { $0.labels[role] != nil && !state.usableWorkers.contains($0.name) }
        }
        let hasAffinity = roster.sets.contains { $0.template.spec.affinity.node.required != nil }
        let exclusion = hasAffinity ? [] : roles.map { LabelRequirement(key: $0, operator: .doesNotExist) }
        if !exclusion.isEmpty {
            let terms: Fragment = ["nodeSelectorTerms": [LabelSelector(matchExpressions: exclusion).fragment]]
            edits.append(
                .pod([.init("affinity", ["nodeAffinity": ["requiredDuringSchedulingIgnoredDuringExecution": terms]])]))
        }
        let changed = model.changingSets { set in
            set.template.spec.topologySpreadConstraints.append(constraint)
            if !exclusion.isEmpty {
                set.template.spec.affinity.node.required = [NodeSelectorTerm(matchExpressions: exclusion)]
            }
        }
        return Proposal(
            kind: .hostnameSpread, title: "Keep pods on their workers with a topology spread constraint",
            layout: changed.rolledOut, files: FileChange(edits))
    }

    /// With one pod per worker, no assignment of roles makes a worker fatal.
    var workerPerPod: Proposal? {
        let missing = model.shape.nodes - state.usableWorkers.count
        guard let placement = faults.model.kubernetes.map(\.placement), (1...6).contains(missing), !state.assumesWorkers
        else { return nil }
        var (grown, names): (SystemModel, [String]) = (model, [])
        for _ in 0..<missing {
            names.append(newWorker(besides: names))
            grown = grown.withAnotherWorker(named: names[names.count - 1])
        }
        if case .kubernetes(var deployment) = grown.deployment {
            deployment.placement = placement
            grown.deployment = .kubernetes(deployment)
        }
        guard let apart = Proposals(ClusterState(grown)).requiredAntiAffinity else { return nil }
        return Proposal(
            kind: .workerPerPod,
            title:
                "Add \(Phrase.count(missing, "worker")) and required anti-affinity, so that each worker has one pod",
            layout: apart.layout, files: apart.files, steps: names.map { join($0, in: grown) })
    }
}

extension TopologySpreadConstraint {
    var fragment: Fragment {
        var entries: [Fragment.Entry] = [
            .init("maxSkew", .plain("\(maxSkew)")), .init("topologyKey", .string(topologyKey)),
            .init("whenUnsatisfiable", .string(whenUnsatisfiable.rawValue)),
            .init("labelSelector", (labelSelector ?? LabelSelector()).fragment),
        ]
        if !matchLabelKeys.isEmpty {
            entries.append(.init("matchLabelKeys", .list(matchLabelKeys.map(Fragment.string))))
        }
        return .map(entries)
    }
}
