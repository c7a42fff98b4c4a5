import Kubernetes
import Recording
import RedisCluster
import RedisText
import SystemModel

/// The cluster that the recorder sees now, as a model from which `LiveSurvival` decides which losses of a worker or
/// zone it survives. It has no latencies or workload. Servers are numbered with the masters first, in shard order.
struct ObservedModel {
    /// Why no model can be made.
    struct Unknown: Error { let reason: String }

    private(set) var model: SystemModel
    private let liveState: LiveClusterState
    /// The zero-based shard number of each master.
    private let shards: [NodeName: Int]

    init(_ liveState: LiveClusterState, _ placement: LiveSurvival.Placement) throws(Unknown) {
        guard !liveState.isBlind, !liveState.shards.isEmpty else { throw Unknown(reason: "no server answers") }
        let masters = liveState.shards.map(\.master)
        let shards = Dictionary(masters.enumerated().map { ($0.element, $0.offset) }) { first, _ in first }
        let replicas = try Self.replicas(of: liveState, shards)
        let ids = masters + replicas.map(\.id)
        self.liveState = liveState
        self.shards = shards
        // One server's version and settings represent the cluster. The other servers record only their differences.
        let reference = ids.lazy.compactMap { liveState.servers[$0]?.found }.first
        let commonSettings = reference?.configuration ?? []
        let version = reference.flatMap { ServerVersion(product: $0.product, version: $0.version) }
        let engine = version.map(Engine.nearest) ?? .redis70
        model = SystemModel(
            name: "live", engine: engine, conf: engine.defaults,
            shape: ClusterShape(masters: masters.count, attachments: replicas.map(\.shard)),
            deployment: .processes(ProcessDeployment(hosts: [], placement: [], storage: .local)),
            environment: Environment())
        for setting in commonSettings {
            _ = RedisDirective.named(setting.name)?.take(&model.conf, setting.value)
        }
        model.initialState.unownedSlots = liveState.unassignedSlots
        model.evidence.roles = RoleKnowledge(.observed)
        try place(ids, placement)
        for (number, id) in ids.enumerated() {
            model.servers[number] = record(of: id, isMaster: number < masters.count, common: commonSettings)
        }
    }

    /// The running replicas. A replica that is down, or whose master owns no slots, has no effect.
    private static func replicas(
        of liveState: LiveClusterState, _ shards: [NodeName: Int]
    ) throws(Unknown) -> [(id: NodeName, shard: Int)] {
        var replicas: [(id: NodeName, shard: Int)] = []
        for line in liveState.members.sorted(by: { $0.id < $1.id }) where !line.flags.has([.failing, .noAddress]) {
            guard let server = liveState.servers[line.id], !server.rejectsRecorder else {
                throw Unknown(reason: "\(liveState.name(of: line.id)) is running, but the recorder can't query it")
            }
            guard server.answers, shards[line.id] == nil, let shard = server.ownLine?.master.flatMap({ shards[$0] })
            else { continue }
            replicas.append((line.id, shard))
        }
        return replicas
    }

    /// A server's health, settings and slot imports. Each `Fact` has an origin: `.server` if it was observed, and
    /// otherwise `.unknown`.
    private func record(of id: NodeName, isMaster: Bool, common: [ObservedServer.Setting]) -> ServerRecord {
        var record = ServerRecord()
        guard let server = liveState.servers[id], server.answers else {
            record.report(.down, from: .server)
            return record
        }
        if isMaster || server.isInSync {
            record.report(.ready, from: .server)
        } else if server.fields["master_link_status"] == nil {
            record.health.origin = .unknown
        } else {
            record.report(.cannotTakeOver(.linkDown), from: .server)
        }
        let settings = server.found?.configuration ?? []
        record.configuration = settings.isEmpty ? .unknown : .server
        for setting in settings where settings != common && !common.contains(setting) {
            record.set(setting.name, to: Fact(setting.value, .server))
        }
        // The flag shows a change sooner than CONFIG GET does.
        if !server.mayFailOver { record.set("cluster-replica-no-failover", to: Fact("yes", .server)) }
        switch server.writeError {
        case .outOfMemory: record.writeRefusal = Fact(.outOfMemory, .server)
        case .cannotSave: record.writeRefusal = Fact(.cannotSave, .server)
        case .accepted, .tooFewReplicas: record.writeRefusal = Fact(nil, .server)
        case nil: record.writeRefusal = Fact(nil, .unknown)
        }
        let imports = (server.ownLine?.moves ?? []).filter { $0.direction == .importingFrom }
        let sources = imports.compactMap { shard(of: $0.node) }
        record.importsFrom = Fact(Set(sources).sorted(), .server)
        return record
    }

    /// The shard that a node is the master or a replica of.
    private func shard(of id: NodeName) -> Int? {
        if let shard = shards[id] { return shard }
        guard let master = liveState.servers[id]?.ownLine?.master else { return nil }
        return shards[master]
    }

    // MARK: Placement

    /// Sets the model's workers and zones. `ids` lists the servers in the model's order.
    private mutating func place(_ ids: [NodeName], _ placement: LiveSurvival.Placement) throws(Unknown) {
        let workerOfServer: [String?]
        var zoneByWorker: [String: String] = [:]
        switch placement {
        case .addresses: workerOfServer = try hosts(of: ids)
        case .pods(let listedAt, let listedZones):
            workerOfServer = try self.workers(of: ids, listedAt: listedAt)
            zoneByWorker = listedZones
        }
        let workerNames = Set(workerOfServer.compactMap(\.self)).sorted()
        guard !workerNames.isEmpty else { throw Unknown(reason: "no server answers") }
        let indexByWorker = Dictionary(uniqueKeysWithValues: workerNames.enumerated().map { ($0.element, $0.offset) })
        // Only a master that is down can lack a worker. Its placement has no effect, so it gets worker 0.
        var deployment = ProcessDeployment(
            hosts: workerNames, placement: workerOfServer.map { $0.flatMap { indexByWorker[$0] } ?? 0 }, storage: .local
        )
        deployment.domains = Set(workerNames.compactMap { zoneByWorker[$0] }).sorted().map { zone in
            FaultDomain(
                key: KubernetesNode.zoneKeys[0], name: zone, workers: workerNames.filter { zoneByWorker[$0] == zone })
        }
        model.deployment = .processes(deployment)
        model.evidence.placement = .server
        // A worker without a zone may be in any of them.
        model.evidence.workers = workerNames.allSatisfy { zoneByWorker[$0] != nil } ? .manifest : .unknown
    }

    /// The host of each server, derived from its address. Nil only for a server that does not answer.
    private func hosts(of ids: [NodeName]) throws(Unknown) -> [String?] {
        let members = liveState.members.filter { !$0.address.ip.isEmpty }
        let addresses = ListedAddresses(members)
        if let service = addresses.managedService {
            throw Unknown(reason: "\(service) manages these servers with its own failover rules")
        }
        guard !addresses.looksLikePods else {
            throw Unknown(reason: "the servers seem to be pods, and their workers are unknown; add --kubernetes")
        }
        let hosts = Dictionary(zip(members.map(\.id), addresses.hosts)) { first, _ in first }
        if let id = ids.first(where: { hosts[$0] == nil && liveState.servers[$0]?.answers == true }) {
            throw Unknown(reason: "the host of \(liveState.name(of: id)) is unknown")
        }
        return ids.map { hosts[$0] }
    }

    /// The worker of each server. Throws if a server has restarted since the pods were listed, because it may have
    /// moved.
    private func workers(of ids: [NodeName], listedAt: Int64?) throws(Unknown) -> [String?] {
        guard let listedAt else { throw Unknown(reason: "kubectl has not listed the pods") }
        for id in ids {
            guard let server = liveState.servers[id], server.answers else { continue }
            guard server.found?.worker != nil, server.firstSeen <= listedAt else {
                throw Unknown(reason: "the worker of \(liveState.name(of: id)) is unknown")
            }
        }
        return ids.map { liveState.servers[$0]?.found?.worker }
    }
}
