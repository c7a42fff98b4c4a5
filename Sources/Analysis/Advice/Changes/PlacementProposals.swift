import Assessment
import Kubernetes
import Runbook
import Survival
import SystemModel

/// Rules for the scheduler.
extension Proposals {
    private var antiAffinity: PodAffinityTerm? {
        roster.map { PodAffinityTerm(labelSelector: $0.selector, topologyKey: "kubernetes.io/hostname") }
    }

    var requiredAntiAffinity: Proposal? {
        guard let term = antiAffinity, let roster,
            roster.sets.allSatisfy({ $0.template.spec.affinity.podAnti.required.isEmpty })
        else { return nil }
        let files = FileChange([.pod([.init("affinity", Self.required(term))])])
        let changed = model(with: files, or: model.changingSets { $0.template.spec.affinity.podAnti.required = [term] })
        return Proposal(
            kind: .requiredAntiAffinity, title: "Add required anti-affinity, so that no two pods share a worker",
            model: changed.rolledOut, files: files)
    }

    static func required(_ term: PodAffinityTerm) -> Fragment {
        let selector = (term.labelSelector ?? LabelSelector()).fragment
        let rule: Fragment = ["topologyKey": .string(term.topologyKey), "labelSelector": selector]
        return ["podAntiAffinity": ["requiredDuringSchedulingIgnoredDuringExecution": [rule]]]
    }

    /// One StatefulSet per shard. Only then can Kubernetes rules distinguish one master's replica from another's.
    var setPerShard: Proposal? {
        let workers = faults.machines
        // A running cluster is not recreated: its replicas can follow other masters instead.
        guard let roster, !situations.isKnown, roster.sets.count == 1, workers.count > 1,
            model.shape.isReplicated,
            canLoseShard(to: state.workers.map { [$0] } + state.domains.map(\.machines))
        else { return nil }
        var machines = [String?](repeating: nil, count: model.shape.nodes)
        for master in 0..<model.shape.masters {
            for (place, server) in ([master] + model.shape.replicas(of: master)).enumerated() {
                machines[server] = workers[(master + place) % workers.count]
            }
        }
        let zones = zonesForShards
        let situation = zones.isEmpty ? Situation(machines: machines, shape: model.shape) : spread(over: zones)
        let name = roster.sets[0].name
        let term = PodAffinityTerm(
            labelSelector: LabelSelector(matchLabels: ["shard": "N"]),
            topologyKey: zones.first?.key ?? "kubernetes.io/hostname")
        let label: Fragment = ["shard": "N"]
        let template: Fragment = ["metadata": ["labels": label], "spec": ["affinity": Self.required(term)]]
        let set: Fragment = [
            "metadata": ["name": .string("\(name)-shard-N")],
            "spec": [
                "replicas": .plain("\(model.shape.replicasPerMaster + 1)"), "selector": ["matchLabels": label],
                "template": template,
            ],
        ]
        return Proposal(
            kind: .setPerShard, title: "Use one StatefulSet per shard, each with required anti-affinity",
            model: model.placed(situation),
            steps: [
                .manual(
                    "for a new cluster: replace \(name) with \(model.shape.masters) StatefulSets like it, "
                        + "with N from 0 to "
                        + "\(model.shape.masters - 1), and change or add this in each", details: set.yaml())
            ], names: namesByShard(name))
    }

    /// A shard's pods are numbered within their own set.
    private func namesByShard(_ set: String) -> [String] {
        (0..<model.shape.nodes).map { server in
            let shard = model.shape.master(of: server) ?? server
            let place = ([shard] + model.shape.replicas(of: shard)).firstIndex(of: server) ?? 0
            return "\(set)-shard-\(shard)-\(place)"
        }
    }
}

extension SystemModel {
    /// The model after the rollout that a template change causes. The scheduler places each set's pods again, from the
    /// last to the first. Unchanged if the placement is unknown.
    var rolledOut: SystemModel {
        guard case .kubernetes(var kubernetes) = deployment, let placement = kubernetes.placement else { return self }
        let (study, roster) = (kubernetes.placementStudy, kubernetes.roster)
        var places = placement.map { node in node.map { Placement.node($0) } ?? .notCreated }
        let last = roster.seats.indices.sorted { roster.seats[$0].ordinal > roster.seats[$1].ordinal }
        for pod in last {
            let decision = study.recreate(pod: pod, given: places)
            // Any of the tied nodes would do; take the first.
            places[pod] = decision.tied.first.map { .node($0) } ?? .pending(reason: decision.unschedulableReason ?? "")
        }
        kubernetes.placement = places.map(\.node)
        return configured { $0.deployment = .kubernetes(kubernetes) }
    }
}
