import Assessment
import Kubernetes
import SystemModel

/// Proposals that spread pods over zones.
extension Proposals {
    var zoneSpread: Proposal? {
        guard let roster, let deployment = faults.deployment, deployment.version == .current,
            let first = faults.domains.first, !isSpread(roster, over: first.key)
        else { return nil }
        let constraint = TopologySpreadConstraint(maxSkew: 1, topologyKey: first.key, labelSelector: roster.selector)
        return Proposal(
            kind: .zoneSpread, title: "Spread the pods evenly over the \(first.kind)s",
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
