import SystemModel

/// Describes a fault that hits many hosts without Kubernetes at once: "rack a1 loses power, with 83 servers, 41 of them
/// masters". Nil if the step's hosts are not within one fault domain.
extension ClusterSimulation {
    func losesPower(_ target: Target, _ step: Int) -> String? { describe(target, step, "loses power", "lose power") }

    func isCutOff(_ target: Target, _ step: Int) -> String? { describe(target, step, "is cut off", "are cut off") }

    private func describe(_ target: Target, _ step: Int, _ one: String, _ several: String) -> String? {
        guard case .processes(let deployment) = model.deployment else { return nil }
        let machines = Set(target.machines)
        guard machines.count > 1, let place = deployment.places.last(where: { machines.isSubset(of: $0.machines) })
        else { return nil }
        let what =
            machines.count == place.machines.count
            ? "\(place.displayName) \(one)"
            : "\(machines.count) of the \(place.machines.count) hosts in \(place.displayName) \(several)"
        let masters = faults.parts[step].count
        return "\(what), with \(faults.targets[step].count) servers, \(masters) of them masters"
    }
}
