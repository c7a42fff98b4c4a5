import SystemModel

/// Works out which servers a step's targets select, as far as that is known before the simulation runs.
struct TargetExtent {
    let model: SystemModel
    let names: SystemNames

    /// The servers that a target always selects; nil if that depends on chance or on earlier events.
    func processes(of target: Target) -> Set<Int>? {
        switch target {
        case .process(let index): return [index]
        case .pod(let name): return names.pods.firstIndex(of: name).map { [$0] }
        case .node(let name): return processes(on: name)
        case .all: return Set(0..<model.shape.nodes)
        case .union(let targets):
            let parts = targets.map { processes(of: $0) }
            return parts.contains(nil) ? nil : Set(parts.compactMap { $0 }.joined())
        case .masters, .replicas, .shard, .replicasOf, .sameAs, .successorOf, .workerOf: return nil
        }
    }

    private func processes(on worker: String) -> Set<Int>? {
        switch model.deployment {
        case .processes(let deployment):
            let placement = deployment.placement
            return Set(placement.indices.filter { deployment.hosts[placement[$0]] == worker })
        case .kubernetes(let deployment):
            guard let placement = deployment.placement else { return nil }
            return Set(placement.indices.filter { placement[$0] == worker })
        }
    }

    /// The servers that both targets certainly hit, in words; nil if they may be disjoint.
    func overlap(_ first: Target, _ second: Target) -> String? {
        if let worker = first.workers.first(where: second.workers.contains) { return "node \(worker)" }
        guard let left = processes(of: first), let right = processes(of: second),
            let shared = left.intersection(right).min()
        else { return nil }
        return names.isKubernetes ? "pod \(names.pods[shared])" : "process \(shared)"
    }

    /// Whether the target selects only masters, judging by the initial roles.
    func isMastersOnly(_ target: Target) -> Bool {
        if case .masters = target { return true }
        return processes(of: target).map { !$0.isEmpty && $0.allSatisfy { $0 < model.shape.masters } } ?? false
    }
}
