#if canImport(Darwin)
    import Darwin
#else
    import Glibc
#endif

/// The PodTopologySpread score of the current kube-scheduler (podtopologyspread/scoring.go). A node scores higher if
/// its domains (its host, zone and so on) contain fewer matching pods.
///
/// It uses the pod's ScheduleAnyway constraints. A pod without any constraints gets the built-in defaults, which spread
/// the pods of its Services and controller by hostname (maxSkew 3) and zone (maxSkew 5).
enum TopologySpreadScore {
    static func score(_ cycle: ScoringCycle) -> [Int] {
        let usesDefaults = cycle.pod.spec.topologySpreadConstraints.isEmpty
        let constraints = usesDefaults ? defaults(cycle) : SpreadConstraint.explicit(of: cycle.pod, .scheduleAnyway)
        guard !constraints.isEmpty else { return cycle.feasible.map { _ in 0 } }
        // For each feasible node, whether it gets a score. Explicit constraints skip nodes that lack a topology label.
        let scored = cycle.feasible.map { node in
            usesDefaults || constraints.allSatisfy { node.node.labels[$0.topologyKey] != nil }
        }
        var penalties = cycle.feasible.map { _ in 0.0 }
        for constraint in constraints {
            let domains = constraint.domains(
                cycle, scored: scored, requiresAllKeys: !usesDefaults, constraints: constraints)
            let isByHostname = constraint.topologyKey == Zone.hostname
            let domainCount = isByHostname ? scored.count(where: \.self) : domains.count
            // Upstream's topologyNormalizingWeight: a pod weighs more in a topology with many domains.
            let weight = log(Double(domainCount + 2))
            for (index, node) in cycle.feasible.enumerated() where scored[index] {
                guard let value = node.node.labels[constraint.topologyKey] else { continue }
                let count =
                    if isByHostname {
                        constraint.matching(in: node, namespace: cycle.pod.namespace)
                    } else {
                        domains.first { $0.value == value }?.count ?? 0
                    }
                penalties[index] += Double(count) * weight + Double(constraint.maxSkew &- 1)
            }
        }
        return normalized(penalties.map { ScorePlugin.truncated($0.rounded()) }, scored: scored)
    }

    /// Converts penalties to scores in 0...100: the lowest penalty gets 100. Nodes that are not scored get 0.
    private static func normalized(_ penalties: [Int], scored: [Bool]) -> [Int] {
        let values = penalties.indices.filter { scored[$0] }.map { penalties[$0] }
        let largest = max(values.max() ?? 0, 0)
        let smallest = values.min() ?? 0
        return zip(penalties, scored).map { value, isScored in
            if !isScored { return 0 }
            if largest == 0 { return ScorePlugin.maximum }
            return (ScorePlugin.maximum &* (largest &+ smallest &- value)) / largest
        }
    }

    private static func defaults(_ cycle: ScoringCycle) -> [SpreadConstraint] {
        guard let selector = defaultSelector(of: cycle.pod, in: cycle.snapshot.objects) else { return [] }
        return [(key: Zone.hostname, skew: 3), (key: Zone.zone, skew: 5)].map { constraint in
            SpreadConstraint(
                maxSkew: constraint.skew, topologyKey: constraint.key, minDomains: 1, selector: selector,
                honorsAffinity: true, honorsTaints: false)
        }
    }

    /// helper/spread.go: the labels of all Services that select the pod, and the selector of its controller. Nil if
    /// both are empty.
    private static func defaultSelector(of pod: Pod, in objects: ClusterObjects) -> LabelSelector? {
        var selector = LabelSelector()
        for service in objects.services where service.selects(pod) {
            selector.matchLabels = selector.matchLabels.merging(service.selector ?? [:])
        }
        if let owner = pod.controller, let ownerSelector = objects.selector(of: owner, in: pod.namespace) {
            // A ReplicationController's labels replace those of a Service; other selectors are added to them.
            if owner.kind == OtherWorkload.Kind.replicationController.rawValue {
                selector.matchLabels = selector.matchLabels.merging(ownerSelector.matchLabels)
                return selector.isEmpty ? nil : selector
            }
            selector.matchExpressions += ownerSelector.matchExpressions
            selector.matchExpressions += ownerSelector.matchLabels.entries.map {
                LabelRequirement(key: $0.key, operator: .isIn, values: [$0.value])
            }
        }
        return selector.isEmpty ? nil : selector
    }
}

extension ClusterObjects {
    /// The selector of a pod's controller; nil if the objects lack it, or if pods aren't spread by its kind.
    fileprivate func selector(of owner: OwnerReference, in namespace: String) -> LabelSelector? {
        if owner.kind == "StatefulSet" {
            return statefulSets.first { $0.name == owner.name && $0.namespace == namespace }?.selector
        }
        return otherWorkloads.first { workload in
            workload.kind != .deployment && workload.kind.rawValue == owner.kind && workload.name == owner.name
                && workload.namespace == namespace
        }?.selector
    }

    /// The pod's controller if its selector would take part in spreading the pod (helper/spread.go, DefaultSelector),
    /// but the objects lack it.
    package func missingController(of pod: Pod, _ version: KubernetesVersion) -> OwnerReference? {
        guard let owner = pod.controller, selector(of: owner, in: pod.namespace) == nil,
            ["StatefulSet", "ReplicaSet", "ReplicationController"].contains(owner.kind),
            version == .v117 || pod.spec.topologySpreadConstraints.isEmpty
        else { return nil }
        return owner
    }
}

extension SpreadConstraint {
    /// The domains among the scored nodes, with the matching pods of all eligible nodes. A hostname constraint counts
    /// node by node instead.
    fileprivate func domains(
        _ cycle: ScoringCycle, scored: [Bool], requiresAllKeys: Bool, constraints: [SpreadConstraint]
    ) -> [(value: String, count: Int)] {
        guard topologyKey != Zone.hostname else { return [] }
        var domains: [(value: String, count: Int)] = []
        for (index, node) in cycle.feasible.enumerated() where scored[index] {
            // Under the defaults, nodes without the label form a domain with an empty value, as in upstream's map.
            let value = node.node.labels[topologyKey] ?? ""
            if !domains.contains(where: { $0.value == value }) { domains.append((value: value, count: 0)) }
        }
        for node in cycle.snapshot.nodes {
            if requiresAllKeys, !constraints.allSatisfy({ node.node.labels[$0.topologyKey] != nil }) { continue }
            guard counts(node.node, for: cycle.pod) else { continue }
            let value = node.node.labels[topologyKey] ?? ""
            guard let domain = domains.firstIndex(where: { $0.value == value }) else { continue }
            domains[domain].count += matching(in: node, namespace: cycle.pod.namespace)
        }
        return domains
    }
}
