import Clients
import ClusterModel
import Statistics
import SystemModel

/// The load and the latency of the masters that serve during an event, at the workload's peak.
struct SurvivorLoad {
    /// Everything that a master's load depends on.
    struct Master: Hashable {
        /// The shard whose data it has.
        let shard: LoadProfile.Shard
        /// The requests for its slots, per second, including the reads that its replicas take.
        var reads: Double = 0
        var writes: Double = 0
        var readingReplicas: Int
        var hasChild: Bool
    }

    private static let roundTripsPerRun = 100_000.0

    private let capacity: CapacityModel
    private let seed: UInt64
    private let uses: [ServerUse]
    /// The cores of the smallest worker; infinite if they are unknown.
    let workerCores: Double
    private var loads: [Master: (load: Double, cores: Double)] = [:]
    private var latencies: [Master: Double] = [:]

    init(_ capacity: CapacityModel, seed: UInt64) {
        self.capacity = capacity
        self.seed = seed
        uses = capacity.uses(capacity.demand)
        workerCores = capacity.usedWorkers(uses).compactMap { capacity.site.workers[$0].cores }.min() ?? .infinity
    }

    /// Without a replica to take them, all reads come to the master.
    private func ownReads(of master: Master) -> Double {
        master.reads * (master.readingReplicas > 0 ? 1 - capacity.demand.replicaReads : 1)
    }

    /// The load of the busiest thread among a master and its replicas, as a fraction of the load that saturates it,
    /// and the cores that the master needs.
    mutating func load(of master: Master) -> (load: Double, cores: Double) {
        if let known = loads[master] { return known }
        func thread(isMaster: Bool, reads: Double) -> ServerUse.Thread {
            capacity.threadUse(
                ClusterSite.Server(name: "", shard: 0, isMaster: isMaster), reads: reads, writes: master.writes,
                connections: capacity.demand.connections.value)
        }
        let limit = capacity.site.coreLimit ?? .infinity
        let own = thread(isMaster: true, reads: ownReads(of: master))
        // A child takes half of a CPU limit: see `CPUQuota`.
        var load = max(own.leastCores + own.waiting, own.leastCores / (master.hasChild ? limit / 2 : limit))
        if master.readingReplicas > 0 {
            let reads = (master.reads - ownReads(of: master)) / Double(master.readingReplicas)
            load = max(load, thread(isMaster: false, reads: reads).leastCores / min(1, limit))
        }
        loads[master] = (load, own.leastCores)
        return (load, own.leastCores)
    }

    /// The quantile of the latency target once the master's queue is steady, in seconds at its socket.
    mutating func latency(of master: Master) -> Double {
        if let known = latencies[master] { return known }
        let demand = capacity.demand
        var use = capacity.master(of: master.shard, demand)
        // It takes the place of one of the masters that share the storage.
        use.server = uses.first(where: \.server.isMaster)?.server ?? use.server
        var setup = capacity.loadSetup(
            of: use, among: uses, connections: demand.connections.value, rewriting: master.hasChild ? 1 : 0)
        setup.servers[0] = LoadSetup.Server(reads: ownReads(of: master), writes: master.writes)
        var study = LoadStudy(setup, expectations: demand.expectations, seed: seed, runCount: 1)
        study.maxRoundTrips = Self.roundTripsPerRun
        let latency = (study.answers()?.expected.value ?? 0) / 1e9
        latencies[master] = latency
        return latency
    }

    func forkPause(of master: Master) -> Double { capacity.master(of: master.shard, capacity.demand).forkPause }
}
