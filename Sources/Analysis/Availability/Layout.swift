import Survival
import SystemModel

/// The placement and roles at one moment of a year, and the protocol's rules about them.
struct Layout {
    /// By server; -1 for a pod that no worker takes.
    var workerOfServer: [Int]
    /// By shard.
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

    /// Exchanges replicas as the failback job does, and returns whether any has moved. Every server must have a worker.
    mutating func separateShards(_ site: FixedTopology) -> Bool {
        let workers = workerOfServer
        let hasZones = site.state.zones.count > 1
        func location(_ server: Int) -> Int { hasZones ? site.zoneOfWorker[workers[server]] : workers[server] }
        guard shards.contains(where: { shard in shard.allSatisfy { location($0) == location(shard[0]) } }),
            let apart = Rearrangement(separating: situation(site), domains: site.state.zones)
        else { return false }
        assign(apart.result.shards)
        return true
    }

    func isRunning(_ server: Int, _ site: borrowing FixedTopology) -> Bool {
        let worker = workerOfServer[server]
        return worker >= 0 && !isAway[worker] && !isStopped[server] && site.isAlive[server]
    }

    func isMaster(_ server: Int) -> Bool {
        shardOfServer[server] >= 0 && masters[shardOfServer[server]] == server
    }

    func runningMasters(_ site: borrowing FixedTopology) -> Int { masters.count { isRunning($0, site) } }

    /// Some slots refuse writes.
    func isDown(_ site: borrowing FixedTopology) -> Bool {
        if runningMasters(site) < masters.count || site.storageWorker.map({ isAway[$0] }) == true { return true }
        return !site.hasPlainRules && site.state.harm(in: situation(site)) { !isRunning($0, site) } != nil
    }

    /// Whether the loss of some group of workers would stop writes until an operator acts or the group returns.
    ///
    /// - Parameter groupOfWorker: nil makes each worker its own group.
    func hasFatalGroup(_ groupOfWorker: [Int]?, _ site: borrowing FixedTopology) -> Bool {
        if site.storageWorker != nil || isDown(site) { return true }
        func group(of server: Int) -> Int { groupOfWorker?[workerOfServer[server]] ?? workerOfServer[server] }
        guard site.hasPlainRules else {
            let (situation, running) = (situation(site), workerOfServer.indices.filter { isRunning($0, site) })
            return Set(running.map(group)).contains { lost in
                site.state.harm(in: situation) { !isRunning($0, site) || group(of: $0) == lost } != nil
            }
        }
        return withUnsafeTemporaryAllocation(of: Int.self, capacity: isAway.count) { held in
            held.initialize(repeating: 0)
            for shard in masters.indices {
                let own = group(of: masters[shard])
                held[own] += 1
                let hasSuccessor = shards[shard].contains {
                    site.isElectable[$0] && isRunning($0, site) && group(of: $0) != own
                }
                if !hasSuccessor || masters.count - held[own] < site.quorum { return true }
            }
            return false
        }
    }

    /// Servers that can't take over have no worker, as in every situation.
    func situation(_ site: borrowing FixedTopology) -> Situation {
        let workers = workerOfServer.indices.map { server -> String? in
            let counts = site.state.servers[server].health.value == .ready || isMaster(server)
            return counts && workerOfServer[server] >= 0 ? site.workerNames[workerOfServer[server]] : nil
        }
        let ordered = zip(masters, shards).map { master, servers in [master] + servers.filter { $0 != master } }
        return Situation(workers: workers, shards: ordered)
    }
}
