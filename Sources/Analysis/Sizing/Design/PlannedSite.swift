import Capacity
import Manifests
package import Planning
package import Rollouts
package import SystemModel

/// The workers and the roles of a design: as input files for its simulation, and as steps that set up the cluster.
/// A seat is a server's position when all are sorted by zone and worker; see `ClusterLayout`.
package struct PlannedSite {
    private let design: ClusterDesign
    private let name: String
    private var layout: ClusterLayout { design.layout }

    /// The label of the workers that run the servers. Its value is the cluster's name.
    package static let poolKey = "redis-pool"

    package init(_ design: ClusterDesign, name: String) {
        self.design = design
        self.name = name
    }

    package func safeguards(for model: SystemModel) -> Safeguards {
        Safeguards(
            model, pool: (Self.poolKey, name), spreadsOverZones: layout.zones > 1,
            maxPodsPerWorker: design.maxPodsPerWorker, movesPods: design.movesPods, hasFailback: design.hasFailback)
    }

    // MARK: Files

    /// Node objects, which describe the planned workers and are not applied.
    package var workersText: String {
        let nodes = (0..<layout.workers).map { worker -> Fragment in
            let host = Fragment.string(ClusterLayout.name(ofWorker: worker))
            let labels: Fragment = [
                Safeguards.hostnameKey: host, Safeguards.zoneKey: .string("zone-\(layout.zone(ofWorker: worker) + 1)"),
                Self.poolKey: .string(name),
            ]
            let allocatable: Fragment = [
                "cpu": .string(design.worker.cpu), "memory": .string(design.worker.memory), "pods": 110,
            ]
            return [
                "apiVersion": "v1", "kind": "Node", "metadata": ["name": host, "labels": labels],
                "status": ["allocatable": allocatable],
            ]
        }
        return Fragment.file(of: nodes, comments: ["The planned workers, for Rehearse. Don't apply this file."])
    }

    /// The `spec` of environment.yaml: the first pods are the masters, and each pod is on its planned worker.
    package func environment(statefulSet: String) -> Fragment {
        let situation = layout.situation
        let seats = situation.masters + situation.replicas
        let replicaShards = situation.replicas.compactMap { seat in situation.shards.firstIndex { $0.contains(seat) } }
        let placement = seats.enumerated().map { pod, seat in
            Fragment.Entry("\(statefulSet)-\(pod)", .string(situation.workers[seat] ?? ""))
        }
        let shape: [Fragment.Entry] = [
            .init("masters", .plain("\(layout.shards)")), .init("replicasPerMaster", .plain("\(layout.replicas)")),
            .init("follows", .list(replicaShards.map { .plain("\($0)") })),
        ]
        return ["cluster": .map(shape), "kubernetes": ["placement": .map(placement)]]
    }

    // MARK: Steps

    /// "3 workers in 3 zones, each with 2 cores and 9Gi allocatable"
    package var workerSummary: String {
        let zones = layout.zones > 1 ? " spread evenly over \(layout.zones) zones" : ""
        return "\(layout.workers) workers\(zones), each with \(design.worker.summary)"
    }

    package var workerCheck: RolloutStep {
        .requireWorkers(
            label: Self.poolKey, value: name, count: layout.workers, zones: layout.zones, summary: workerSummary)
    }

    package var seats: [RolloutStep.Seat] {
        let shards = layout.situation.shards
        return layout.seats.enumerated().map { seat, worker in
            let master = shards.first { $0.contains(seat) }?.first ?? seat
            return RolloutStep.Seat(zone: layout.zone(ofWorker: worker), worker: worker, master: master)
        }
    }

    /// The steps that create the cluster and assign the roles.
    ///
    /// - Parameter createsCluster: false if the chart creates the cluster.
    package func formation(createsCluster: Bool) -> [RolloutStep] {
        let assignment = RolloutStep.assignRoles(seats: seats)
        return createsCluster ? [.createCluster(replicas: layout.replicas), assignment] : [assignment]
    }
}
