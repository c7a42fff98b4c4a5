import Assessment
import Kubernetes
package import SystemModel

/// Modified copies of a model, on which proposals are simulated.
extension SystemModel {
    /// A copy with the change applied to every set of servers; the pods stay where they are.
    func changingSets(_ change: (inout StatefulSet) -> Void) -> SystemModel {
        guard case .kubernetes(var kubernetes) = deployment else { return self }
        kubernetes.changeRoster { $0.changeSets(change) }
        return configured { $0.deployment = .kubernetes(kubernetes) }
    }

    /// A copy with different scheduler rules; all pods are scheduled again.
    package func scheduled(_ change: (inout KubernetesDeployment) -> Void) -> SystemModel {
        guard case .kubernetes(var kubernetes) = deployment else { return self }
        var model = self
        kubernetes.placement = nil
        change(&kubernetes)
        model.deployment = .kubernetes(kubernetes)
        return model
    }

    /// A copy with one more worker; see `KubernetesDeployment.addWorker`.
    package func withAnotherWorker(named name: String, alone label: String? = nil) -> SystemModel {
        scheduled { $0.addWorker(named: name, alone: label) }
    }

    /// A copy with one more replica per master, with the additional pods and volumes like the existing ones.
    package func withAnotherReplica() -> SystemModel {
        var model = self
        model.shape = shape.withAnotherReplica
        // Masters keep their slots. IDs and addresses are per server, and there are more servers now.
        model.initialState = InitialClusterState()
        model.initialState.slots = initialState.slots
        model.initialState.unownedSlots = initialState.unownedSlots
        model.initialState.renumberedSlots = initialState.renumberedSlots
        switch deployment {
        case .processes(var processes):
            let hosts = max(processes.hosts.count, 1)
            let step = model.shape.replicasPerMaster
            processes.placement += (0..<shape.masters).map { (processes.placement[$0] + step) % hosts }
            model.deployment = .processes(processes)
        case .kubernetes(var kubernetes):
            kubernetes.addReplicas(to: shape)
            kubernetes.placement = nil
            kubernetes.addVolumes(shape.masters)
            model.deployment = .kubernetes(kubernetes)
        }
        return model
    }
}
