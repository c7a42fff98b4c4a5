package import ClusterModel
import DiscreteEvent
import Kubernetes
import Survival
package import SystemModel

/// Planned maintenance of the pods.
package enum Maintenance: Sendable, Equatable {
    /// Restarts all StatefulSets at once.
    case rollingRestart
    /// Restarts one StatefulSet after another.
    case restartInTurn
    /// One worker, or all of a zone at once.
    case drain(workers: [String])
    /// Drains workers one after another.
    case upgrade(workers: [String])

    package var action: Action {
        switch self {
        case .rollingRestart: Fault.rollingRestart.action
        case .restartInTurn: Fault.restartInTurn.action
        case .drain(let workers): .drain(.union(workers.map { .node($0) }))
        case .upgrade(let workers): Fault.upgrade(workers).action
        }
    }

    /// The time in which an upgrade waits for its workers, ns.
    package func waitingTime(_ model: SystemModel) -> Int64 {
        guard case .upgrade(let workers) = self else { return 0 }
        return Int64(workers.count) * UpgradeProcedure(model).timeBetweenDrains
    }

    /// The expected duration, ns: the pods' turns in sequence, at least a minute each, plus time to recover.
    package static func horizon(_ model: SystemModel) -> Int64 {
        let settling = StandardFaults(model).horizon
        let minimum = settling + Int64(model.shape.nodes) * 60_000_000_000
        guard case .kubernetes(let deployment) = model.deployment else { return minimum }
        let fullCopy = model.environment.process.fullCopy.quantile(0.99)
        return max(minimum, settling + Int64(fullCopy) + PodReplacementTime(model, deployment).all)
    }

    /// Pods that keep restarting are watched for this long, ns.
    package static func longestHorizon(_ model: SystemModel) -> Int64 { 8 * horizon(model) }
}

/// The pods that maintenance has to replace, and whether it has replaced them.
package struct MaintenanceGoal: Sendable {
    package let work: Maintenance
    package let deployment: KubernetesDeployment

    package init(work: Maintenance, deployment: KubernetesDeployment) {
        self.work = work
        self.deployment = deployment
    }

    package var isDrain: Bool { if case .drain = work { true } else { false } }

    package var isUpgrade: Bool { if case .upgrade = work { true } else { false } }

    /// No set's update strategy replaces any pod.
    package var replacesNoPod: Bool { !isDrain && !isUpgrade && podsToRestart.isEmpty }

    /// The pods that a rolling update replaces: none under OnDelete, and none below a partition.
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

    /// Whether the maintenance has finished by the end of a run: all workers are upgraded, all pods are restarted and
    /// none is stuck, or all pods of the drained workers are evicted. `victims` lists the pods that were stopped.
    package func isReached(_ outcome: Outcome, _ simulation: ClusterSimulation) -> Bool {
        if isUpgrade { return !simulation.isUpgradingWorkers }
        guard case .drain(let names) = work else {
            return !replacesNoPod && !outcome.missing.contains(.pod)
                && podsToRestart.allSatisfy(outcome.victims.contains)
        }
        return !deployment.roster.seats.indices.contains { pod in
            isOn(names, pod, simulation) && !outcome.victims.contains(pod)
        }
    }

    private func isOn(_ workers: [String], _ pod: Int, _ simulation: ClusterSimulation) -> Bool {
        let worker = simulation.worker(of: pod)
        let nodes = deployment.objects.nodes
        return nodes.indices.contains(worker) && workers.contains(nodes[worker].name)
    }
}
