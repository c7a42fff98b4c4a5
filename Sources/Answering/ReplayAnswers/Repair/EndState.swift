import ClusterModel
import Kubernetes
import LogIncidents
import LogLines
import ModelFile
import RedisCluster
import Studies
import SystemModel

/// Recreates the cluster's state at the end of the logs in the simulator: a healthy cluster with the same shards, and
/// the damage that leads from there to that state.
struct EndState {
    /// In the order of the simulated servers: the masters, and then the replicas.
    let servers: [EndServer]
    private let shape: ClusterShape
    private let slots: [[ClosedRange<Int>]]
    private let memberIDs: [Int: String]
    private let migrations: [ListedState.Migration]
    /// The servers look for each other at addresses that they no longer have.
    private let hasOldAddresses: Bool
    private let base: SystemModel

    /// Nil if the input shows no shard.
    ///
    /// - Parameter model: that of `loaded`, or else the defaults.
    init?(_ logs: ClusterLogs, _ states: [FinalState], _ loaded: LoadedModel?, model: SystemModel) {
        let known: [EndServer] = EndServer.all(in: logs, states, loaded)
        let absent: [FinalState] = states.filter { state in
            state.server == nil && state.condition == .unreachable && !known.contains { $0.name == state.name }
        }
        let found = EndShards(
            known, listed: loaded?.listedState.nodes ?? [], absent: absent, expected: model.shape.masters)
        let order: [Int] = found.shards.map(\.master) + found.shards.flatMap(\.replicas)
        guard !found.shards.isEmpty, order.sorted() == Array(found.servers.indices) else { return nil }
        servers = order.map { found.servers[$0] }
        shape = ClusterShape(
            masters: found.shards.count,
            attachments: found.shards.enumerated().flatMap { index, shard in shard.replicas.map { _ in index } })
        slots = found.shards.map(\.slots)
        memberIDs = order.enumerated().reduce(into: [:]) { $0[$1.offset] = found.memberIDs[$1.element] }
        migrations = loaded?.listedState.migrations ?? []
        hasOldAddresses =
            loaded?.model.evidence.hasStaleAddresses == true || states.contains { $0.condition == .oldAddresses }
        base = model
    }

    /// Nil if nothing is damaged, as far as the simulator can represent it.
    var damage: Damage? {
        let changes: Changes = changes
        guard changes != Changes(hasPods: changes.hasPods) else { return nil }
        // A new server must not be told to follow a master that may not exist.
        if servers.contains(where: \.isAssumed), servers.contains(where: { $0.presence == .newID }) { return nil }
        var damage = Damage(to: healthyModel, by: changes.apply)
        damage.firstIDs = memberIDs
        damage.names = servers.map(\.name)
        damage.knowsSlots = knowsSlots
        return damage
    }

    /// Nil unless the logs are those of the model's pods.
    private var kubernetes: KubernetesDeployment? { servers[0].pod == nil ? nil : base.kubernetes }

    /// Some server is taken to be well, although nothing in the input shows that.
    var assumesServers: Bool { !knowsSlots && servers.contains { $0.isUp && $0.isUnseen } }

    private var knowsSlots: Bool { slots.allSatisfy { !$0.isEmpty } }

    // MARK: The healthy cluster

    private var healthyModel: SystemModel {
        var model: SystemModel = base
        model.shape = shape
        model.servers = ServerRecords()
        model.outdatedPods = [:]
        model.defect = nil
        model.conf.clusterEnabled = true
        model.evidence.hasStaleAddresses = false
        model.initialState = initialState
        for (number, server) in servers.enumerated() {
            if let pod = server.pod { model.servers[number].directives = base.servers[pod].directives }
        }
        if let deployment = kubernetes {
            model.deployment = .kubernetes(healthy(deployment))
        } else {
            var processes = ProcessDeployment(
                hosts: servers.indices.map { "host-\($0)" }, placement: Array(servers.indices), storage: .local)
            let port: Int = servers.compactMap { $0.log?.port.flatMap { Int($0) } }.first ?? base.conf.port
            processes.names = servers.map { $0.endpoint(defaultPort: port) }
            model.deployment = .processes(processes)
        }
        return model
    }

    /// The simulation gives each master one range, and maps it back to the real slots.
    private var initialState: InitialClusterState {
        var state = InitialClusterState()
        state.busPorts = base.initialState.busPorts
        guard knowsSlots else { return state }
        var next: Int = 0
        state.slots = slots.enumerated().map { index, ranges in
            let start: Int = next
            for range in ranges {
                state.renumberedSlots.append(.init(real: range, start: next))
                next += range.count
            }
            return start...(index == slots.count - 1 ? SlotLayout.slotCount - 1 : next - 1)
        }
        return state
    }

    private func healthy(_ observed: KubernetesDeployment) -> KubernetesDeployment {
        var deployment: KubernetesDeployment = observed
        let seats: [PodRoster.Seat] = servers.compactMap(\.pod).map { observed.roster.seats[$0] }
        deployment.changeRoster { $0 = PodRoster($0.sets, order: seats) }
        let working: [KubernetesNode] = observed.objects.nodes.filter { !lostWorkers.contains($0.name) }
        // A pod without a worker was probably evicted from a cordoned one.
        let origin: String? = (working.first(where: \.unschedulable) ?? working.first ?? observed.objects.nodes.first)?
            .name
        let names: [String] = observed.objects.nodes.map(\.name)
        deployment.placement = servers.map { server in
            server.presence != .unscheduled && names.contains(server.worker ?? "") ? server.worker : origin
        }
        for index in deployment.objects.nodes.indices where lostWorkers.contains(names[index]) {
            deployment.objects.nodes[index].ready = true
            // The cloud has not removed its Node.
            deployment.objects.nodes[index].providerID = nil
            deployment.objects.nodes[index].taints.removeAll {
                ["node.kubernetes.io/unreachable", "node.kubernetes.io/not-ready"].contains($0.key)
            }
        }
        return deployment
    }

    // MARK: The damage

    private var lostWorkers: [String] {
        let notReady: [String] = kubernetes?.objects.nodes.filter { !$0.ready }.map(\.name) ?? []
        return Set(notReady + servers.filter { $0.presence == .onLostWorker }.compactMap(\.worker)).sorted()
    }

    private var changes: Changes {
        var changes = Changes(hasPods: kubernetes != nil)
        let hasClosedWorker: Bool =
            !lostWorkers.isEmpty || kubernetes?.objects.nodes.contains(where: \.unschedulable) == true
        for (p, server) in servers.enumerated() {
            if server.losesVolume, !server.isUp { changes.losingVolume.append(p) }
            switch server.presence {
            case .onLostWorker where changes.hasPods: changes.lostWorkers = lostWorkers
            case .unscheduled where hasClosedWorker: changes.evicted.append(p)
            case .unscheduled, .cannotStart: changes.broken.append(p)
            case .silent, .onLostWorker: changes.silent.append(p)
            case .newID where server.hasData == true: changes.withoutNodesConf.append(p)
            case .newID: changes.withoutFiles.append(p)
            case .running: addTroubles(ofRunning: p, to: &changes)
            }
        }
        func server(_ id: NodeName) -> Int? {
            servers.indices.first { (memberIDs[$0] ?? servers[$0].id) == id.text }
        }
        for migration in migrations {
            guard let source = server(migration.source), let target = server(migration.target) else { continue }
            changes.openSlots[source] = target
        }
        return changes
    }

    private func addTroubles(ofRunning p: Int, to changes: inout Changes) {
        let server: EndServer = servers[p]
        if hasOldAddresses { changes.moved.append(p) }
        if server.condition == .failedSaves { changes.failingSaves.append(p) }
        guard let master = shape.master(of: p) else { return }
        if !servers[master].isUp {
            changes.orphans.append(p)
            // It has called its master's address, and has copied the empty server there.
            let hasCopiedIt: Bool =
                servers[master].presence == .newID && servers[master].hasData != true
                && server.log?.syncedAt ?? .min > servers[master].log?.renamedAt ?? .max
            if server.hasData == false || hasCopiedIt { changes.emptyOrphans.append(p) }
        } else if server.isUnseen, servers[master].condition == .tooFewReplicas {
            changes.silent.append(p)
        } else if server.condition == .masterUnreachable, !hasOldAddresses,
            server.log?.master?.address != servers[master].address
        {
            changes.misdirected.append(p)
        }
    }

    /// The servers that each kind of damage hits, by number.
    private struct Changes: Equatable, Sendable {
        let hasPods: Bool
        var lostWorkers: [String] = []
        var evicted: [Int] = []
        var silent: [Int] = []
        var broken: [Int] = []
        var withoutFiles: [Int] = []
        var withoutNodesConf: [Int] = []
        var losingVolume: [Int] = []
        var moved: [Int] = []
        var failingSaves: [Int] = []
        /// Replicas that have not replaced their missing master, for whatever reason.
        var orphans: [Int] = []
        var emptyOrphans: [Int] = []
        /// Replicas that call an address which their master no longer has.
        var misdirected: [Int] = []
        /// The target of each source of an unfinished migration.
        var openSlots: [Int: Int] = [:]

        /// The time after which Kubernetes schedules nothing on a lost worker, s.
        private static let timeToNotReady: Double = 60

        @Sendable func apply(to control: RemoteControl) {
            func target(_ servers: [Int]) -> Target { .union(servers.map(Target.process)) }
            for p in orphans { control.configure(p) { $0.replicaNoFailover = true } }
            for (source, target) in openSlots.sorted(by: <) { control.openSlot(from: source, to: target) }
            losingVolume.forEach(control.replaceVolume)
            if !lostWorkers.isEmpty {
                control.perform(.crashNode(.union(lostWorkers.map(Target.node)), duration: nil))
                control.advance(seconds: Self.timeToNotReady)
            }
            withoutFiles.forEach(control.replaceVolume)
            withoutNodesConf.forEach(control.loseNodesConf)
            // At new addresses, they are not copied by their old replicas.
            let renamed: [Int] = withoutFiles + withoutNodesConf
            if hasPods {
                // The input does not show that an evicted server has saved its data.
                control.perform(.kill(target(evicted), restartAfter: nil, newAddress: false))
                control.perform(.deletePod(target(evicted + renamed + moved), graceSeconds: nil))
                control.perform(.freeze(target(silent), duration: nil))
                control.perform(.crashLoop(target(broken)))
            } else {
                control.perform(.kill(target(renamed + moved), restartAfter: 1, newAddress: true))
                control.perform(.kill(target(silent), restartAfter: nil, newAddress: false))
                control.perform(.freeze(target(broken), duration: nil))
            }
            emptyOrphans.forEach(control.flush)
            failingSaves.forEach(control.failSaves)
            misdirected.forEach(control.loseMasterAddress)
        }
    }
}
