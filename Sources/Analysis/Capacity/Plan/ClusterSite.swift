import Kubernetes
import RedisCluster
package import SystemModel

/// The placement and roles of the servers, and the resources of workers and pods. It gives `CapacityModel` the same
/// view of a cluster with or without Kubernetes.
package struct ClusterSite: Sendable {
    package struct Worker: Sendable, Equatable {
        package var name: String
        /// The allocatable memory; nil if unknown.
        package var memoryBytes: Double?
        package var cores: Double?
        // Bytes of memory that unrelated pods request on this worker.
        package var requestedByOthers: Double
        package var coresRequestedByOthers = 0.0
        /// The size of the disk shared by its servers; nil if they have volumes, or if it is unknown.
        package var diskBytes: Double?

        /// The memory that other pods leave for the servers.
        package var room: Double? { memoryBytes.map { max(1, $0 - requestedByOthers) } }
    }

    package struct Server: Sendable, Equatable {
        package var name: String
        package var shard: Int
        package var isMaster: Bool
        /// Index into `workers`; nil for an unschedulable pod.
        package var worker: Int?
        /// The other workers on which the pod can be recreated; empty without Kubernetes.
        package var fallbackWorkers: Set<Int> = []
        /// Pods of this kind never share a worker, so each worker takes at most one displaced pod.
        package var isApart = false
    }

    package let workers: [Worker]
    /// The servers with their roles before any failover.
    package let servers: [Server]
    /// A pod's bytes and cores, if its manifest states them; the smallest of several StatefulSets.
    package let memoryRequest: Double?
    package let memoryLimit: Double?
    package let coreRequest: Double?
    package let coreLimit: Double?
    /// The fraction of a core that a busy server thread gets, given that limit and busy neighbours.
    package let coreShare: Double
    package let onNFS: Bool
    let keepsFilesInMemory: Bool
    let usesHostDirectories: Bool
    private let placesPods: Bool
    /// The servers run without Kubernetes, so they are never recreated elsewhere.
    package let isBare: Bool
    /// The fraction of the slots of each shard.
    package let shardShares: [Double]

    /// - Parameter placesPods: false leaves the pods without workers, which saves the time to schedule them.
    package init(_ model: SystemModel, placesPods: Bool = true) {
        self.placesPods = placesPods
        let shape = model.shape
        let layout = model.initialState.layout(shape)
        shardShares = (0..<shape.masters).map { master in
            let slotCount = model.initialState.part(ofMaster: master).map { layout.parts[$0].count } ?? 0
            return Double(slotCount) / 16_384
        }
        switch model.deployment {
        case .processes(let deployment):
            workers = deployment.hosts.map { name in
                let host = deployment.resources[name]
                return Worker(
                    name: name, memoryBytes: host?.memoryBytes, cores: host?.cores, requestedByOthers: 0,
                    diskBytes: host?.diskBytes)
            }
            isBare = true
            keepsFilesInMemory = false
            usesHostDirectories = false
            memoryRequest = nil
            memoryLimit = nil
            coreRequest = nil
            coreLimit = nil
            coreShare = 1
            onNFS = deployment.storage == .nfs
            servers = (0..<shape.nodes).map { index in
                Server(
                    name: "process-\(index)", shard: shape.master(of: index) ?? index,
                    isMaster: shape.master(of: index) == nil, worker: deployment.placement[index])
            }
        case .kubernetes(let deployment):
            let placement = placesPods ? Self.assignment(deployment) : []
            let nodes = deployment.objects.nodes.filter { node in
                placement.contains(node.name) || (placesPods && !node.isControlPlane && !node.unschedulable)
            }
            workers = nodes.map { Self.worker($0, deployment) }
            let containers = deployment.containers
            memoryRequest = containers.compactMap(\.requests.memoryBytes).min().map(Double.init)
            memoryLimit = containers.compactMap(\.limits.memoryBytes).min().map(Double.init)
            coreRequest = containers.compactMap(\.requests.cpuMilli).min().map { Double($0) / 1000 }
            coreLimit = deployment.coreLimit
            coreShare = deployment.cores(besideBusy: model.environment.process.busyNeighbours)
            onNFS = deployment.dataOnNFS
            isBare = false
            keepsFilesInMemory = deployment.files.contains { $0.dataset == .memory }
            usesHostDirectories = deployment.files.allSatisfy(\.isInHostDirectory)
            var moves = PodMoves(deployment, placement: placement, nodes: nodes)
            servers = (0..<shape.nodes).map { index in
                let worker = placement.indices.contains(index) ? nodes.firstIndex { $0.name == placement[index] } : nil
                let mountableWorkers = worker.map { Self.mounts(of: index, on: $0, nodes, deployment) } ?? []
                return Server(
                    name: deployment.roster.name(of: index), shard: shape.master(of: index) ?? index,
                    isMaster: shape.master(of: index) == nil, worker: worker,
                    fallbackWorkers: worker.map { mountableWorkers.intersection(moves.targets(of: index, from: $0)) }
                        ?? [],
                    isApart: placesPods && moves.keepsApart(index))
            }
        }
    }

    /// The bytes for each server on the most crowded worker; nil if no worker's memory is known.
    var memoryPerServer: Double? {
        Dictionary(grouping: servers.compactMap(\.worker), by: \.self)
            .compactMap { worker, residents in workers[worker].room.map { $0 / Double(residents.count) } }.min()
    }

    /// A copy of the workload whose bandwidths are those left for one full resync. All servers of a worker may resync
    /// over its link at once, and all replicas may share the NFS server. If pods are not placed, nothing is shared.
    func resyncSpeeds(of demand: Demand) -> Demand {
        var speeds = demand
        guard placesPods else { return speeds }
        let replicas = max(1, servers.count { !$0.isMaster })
        let serversPerWorker = Dictionary(grouping: servers.compactMap(\.worker), by: \.self).values.map(\.count)
        if serversPerWorker.count > 1 {
            speeds.hardware.workerBandwidth /= Double(min(replicas, serversPerWorker.max() ?? 1))
        }
        speeds.hardware.storageBandwidth /= Double(replicas)
        return speeds
    }

    /// The other nodes that can mount the volumes of a pod.
    private static func mounts(
        of pod: Int, on worker: Int, _ nodes: [KubernetesNode], _ deployment: KubernetesDeployment
    ) -> Set<Int> {
        let ordinal = deployment.roster.seats[pod].ordinal
        let affinities = deployment.roster.set(of: pod).claims(ordinal: ordinal).compactMap { claim in
            volumeAffinity(of: claim, on: nodes[worker], deployment.objects)
        }
        return Set(
            nodes.indices.filter { index in
                index != worker && affinities.allSatisfy { terms in terms.contains { $0.matches(nodes[index]) } }
            })
    }

    /// The nodes that can mount a claim's volume: the bound one, or the one it gets if its pod runs on `node`. Nil
    /// means all nodes.
    private static func volumeAffinity(
        of claim: PersistentVolumeClaim, on node: KubernetesNode, _ objects: ClusterObjects
    ) -> [NodeSelectorTerm]? {
        let boundVolume = objects.persistentVolumes.first {
            $0.claim?.name == claim.name && $0.claim?.namespace == claim.namespace
        }
        if let volume = boundVolume ?? VolumeBinder.candidates(for: claim, in: objects, on: node).first {
            return volume.nodeAffinity
        }
        return VolumeBinder.storageClass(of: claim, in: objects)?.reach.affinity(to: node)
    }

    /// The node of each pod: as the model pins it, else where the scheduler most likely puts it.
    private static func assignment(_ deployment: KubernetesDeployment) -> [String?] {
        if let placement = deployment.placement { return placement }
        return deployment.likelyPlacements.outcomes.first?.assignment.map(\.node) ?? []
    }

    private static func worker(_ node: KubernetesNode, _ deployment: KubernetesDeployment) -> Worker {
        let unrelatedPods = deployment.objects.pods.filter { pod in
            pod.nodeName == node.name && !pod.isFinished && !deployment.roster.owns(pod)
        }
        let requests = unrelatedPods.map { $0.spec.requests(deployment.version) }
        // An assumed worker's resources are made up: just enough for its pods.
        return Worker(
            name: node.name, memoryBytes: node.isAssumed ? nil : Double(node.allocatable.memoryBytes),
            cores: node.isAssumed ? nil : Double(node.allocatable.cpuMilli) / 1000,
            requestedByOthers: requests.reduce(0) { $0 + Double($1.memoryBytes) },
            coresRequestedByOthers: requests.reduce(0) { $0 + Double($1.cpuMilli) / 1000 })
    }

    /// The servers that survive the loss of some workers, with their roles after failover.
    package func servers(without lost: Set<Int>) -> [Server] {
        guard !lost.isEmpty else { return servers }
        var survivors = servers.filter { $0.worker.map(lost.contains) != true }
        var hasMaster = [Bool](repeating: false, count: shardShares.count)
        for server in survivors where server.isMaster { hasMaster[server.shard] = true }
        for index in survivors.indices where !hasMaster[survivors[index].shard] {
            survivors[index].isMaster = true
            hasMaster[survivors[index].shard] = true
        }
        return survivors
    }

    /// The number of shards that lose all their servers with these workers.
    package func shardsLost(without lost: Set<Int>) -> Int {
        var hasSurvivor = [Bool](repeating: false, count: shardShares.count)
        for server in servers where server.worker.map(lost.contains) != true { hasSurvivor[server.shard] = true }
        return hasSurvivor.count { !$0 }
    }
}
