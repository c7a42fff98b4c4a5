import Assessment
import Kubernetes
import Runbook
import Survival
import SystemModel
import Wording

/// Changes that keep workers and zones safe to lose, even after failovers and drains have moved roles and pods.
extension Proposals {
    private static let hostname = "kubernetes.io/hostname"
    static let maxAddedWorkers: Int = 6

    /// Adds a topology spread constraint over the workers.
    ///
    /// Without one, draining the workers in turn leaves the last one empty, and the failback job can't put a master
    /// there. `nodeTaintsPolicy: Honor` is not set, because ignoring cordoned workers would have the same effect.
    ///
    /// So cordoned, tainted and dead workers count as having no pods, which turns `maxSkew` into a limit on the pods of
    /// any worker. It is set to the pods per worker, rounded up, so that every pod can restart on its own worker. A
    /// preferred anti-affinity keeps the pods even within that limit.
    var hostnameSpread: Proposal? {
        guard let roster, let deployment = model.kubernetes, deployment.version == .current,
            !isSpread(roster, over: Self.hostname), state.usableWorkers.count > 2
        else { return nil }
        let pods = model.shape.nodes
        let workers = state.usableWorkers.count
        let podsPerWorker = (pods + workers - 1) / workers
        // With a larger skew, a drain moves some pods, and they would lose their hostPath files.
        let hasHostPathFiles = deployment.files.contains { $0.identity == .worker }
        let constraint = TopologySpreadConstraint(
            maxSkew: hasHostPathFiles ? 1 : podsPerWorker, topologyKey: Self.hostname,
            labelSelector: deployment.serverSelector)
        var edits = [FileChange.Edit.podItem("topologySpreadConstraints", constraint.fragment)]
        let needsPreference = podsPerWorker > 1 && roster.sets.allSatisfy(\.template.spec.affinity.podAnti.isEmpty)
        let antiAffinity = PodAffinityTerm(labelSelector: deployment.serverSelector, topologyKey: Self.hostname)
        if needsPreference { edits.append(.pod([.init("affinity", Self.preferred(antiAffinity))])) }
        // A control plane node would count as empty for ever, so that no pod could leave a worker that was deleted.
        let controlPlaneLabels = ["node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master"].filter {
            role in
            deployment.objects.nodes.contains { $0.labels[role] != nil && !state.usableWorkers.contains($0.name) }
        }
        let hasRequiredNodeAffinity = roster.sets.contains { $0.template.spec.affinity.node.required != nil }
        let controlPlaneExclusion =
            hasRequiredNodeAffinity ? [] : controlPlaneLabels.map { LabelRequirement(key: $0, operator: .doesNotExist) }
        if !controlPlaneExclusion.isEmpty {
            let terms: Fragment = [
                "nodeSelectorTerms": [LabelSelector(matchExpressions: controlPlaneExclusion).fragment]
            ]
            edits.append(
                .pod([.init("affinity", ["nodeAffinity": ["requiredDuringSchedulingIgnoredDuringExecution": terms]])]))
        }
        let changed = model.changingSets { set in
            set.template.spec.topologySpreadConstraints.append(constraint)
            if needsPreference {
                set.template.spec.affinity.podAnti.preferred = [.init(weight: 100, term: antiAffinity)]
            }
            if !controlPlaneExclusion.isEmpty {
                set.template.spec.affinity.node.required = [NodeSelectorTerm(matchExpressions: controlPlaneExclusion)]
            }
        }
        let fitsWithoutOneWorker = podsPerWorker * (workers - 1) >= pods
        let warning =
            "With worker-spread, pods and drains can wait for an absent or tainted worker. "
            + "Delete it, or exclude it by node affinity."
        return Proposal(
            kind: .hostnameSpread, title: "Spread the pods evenly over the workers (topologySpreadConstraints)",
            layout: changed.rolledOut, files: FileChange(edits),
            condition: fitsWithoutOneWorker ? nil : warning)
    }

    /// Adds workers until each pod has its own. The loss of a worker is then survived whatever the roles are.
    var workerPerPod: Proposal? {
        let missingWorkers = model.shape.nodes - state.usableWorkers.count
        guard let placement = model.kubernetes.map(\.placement), (1...Self.maxAddedWorkers).contains(missingWorkers),
            !state.assumesWorkers
        else { return nil }
        var grown: SystemModel = model
        var names: [String] = []
        for _ in 0..<missingWorkers {
            let name = newWorker(besides: names)
            names.append(name)
            grown = grown.withAnotherWorker(named: name)
        }
        // Adding a worker discards the placement, but running pods stay where they are.
        if case .kubernetes(var deployment) = grown.deployment {
            deployment.placement = placement
            grown.deployment = .kubernetes(deployment)
        }
        guard let antiAffinity = Proposals(ClusterState(grown)).requiredAntiAffinity else { return nil }
        let newWorkers = Phrase.count(missingWorkers, "worker")
        return Proposal(
            kind: .workerPerPod,
            title:
                "Add \(newWorkers) and required anti-affinity, so that each worker has one pod",
            layout: antiAffinity.layout, files: antiAffinity.files, steps: names.map { join($0, in: grown) })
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
