import Assessment
import Kubernetes
import SystemModel

/// Proposals that spread pods over zones. Kubernetes' rules know nothing of shards.
extension Proposals {
    /// Spreads pods evenly over the zones, then pairs servers across zones. Used if pairs and promotions alone are not
    /// enough.
    var zoneSpread: Proposal? {
        guard let roster, let deployment = faults.deployment, deployment.version == .current,
            let first = faults.domains.first, !isSpread(roster, over: first.key), needsSpread
        else { return nil }
        let constraint = TopologySpreadConstraint(
            maxSkew: 1, topologyKey: first.key, labelSelector: roster.selector)
        let files = FileChange([.podItem("topologySpreadConstraints", constraint.fragment)])
        let changed = model(
            with: files, or: model.changingSets { $0.template.spec.topologySpreadConstraints.append(constraint) }
        ).rolledOut
        let settled = Situations(changed).likeliest
        guard !settled.machines.contains(nil) else { return nil }
        let apart = Rearrangement(separating: settled, domains: faults.domains)
        return Proposal(
            kind: .zoneSpread,
            title: "Spread the pods evenly over the \(first.kind)s"
                + (apart == nil ? "" : ", then reassign replicas to masters in other \(first.kind)s"),
            model: changed.placed(apart?.result ?? settled), files: files,
            steps: pairsAfterRollout(apart),
            names: situations.isKnown ? nil : placeholderPodNames)
    }

    func isSpread(_ roster: PodRoster, over key: String) -> Bool {
        roster.sets.contains { set in
            set.template.spec.topologySpreadConstraints.contains {
                $0.topologyKey == key && $0.whenUnsatisfiable == .doNotSchedule
            }
        }
    }

    /// Some zone's loss is fatal with every pairing of masters and replicas.
    private var needsSpread: Bool {
        let now = situations.likeliest
        let paired = Rearrangement(separating: now, domains: faults.domains)?.result ?? now
        let best =
            Promotions(spreading: paired, machines: faults.occupied, domains: faults.domains)?.result ?? paired
        return faults.domains.contains { !best.losing($0).recovers }
    }

    /// The zones, if there are enough to put each server of a shard in a different one.
    var zonesForShards: [FaultDomain] {
        let zones = faults.domains.filter { $0.key == faults.domains.first?.key }
        return zones.count > model.shape.replicasPerMaster ? zones : []
    }

    /// Puts each shard's servers in different zones, and spreads masters and all servers as evenly as possible.
    func spread(over zones: [FaultDomain]) -> Situation {
        var machines = [String?](repeating: nil, count: model.shape.nodes)
        let shards = (0..<model.shape.masters).map { [$0] + model.shape.replicas(of: $0) }
        let zone = { (machine: String?) in zones.firstIndex { $0.machines.contains(machine ?? "") } }
        for place in 0..<(shards.map(\.count).max() ?? 0) {
            for shard in shards where place < shard.count {
                let taken = shard.prefix(place).map { zone(machines[$0]) }
                let seats = zones.indices.filter { !taken.contains($0) }.flatMap { index in
                    zones[index].machines.map { (zone: index, machine: $0) }
                }
                machines[shard[place]] =
                    seats.min { one, other in
                        func load(_ seat: (zone: Int, machine: String)) -> (Int, Int) {
                            (
                                machines.count { $0 != nil && zone($0) == seat.zone },
                                machines.count { $0 == seat.machine }
                            )
                        }
                        return load(one) < load(other)
                    }?.machine
            }
        }
        return Situation(machines: machines, shape: model.shape)
    }
}
