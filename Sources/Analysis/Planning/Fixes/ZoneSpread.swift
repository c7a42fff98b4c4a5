import Assessment
import Kubernetes
import Survival
import SystemModel

/// Proposals that spread pods over zones.
extension Proposals {
    static let firstReleaseWithMatchLabelKeys = KubernetesRelease(major: 1, minor: 27)

    var zoneSpread: Proposal? {
        guard let roster, let deployment = model.kubernetes, deployment.version == .current,
            let domain = faults.domains.first, !isSpread(roster, over: domain.key)
        else { return nil }
        var constraint = TopologySpreadConstraint(
            maxSkew: 1, topologyKey: domain.key, labelSelector: deployment.serverSelector)
        // With `Honor` (since 1.26), the scheduler ignores a zone whose workers are all dead or tainted. Otherwise that
        // zone counts as empty, and blocks pods elsewhere. It is not set if some zone has a single worker, because a
        // drain of that worker would then move its pods to other zones permanently.
        if deployment.simulatedRelease >= KubernetesRelease(major: 1, minor: 26),
            faults.domains.allSatisfy({ $0.key != domain.key || $0.workers.count > 1 })
        {
            constraint.nodeTaintsPolicy = .honor
        }
        return Proposal(
            kind: .zoneSpread, title: "Spread the pods evenly over the \(domain.kind)s",
            layout: model.changingSets { $0.template.spec.topologySpreadConstraints.append(constraint) }.rolledOut,
            files: FileChange([.podItem("topologySpreadConstraints", constraint.fragment)]))
    }

    /// If replicas can't get other masters, the pods of each shard have to move apart.
    var shardSpread: Proposal? {
        guard model.hasFixedShards, model.shape.isReplicated, let deployment = model.kubernetes,
            deployment.simulatedRelease >= Self.firstReleaseWithMatchLabelKeys
        else { return nil }
        let hasZones = state.zones.count > 1 && state.workersWithoutZone.isEmpty
        let key = hasZones ? state.zones[0].key : Safeguards.hostnameKey
        guard !isSpread(deployment.roster, over: key) else { return nil }
        var constraint = TopologySpreadConstraint(
            maxSkew: 1, topologyKey: key, labelSelector: deployment.serverSelector)
        constraint.matchLabelKeys = [ManagedResource.shardLabel]
        return Proposal(
            kind: .shardSpread, title: "Spread the pods of each shard over the \(hasZones ? "zones" : "workers")",
            layout: model.changingSets { $0.template.spec.topologySpreadConstraints.append(constraint) }.rolledOut,
            files: FileChange([.podItem("topologySpreadConstraints", constraint.fragment)]))
    }

    func isSpread(_ roster: PodRoster, over key: String) -> Bool {
        roster.sets.contains { set in
            set.template.spec.topologySpreadConstraints.contains {
                $0.topologyKey == key && $0.whenUnsatisfiable == .doNotSchedule
            }
        }
    }
}
