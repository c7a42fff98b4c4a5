import Assessment
import Kubernetes
import Runbook
import Survival
import SystemModel
import Wording

/// Changes that keep workers and zones safe to lose while roles and pods drift.
extension Proposals {
    /// The cheapest first.
    var driftProposals: [Proposal] {
        guard model.shape.isReplicated, state.situations.likeliest.shards.count > 2 else { return [] }
        let job = FailbackProposal(state)
        let apart = state.usableWorkers.count >= model.shape.nodes ? requiredAntiAffinity : nil
        let more = workerPerPod
        let withJob = [apart, hostnameSpread].map { $0.map { job?.added(to: $0) ?? $0 } }
        let all = [apart, job?.proposal] + withJob + [more, more.flatMap { job?.added(to: $0) }]
        var titles = Set<String>()
        return all.compactMap(\.self).filter { titles.insert($0.title).inserted }
    }

    private static let hostname = "kubernetes.io/hostname"

    /// A drained pod waits for its own worker, because that worker counts as the emptiest even while it is cordoned.
    private var hostnameSpread: Proposal? {
        guard let roster, let deployment = faults.deployment, deployment.version == .current,
            !isSpread(roster, over: Self.hostname), state.usableWorkers.count > 2
        else { return nil }
        let constraint = TopologySpreadConstraint(
            maxSkew: 1, topologyKey: Self.hostname, labelSelector: roster.selector)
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
        // Uneven pods move in the rollout, and some may then share a worker with their master.
        let rolledOut = changed.rolledOut
        let settled = Situations(rolledOut).likeliest
        let apart =
            situations.isKnown && !settled.machines.contains(nil)
            ? Rearrangement(separating: settled, domains: faults.domains) : nil
        return Proposal(
            kind: .hostnameSpread,
            title: "Keep pods on their workers with a topology spread constraint"
                + (apart == nil ? "" : ", and reassign replicas"),
            model: apart.map { rolledOut.placed($0.result) } ?? rolledOut, files: FileChange(edits),
            steps: pairsAfterRollout(apart))
    }

    /// With one pod per worker, no assignment of roles makes a worker fatal.
    private var workerPerPod: Proposal? {
        let missing = model.shape.nodes - state.usableWorkers.count
        guard let placement = faults.deployment.map(\.placement), (1...6).contains(missing) else { return nil }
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
            model: apart.model, files: apart.files, steps: names.map { join($0, in: grown) } + [.applyingFiles])
    }
}

extension TopologySpreadConstraint {
    var fragment: Fragment {
        [
            "maxSkew": .plain("\(maxSkew)"), "topologyKey": .string(topologyKey),
            "whenUnsatisfiable": .string(whenUnsatisfiable.rawValue),
            "labelSelector": (labelSelector ?? LabelSelector()).fragment,
        ]
    }
}
