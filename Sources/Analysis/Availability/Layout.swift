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

    func isRunning(_ server: Int, _ site: borrowing FixedTopology) -> Bool {
        let worker = workerOfServer[server]
        return worker >= 0 && !isAway[worker] && !isStopped[server] && site.isAlive[server]
    }

    func isMaster(_ server: Int, _ site: borrowing FixedTopology) -> Bool {
        site.shardOfServer[server] >= 0 && masters[site.shardOfServer[server]] == server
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
                let hasSuccessor = site.shards[shard].contains {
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
            let counts = site.state.servers[server].health.value == .ready || isMaster(server, site)
            return counts && workerOfServer[server] >= 0 ? site.workerNames[workerOfServer[server]] : nil
        }
        let shards = zip(masters, site.shards).map { master, servers in [master] + servers.filter { $0 != master } }
        return Situation(workers: workers, shards: shards)
    }
}
