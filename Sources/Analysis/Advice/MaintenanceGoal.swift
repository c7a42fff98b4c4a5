import ClusterModel
import Kubernetes
import SystemModel

/// Which pods a work is to replace, and whether it has.
struct MaintenanceGoal {
    let work: MaintenanceStudy.Work
    let deployment: KubernetesDeployment

    var isDrain: Bool { if case .drain = work { true } else { false } }

    /// Each set's strategy spares all of its pods.
    var isNobodyReplaced: Bool { !isDrain && podsToRestart.isEmpty }

    /// What rolling updates replace: nothing under OnDelete, and nothing below a partition.
    private var podsToRestart: [Int] {
        deployment.roster.seats.indices.filter { pod in
            switch deployment.roster.set(of: pod).updateStrategy {
            case .onDelete: false
            case .recreate: true
            case .rollingUpdate(let partition): deployment.roster.seats[pod].ordinal >= partition
            }
        }
    }

    /// The pods to be replaced or evicted, in the cluster's initial state.
    func pods(_ simulation: ClusterSimulation) -> [Int] {
        guard case .drain(let names) = work else { return podsToRestart }
        return deployment.roster.seats.indices.filter { isOn(names, $0, simulation) }
    }

    /// At the horizon a restart waits for no pod, or no pod is left on the drained worker.
    func isReached(_ outcome: Outcome, _ simulation: ClusterSimulation) -> Bool {
        guard case .drain(let names) = work else {
            return !isNobodyReplaced && !outcome.missing.contains(.pod)
                && podsToRestart.allSatisfy(outcome.victims.contains)
        }
        return !deployment.roster.seats.indices.contains { pod in
            isOn(names, pod, simulation) && !outcome.victims.contains(pod)
        }
    }

    private func isOn(_ workers: [String], _ pod: Int, _ simulation: ClusterSimulation) -> Bool {
        let machine = simulation.machine(of: pod)
        let nodes = deployment.objects.nodes
        return nodes.indices.contains(machine) && workers.contains(nodes[machine].name)
    }
}
