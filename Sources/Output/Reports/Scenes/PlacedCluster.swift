import Results
import SystemModel
import Wording

/// A placement, and the outcome of losing some workers by the protocol's rules: which replicas are elected, and which
/// slots are lost.
/// `AdvicePage` draws its `scene`, in which workers are called machines.
struct PlacedCluster {
    private(set) var scene = ClusterScene()
    /// With cluster-require-full-coverage, no server accepts writes while some slots have no master.
    private let needsEverySlot: Bool

    /// Nil if the result has no slots or no servers.
    ///
    /// - Parameter servers: the placement's own servers, or those of a proposal.
    init?(_ placement: AssumedPlacement, servers: [AssumedPlacement.Server], zones: [ZoneLoss]) {
        guard let slots = placement.slots, !slots.isEmpty, !servers.isEmpty else { return nil }
        needsEverySlot = placement.fullCoverage != false
        for server in servers {
            let machine = server.machine.map { name in
                scene.machines.firstIndex { $0.name == name } ?? addWorker(name, zones)
            }
            scene.servers.append(
                ClusterScene.Server(
                    name: server.server ?? "", shard: server.shard + 1, isMaster: server.master, machine: machine))
        }
        scene.sortMachines()
        scene.slots = slots.map { ClusterScene.Slots(range: $0.slots, shard: $0.shard + 1, master: nil, reply: "") }
        electMasters()
    }

    /// Adds a worker to the scene, and returns its index.
    private mutating func addWorker(_ machine: String, _ zones: [ZoneLoss]) -> Int {
        // Use only the first kind of domain: racks and others follow zones, and divide the same workers.
        let kind = zones.first?.kind
        let zone = zones.first { $0.kind == kind && $0.machines.contains(machine) }
        scene.machines.append(ClusterScene.Machine(name: machine, zone: zone?.loss.name))
        return scene.machines.count - 1
    }

    // MARK: Losses

    /// The cluster after the workers are lost permanently and elections are over.
    func losing(_ machines: [String]) -> PlacedCluster {
        var cluster = self
        for index in scene.machines.indices where machines.contains(scene.machines[index].name) {
            cluster.scene.machines[index].outage = "lost"
        }
        for index in scene.servers.indices {
            let machine = scene.servers[index].machine
            let isLost = machine.map { cluster.scene.machines[$0].outage != nil } ?? true
            if isLost {
                cluster.scene.servers[index].state = .down
            }
        }
        cluster.electMasters()
        return cluster
    }

    private var masters: [ClusterScene.Server] { scene.servers.filter(\.isMaster) }
    private var votersLeft: Int { masters.count { $0.state == .running } }
    /// The majority of the original masters, each of which has one entry in `scene.slots`.
    private var quorum: Int { Quorum(of: scene.slots.count).size }

    /// Assigns a master to each range that can have one.
    private mutating func electMasters() {
        let hasMajority = votersLeft >= quorum
        for rangeIndex in scene.slots.indices {
            let shardServers = scene.servers.indices.filter { scene.servers[$0].shard == scene.slots[rangeIndex].shard }
            let running = shardServers.filter { scene.servers[$0].state == .running }
            let master = running.first { scene.servers[$0].isMaster } ?? (hasMajority ? running.first : nil)
            if let master {
                scene.servers[master].isMaster = true
                let name = scene.servers[master].name
                scene.slots[rangeIndex].master = name.isEmpty ? "has a master" : name
                scene.slots[rangeIndex].reply = "OK"
            } else {
                scene.slots[rangeIndex].master = nil
                scene.slots[rangeIndex].reply = running.isEmpty ? "no copy is left" : "no election"
            }
        }
        let isClusterDown = !hasMajority || (needsEverySlot && !scene.unserved.isEmpty)
        guard isClusterDown else { return }
        for rangeIndex in scene.slots.indices where scene.slots[rangeIndex].master != nil {
            scene.slots[rangeIndex].master = nil
            scene.slots[rangeIndex].reply = "CLUSTERDOWN"
        }
    }

    /// The final state of the cluster, in a sentence or two.
    var verdict: String {
        let runningMasters = scene.servers.filter { $0.isMaster && $0.state == .running }.count
        let rangesWithoutCopy = scene.slots.filter { range in
            !scene.servers.contains { $0.shard == range.shard && $0.state == .running }
        }
        let lostRangesSentence =
            rangesWithoutCopy.isEmpty
            ? "" : "Slots \(rangesWithoutCopy.map(\.range).joined(separator: ", ")) have no copy left. "
        if runningMasters < quorum {
            return
                "\(lostRangesSentence)\(Phrase.count(runningMasters, "master")) of \(scene.slots.count) left, "
                + "but the quorum is \(quorum): no replica is promoted, and no slot accepts writes."
        }
        guard rangesWithoutCopy.isEmpty else {
            return needsEverySlot
                ? "\(lostRangesSentence)The others refuse writes, too (cluster-require-full-coverage)."
                : lostRangesSentence
        }
        return "Every slot accepts writes."
    }
}

extension ClusterScene {
    /// Sorts by name, so that a worker has the same position in each of several pictures.
    fileprivate mutating func sortMachines() {
        let order = machines.indices.sorted { machines[$0].name < machines[$1].name }
        machines = order.map { machines[$0] }
        for index in servers.indices {
            servers[index].machine = servers[index].machine.flatMap { order.firstIndex(of: $0) }
        }
    }
}
