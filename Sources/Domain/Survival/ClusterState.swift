import Kubernetes
package import RedisCluster
import Synchronization
package import SystemModel

/// The facts that decide whether a cluster survives a fault. Each `Fact` pairs a value with its origin, such as a
/// server's reply, a file or an assumption. The rules that use them are in Decision.swift and LossRule.swift.
///
/// The state is immutable. It is a class because the rules use it in inner loops, where copies of the model are too
/// slow.
package final class ClusterState: Sendable {
    package struct Server: Sendable {
        /// The pod's name or the server's address. Unlike its number, it stays the same when roles change.
        package let id: String
        /// Nil for a pod without a worker, and if the scheduler places the pods.
        package let worker: Fact<String?>
        package let zone: Fact<String?>
        package let role: Fact<Role>
        package let health: Fact<Health>
        package let conf: Fact<RedisConf>
        package let writeRefusal: Fact<WriteRefusal?>
        /// Shards from which this master is importing a slot that a failover of either side would leave half open.
        package let blockingImports: Fact<[Int]>
    }

    package enum Role: Sendable, Equatable {
        case master
        case replica(of: String)
    }

    package let model: SystemModel
    /// With `--strict`, a verdict that depends on an assumption is undecided.
    package let isStrict: Bool
    /// By server number. The masters come first, so server `n` is the master of shard `n` in the input.
    package let servers: [Server]
    /// The workers or hosts that have servers, or could get some.
    package let workers: [String]
    /// The workers that can take a pod now. Without Kubernetes, all hosts.
    package let usableWorkers: [String]
    /// All zones, including those that `domains` omits.
    package let zones: [FaultDomain]
    /// The zones and racks. A level is omitted if it has only one domain, has only one worker in each, or repeats
    /// another level.
    package let domains: [FaultDomain]
    /// The placements and roles that the simulation begins with, and their probabilities.
    package let situations: Situations
    /// The constraints on where the scheduler may put the pods; nil if the placement is known.
    let placementRules: PlacementRules?
    /// The results of `likeliestHarm`, which may look at thousands of situations.
    private let cachedHarms = Mutex<[Fault: Harm?]>([:])
    /// Caches `assumptions`. Each verdict asks for them, and a large cluster has thousands of verdicts.
    private let cachedAssumptions = Mutex<[MissingEvidence]?>(nil)
    /// Caches `presentHarm`. The outer nil means not computed yet, and the inner nil means no harm.
    let knownPresentHarm = Mutex<Harm??>(nil)

    package init(_ model: SystemModel, isStrict: Bool = false) {
        self.model = model
        self.isStrict = isStrict
        let evidence = model.evidence
        // The worker of each server, by server number. The list is nil if the scheduler places the pods.
        let placement: [String?]?
        switch model.deployment {
        case .processes(let processes):
            workers = processes.hosts
            usableWorkers = processes.hosts
            placement = processes.placement.map { processes.hosts[$0] }
        case .kubernetes(let kubernetes):
            placement = kubernetes.placement
            usableWorkers = kubernetes.usableWorkers
            // A cordoned worker keeps its pods.
            let inUse = Set((placement ?? []).compactMap(\.self)).union(usableWorkers)
            workers = kubernetes.objects.nodes.map(\.name).filter(inUse.contains)
        }
        zones = model.zones
        domains = model.faultDomains
        situations = Situations(model)
        placementRules = evidence.placement == .unknown ? PlacementRules(model) : nil
        var zoneNameByWorker: [String: String] = [:]
        for zone in zones {
            for worker in zone.workers where zoneNameByWorker[worker] == nil { zoneNameByWorker[worker] = zone.name }
        }
        servers = (0..<model.shape.nodes).map { number in
            let record = model.servers[number]
            let worker = placement?[number]
            let zone = worker.flatMap { zoneNameByWorker[$0] }
            let role = model.shape.master(of: number).map { Role.replica(of: model.name(ofProcess: $0)) } ?? .master
            let zoneOrigin: Origin = zone == nil ? .unknown : min(evidence.placement, evidence.workers)
            return Server(
                id: model.name(ofProcess: number),
                worker: Fact(worker, evidence.placement),
                zone: Fact(zone, zoneOrigin),
                role: Fact(role, evidence.roles.origin),
                health: record.health,
                conf: Fact(model.conf(of: number), record.configuration),
                writeRefusal: Fact(model.writeRefusal(of: number), record.writeRefusal.origin),
                blockingImports: Fact(model.blockingImports(of: number), record.importsFrom.origin))
        }
    }

    /// The harm in the likeliest situation that has one.
    package func likeliestHarm(of fault: Fault) -> Harm? {
        if let cached = cachedHarms.withLock({ $0[fault] }) { return cached }
        let firstHarm = situations.all.lazy.compactMap { self.harm(of: fault, in: $0.situation) }.first
        cachedHarms.withLock { $0[fault] = .some(firstHarm) }
        return firstHarm
    }

    package var kubernetes: KubernetesDeployment? { model.kubernetes }

    /// Whether it is known which servers are masters. Without replicas, all of them are.
    package var knowsRoles: Bool { model.evidence.roles.origin.isKnown || !model.shape.isReplicated }

    /// Whether the evidence covers the placement. `situations.isKnown` only says that the model has a fixed one.
    package var knowsPlacement: Bool { placementRules == nil }

    /// The workers with a server on them; all of them if the scheduler places the pods.
    package var occupiedWorkers: [String] {
        guard situations.isKnown else { return workers }
        let occupied = Set(servers.compactMap(\.worker.value))
        return workers.filter(occupied.contains)
    }

    /// The workers that could take a pod, and are known to have none.
    package var emptyWorkers: [String] {
        guard kubernetes != nil, knowsPlacement else { return [] }
        let occupied = Set(occupiedWorkers)
        return usableWorkers.filter { !occupied.contains($0) }
    }

    /// The workers that are labelled as spot; all workers if none is.
    package var interruptibleWorkers: [String] {
        let labelled = Set(model.spotWorkers)
        return labelled.isEmpty ? workers : workers.filter(labelled.contains)
    }

    /// Occupied workers whose zone the input does not show.
    package var workersWithoutZone: [String] {
        let labelled = model.evidence.workers.isKnown ? Set(zones.flatMap(\.workers)) : []
        return occupiedWorkers.filter { !labelled.contains($0) }
    }

    /// The input shows the workers of Kubernetes, and none has a zone, as is usual in a single data centre.
    package var hasNoZones: Bool { kubernetes != nil && model.evidence.workers.isKnown && zones.isEmpty }

    /// The facts that the input can't show, and that are assumed to be normal.
    package var assumptions: [MissingEvidence] {
        if let cached = cachedAssumptions.withLock({ $0 }) { return cached }
        let running = servers.filter { $0.health.value != .down }
        let replicas = running.filter { $0.role.value != .master }
        let masters = running.filter { $0.role.value == .master }
        var assumed: [MissingEvidence] = []
        if running.contains(where: { $0.worker.origin == .assumed }) { assumed.append(.separateHosts) }
        if running.contains(where: { $0.conf.origin == .assumed }) { assumed.append(.settings) }
        if model.defect != .refusedReplicas, replicas.contains(where: { $0.health.origin == .assumed }) {
            assumed.append(.replicaSync)
        }
        if running.contains(where: { $0.writeRefusal.origin == .assumed }) { assumed.append(.writeHealth) }
        if masters.contains(where: { $0.blockingImports.origin == .assumed }) { assumed.append(.slotMigrations) }
        if kubernetes?.resource?.release.isKnown == false { assumed.append(.clusterOperator) }
        cachedAssumptions.withLock { [assumed] in $0 = assumed }
        return assumed
    }

    /// Every fault of a kind, such as the loss of each worker. `--fail-on` passes only if all of them are survived.
    package func faults(of kind: FaultKind) -> [Fault] {
        if kind.needsKubernetes, kubernetes == nil { return [] }
        switch kind {
        case .loseZone:
            let racks = domains.filter { $0.key == domains.first?.key }
            let occupied = Set(occupiedWorkers)
            let zonesOrRacks = zones.isEmpty ? racks : zones
            let inUse = zonesOrRacks.filter { $0.workers.contains(where: occupied.contains) }
            return inUse.map(Fault.loseDomain) + workersWithoutZone.map(Fault.loseUnknownZone)
        case .loseWorker: return occupiedWorkers.map(Fault.loseWorker)
        case .drain: return occupiedWorkers.map(Fault.drain)
        case .upgradeWorkers: return occupiedWorkers.isEmpty ? [] : [.upgrade(workers)]
        case .spotInterruption:
            return occupiedWorkers.filter(interruptibleWorkers.contains).map(Fault.spotInterruption)
        case .restartAll: return [.restartAll]
        case .rollingRestart: return [.rollingRestart]
        case .storageStall: return model.isOnNFS ? [.storageStall] : []
        case .loseNFS: return model.hasSingleNFSServer ? [.loseNFS] : []
        case .deletePod: return [.master(.deletePod, nil)]
        case .freeze: return [.master(.freeze, nil)]
        case .crash: return [.master(.crash, nil)]
        case .outOfMemory: return [.master(.outOfMemory, nil)]
        }
    }
}

extension RoleKnowledge {
    fileprivate var origin: Origin {
        switch source {
        case .observed: .server
        case .stated: .file
        case .assumed: .unknown
        }
    }
}

extension ClusterState {
    /// Whether some server's configuration could not be read.
    package var hasUnknownConfiguration: Bool { servers.indices.contains { servers[$0].conf.origin == .unknown } }
}
