import Assessment
import Kubernetes
import RedisCluster
import Survival
import SystemModel

/// The facts about a cluster that stay the same throughout a `YearSimulation`; `Layout` has those that change. Workers
/// are indices into `workerNames`, and servers are indices into `state.servers`.
final class FixedTopology {
    /// The most calls of long commands that a year simulates on average.
    private static let longCommandsPerYear: Double = 50

    let state: ClusterState
    /// All nodes of Kubernetes in the objects' order, or all hosts.
    let workerNames: [String]
    /// The workers that have servers or could get some.
    let workers: [Int]
    /// The spot instances among the workers.
    let interruptibleWorkers: [Int]
    /// Groups of workers that fail together. Workers without a known zone are assumed to share one.
    let zones: [[Int]]
    /// By worker: its index in `zones`; -1 for a node that can't get servers.
    let zoneOfWorker: [Int]
    /// Like `zoneOfWorker`, but -1 for workers without a known zone, as the failback job sees them.
    let labelledZoneOfWorker: [Int]
    /// The servers of each shard at the start of a year.
    let shards: [[Int]]
    /// By server: it is not permanently down.
    let isAlive: [Bool]
    /// By server: it can be elected without an operator.
    let isElectable: [Bool]
    /// By server: it has its master's data, so an operator or a hook can promote it.
    let isInSync: [Bool]
    /// The worker that is also the NFS server, without which every server stops; nil if there is none.
    let storageWorker: Int?
    /// Only the quorum and the copies of each shard decide whether a loss is fatal.
    let hasPlainRules: Bool
    /// The order in which a rolling restart replaces pods.
    let restartOrder: [Int]
    let quorum: Int
    /// A shard keeps its keys if all of its servers lose power.
    let survivesPowerLoss: Bool
    /// Whether an upgrade of all workers is simulated as one event. A huge cluster without data adds up single drains
    /// instead: the whole would take minutes, and without data the drains don't affect each other.
    let simulatesUpgrades: Bool

    /// A year may have millions of calls of long commands, so only some are simulated. Each counts this many times.
    let callsPerLongCommand: Int
    private let hasLongCommands: Bool

    let operations: Operations
    let isKubernetes: Bool
    /// Whether the failback job, which periodically spreads the masters again, can act on this cluster.
    let allowsFailback: Bool
    /// Whether that job also moves replicas to other masters.
    let reassignsReplicas: Bool

    var knowsZones: Bool { state.workersWithoutZone.isEmpty }

    init(_ state: ClusterState) {
        self.state = state
        let model = state.model
        let servers = state.servers
        operations = model.environment.operations
        hasLongCommands = !model.commandsNearNodeTimeout.isEmpty
        callsPerLongCommand = 1 + Int(min(model.rate(of: .slowCommand).value, 1e12) / Self.longCommandsPerYear)
        isKubernetes = state.kubernetes != nil
        allowsFailback = state.allowsFailback
        let names = state.kubernetes?.objects.nodes.map(\.name) ?? state.workers
        let indexOfName = Dictionary(zip(names, names.indices)) { first, _ in first }
        func indices(_ workers: [String]) -> [Int] { workers.compactMap { indexOfName[$0] } }
        workerNames = names
        let workers = indices(state.workers)
        self.workers = workers
        interruptibleWorkers = indices(state.interruptibleWorkers)

        let labelledZones = model.evidence.workers.isKnown ? state.zones.map { indices($0.workers) } : []
        let workersWithoutZone = Set(workers).subtracting(labelledZones.joined()).sorted()
        zones = workersWithoutZone.isEmpty ? labelledZones : labelledZones + [workersWithoutZone]
        zoneOfWorker = Self.groupOfMember(zones, count: names.count)
        labelledZoneOfWorker = Self.groupOfMember(labelledZones, count: names.count)

        shards = state.situations.likeliest.shards.map { $0.sorted() }
        reassignsReplicas = model.reassignsReplicas
        quorum = Quorum(of: shards.count).size
        isAlive = servers.map { $0.health.value != .down }
        isElectable = servers.map { $0.health.value == .ready && !$0.conf.value.replicaNoFailover }
        isInSync = servers.map { [.ready, .cannotTakeOver(.noFailover)].contains($0.health.value) }
        if let pods = state.kubernetes, pods.dataOnNFS, let node = pods.nfsServerNode, state.workers.contains(node) {
            storageWorker = indexOfName[node]
        } else {
            storageWorker = nil
        }
        hasPlainRules = servers.allSatisfy { server in
            server.writeRefusal.value == nil && server.blockingImports.value.isEmpty
                && server.conf.value.minReplicasToWrite == 0
        }
        let persistsData = servers.allSatisfy { $0.conf.value.appendOnly || $0.conf.value.savePoints }
        let filesOutlivePods = state.kubernetes?.files.allSatisfy { $0.dataset >= .worker } ?? true
        survivesPowerLoss = persistsData && filesOutlivePods
        let isHugeWithoutData = SampleSize(model).isHuge && model.environment.process.loadsNothing
        simulatesUpgrades = state.kubernetes != nil && !isHugeWithoutData
        let seats = state.kubernetes?.roster.seats ?? []
        // A StatefulSet replaces its pods from the highest ordinal down.
        restartOrder = seats.indices.sorted { (seats[$0].ordinal, $0) > (seats[$1].ordinal, $1) }
    }

    /// For each of `count` members, the index of its group, or -1 if it is in none.
    static func groupOfMember(_ groups: [[Int]], count: Int) -> [Int] {
        var result = Array(repeating: -1, count: count)
        for (index, group) in groups.enumerated() { for member in group { result[member] = index } }
        return result
    }

    /// The number of workers, zones or servers that a rate applies to.
    func units(of cause: EventRate.Cause) -> Int {
        switch cause {
        case .workerFailure: workers.count
        case .zoneFailure: zones.count
        case .workerUpgrade, .rollingRestart: 1
        case .serverCrash: state.servers.count
        case .spotInterruption: interruptibleWorkers.count
        // An NFS server that is also a worker fails as that worker.
        case .nfsFailure: state.model.hasSingleNFSServer && storageWorker == nil ? 1 : 0
        case .slowCommand: hasLongCommands ? 1 : 0
        }
    }
}
