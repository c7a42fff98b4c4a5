import Assessment
import Kubernetes
import Runbook
import Survival
import SystemModel
import Wording

/// Changes that keep workers and zones safe to lose while roles and pods drift.
extension Proposals {
    private static let hostname = "kubernetes.io/hostname"
    static let maxAddedWorkers: Int = 6

    /// Without a constraint, a round of drains in place leaves the last worker empty, and the failback job can't put a
    /// master there. `nodeTaintsPolicy: Honor` would have the same effect, because it ignores cordoned workers.
    ///
    /// So cordoned, tainted and dead workers all count as empty, and `maxSkew` is then the most pods on any worker. It
    /// is set to a worker's even share, with which every pod can always restart on its own worker. A preference keeps
    /// the pods even within that limit.
    var hostnameSpread: Proposal? {
        guard let roster, let deployment = model.kubernetes, deployment.version == .current,
            !isSpread(roster, over: Self.hostname), state.usableWorkers.count > 2
        else { return nil }
        let pods = model.shape.nodes
        let workers = state.usableWorkers.count
        let podsPerWorker = (pods + workers - 1) / workers
        // With a larger skew, a drain moves some pods, and they would lose their hostPath files.
        let mustStay = deployment.files.contains { $0.identity == .worker }
        let constraint = TopologySpreadConstraint(
            maxSkew: mustStay ? 1 : podsPerWorker, topologyKey: Self.hostname, labelSelector: deployment.serverSelector)
        var edits = [FileChange.Edit.podItem("topologySpreadConstraints", constraint.fragment)]
        let needsPreference = podsPerWorker > 1 && roster.sets.allSatisfy(\.template.spec.affinity.podAnti.isEmpty)
        let apart = PodAffinityTerm(labelSelector: deployment.serverSelector, topologyKey: Self.hostname)
        if needsPreference { edits.append(.pod([.init("affinity", Self.preferred(apart))])) }
        // A control plane node would count as empty for ever, so that no pod could leave a worker that was deleted.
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
            if needsPreference { set.template.spec.affinity.podAnti.preferred = [.init(weight: 100, term: apart)] }
            if !exclusion.isEmpty {
                set.template.spec.affinity.node.required = [NodeSelectorTerm(matchExpressions: exclusion)]
            }
        }
        let waiting =
            "worker-spread keeps room for an absent worker: some of its pods wait until it is back or deleted. Exclude "
            + "tainted workers with a node affinity, or pods and drains may wait for them."
        return Proposal(
            kind: .hostnameSpread, title: "Spread the pods evenly over the workers (topologySpreadConstraints)",
            layout: changed.rolledOut, files: FileChange(edits),
            condition: podsPerWorker * (workers - 1) < pods ? waiting : nil)
    }

    /// With one pod per worker, no assignment of roles makes a worker fatal.
    var workerPerPod: Proposal? {
        let missing = model.shape.nodes - state.usableWorkers.count
        guard let placement = model.kubernetes.map(\.placement), (1...Self.maxAddedWorkers).contains(missing),
            !state.assumesWorkers
        else { return nil }
        var grown: SystemModel = model
        var names: [String] = []
        for _ in 0..<missing {
            let name = newWorker(besides: names)
            names.append(name)
            grown = grown.withAnotherWorker(named: name)
        }
        // Adding a worker discards the placement, but running pods stay where they are.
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
        if nodeTaintsPolicy == .honor { entries.append(.init("nodeTaintsPolicy", "Honor")) }
        if !matchLabelKeys.isEmpty {
            entries.append(.init("matchLabelKeys", .list(matchLabelKeys.map(Fragment.string))))
        }
        return .map(entries)
    }
}
