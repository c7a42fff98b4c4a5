import SystemModel

/// Describes a fault that hits many hosts without Kubernetes at once: "rack a1 loses power, with 83 servers, 41 of them
/// masters". Nil if the step's hosts are not within one fault domain.
extension ClusterSimulation {
    func losesPower(_ target: Target, _ step: Int) -> String? { describe(target, step, "loses power", "lose power") }

    func isCutOff(_ target: Target, _ step: Int) -> String? { describe(target, step, "is cut off", "are cut off") }

    private func describe(_ target: Target, _ step: Int, _ singular: String, _ plural: String) -> String? {
        guard case .processes(let deployment) = model.deployment else { return nil }
        let workers = Set(target.workers)
        guard workers.count > 1, let domain = deployment.domains.last(where: { workers.isSubset(of: $0.workers) })
        else { return nil }
        let event =
            workers.count == domain.workers.count
            ? "\(domain.displayName) \(singular)"
            : "\(workers.count) of the \(domain.workers.count) hosts in \(domain.displayName) \(plural)"
        // Each master is taken to have one slot range.
        let masters = faults.parts[step].count
        return "\(event), with \(faults.targets[step].count) servers, \(masters) of them masters"
    }
}
