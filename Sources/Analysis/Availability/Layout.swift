import Survival
import SystemModel

/// The placement and roles at one moment of a `YearSimulation`, and whether Redis Cluster accepts writes with them.
/// Workers and servers have the same indices as in `FixedTopology`.
struct Layout {
    /// By server; -1 for a pod that no worker takes.
    var workerOfServer: [Int]
    /// By shard: the server that is its master.
    var masters: [Int]
    /// By worker: it has no power, or reboots.
    var isAway: [Bool]
    /// By server: it crashed and has no Kubernetes to restart it, or it is a replica that has lost its master's
    /// address.
    var isStopped: [Bool]
    /// The servers of each shard.
    private(set) var shards: [[Int]] = []
    /// By server; -1 for a master without slots.
    private(set) var shardOfServer: [Int] = []

    init(workerOfServer: [Int], masters: [Int], isAway: [Bool], shards: [[Int]]) {
        self.workerOfServer = workerOfServer
        self.masters = masters
        self.isAway = isAway
        isStopped = workerOfServer.map { _ in false }
        assign(shards)
    }

    private mutating func assign(_ members: [[Int]]) {
        shards = members.map { $0.sorted() }
        shardOfServer = FixedTopology.groupOfMember(shards, count: workerOfServer.count)
    }

    /// If all servers of a shard share a zone (or a worker, without zones), exchanges replicas between shards as the
    /// failback job does. Returns whether any replica has moved. Every server must have a worker.
    mutating func separateShards(_ topology: FixedTopology) -> Bool {
        let workers = workerOfServer
        let hasZones = topology.state.zones.count > 1
        func location(_ server: Int) -> Int { hasZones ? topology.zoneOfWorker[workers[server]] : workers[server] }
        guard shards.contains(where: { shard in shard.allSatisfy { location($0) == location(shard[0]) } }),
            let rearrangement = Rearrangement(separating: situation(topology), domains: topology.state.zones)
        else { return false }
        assign(rearrangement.result.shards)
        return true
    }

    func isRunning(_ server: Int, _ topology: borrowing FixedTopology) -> Bool {
        let worker = workerOfServer[server]
        return worker >= 0 && !isAway[worker] && !isStopped[server] && topology.isAlive[server]
    }

    func isMaster(_ server: Int) -> Bool {
        shardOfServer[server] >= 0 && masters[shardOfServer[server]] == server
    }

    func runningMasters(_ topology: borrowing FixedTopology) -> Int { masters.count { isRunning($0, topology) } }

    /// Some slots refuse writes.
    func isDown(_ topology: borrowing FixedTopology) -> Bool {
        if runningMasters(topology) < masters.count { return true }
        if let storageWorker = topology.storageWorker, isAway[storageWorker] { return true }
        return !topology.hasPlainRules
            && topology.state.harm(in: situation(topology)) { !isRunning($0, topology) } != nil
    }

    /// Whether the loss of some group of workers would stop writes until an operator acts or the group returns.
    ///
    /// - Parameter groupOfWorker: nil makes each worker its own group.
    func hasFatalGroup(_ groupOfWorker: [Int]?, _ topology: borrowing FixedTopology) -> Bool {
        if topology.storageWorker != nil || isDown(topology) { return true }
        func group(of server: Int) -> Int { groupOfWorker?[workerOfServer[server]] ?? workerOfServer[server] }
        guard topology.hasPlainRules else {
            let situation = situation(topology)
            let running = workerOfServer.indices.filter { isRunning($0, topology) }
            return Set(running.map(group)).contains { lostGroup in
                topology.state.harm(in: situation) { !isRunning($0, topology) || group(of: $0) == lostGroup } != nil
            }
        }
        // Only the quorum and the copies matter. This runs after every event, so it avoids the heap.
        return withUnsafeTemporaryAllocation(of: Int.self, capacity: isAway.count) { mastersInGroup in
            mastersInGroup.initialize(repeating: 0)
            for shard in masters.indices {
                let masterGroup = group(of: masters[shard])
                mastersInGroup[masterGroup] += 1
                let hasSuccessor = shards[shard].contains {
                    topology.isElectable[$0] && isRunning($0, topology) && group(of: $0) != masterGroup
                }
                if !hasSuccessor || masters.count - mastersInGroup[masterGroup] < topology.quorum { return true }
            }
            return false
        }
    }

    /// This layout for the rules of `ClusterState`, in which a server that can't take over has no worker.
    func situation(_ topology: borrowing FixedTopology) -> Situation {
        let workers = workerOfServer.indices.map { server -> String? in
            let canServe = topology.state.servers[server].health.value == .ready || isMaster(server)
            return canServe && workerOfServer[server] >= 0 ? topology.workerNames[workerOfServer[server]] : nil
        }
        let shardsWithMasterFirst = zip(masters, shards).map { master, servers in
            [master] + servers.filter { $0 != master }
        }
        return Situation(workers: workers, shards: shardsWithMasterFirst)
    }
}
