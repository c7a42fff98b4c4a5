import RedisCluster
import SystemModel

/// Bounds on the result of losing a worker or a zone, over all roles and placements that the input allows. They are
/// found by counting, so their cost does not depend on the number of possibilities.
struct WorstCase {
    private let state: ClusterState
    /// Each is an upper bound on the servers that are lost.
    private let exposures: [Exposure]
    /// The servers of each shard that owns slots.
    private let shards: [[Int]]

    init(_ state: ClusterState, exposures: [Exposure]) {
        self.state = state
        self.exposures = exposures
        shards = state.situations.likeliest.shards
    }

    /// It is known which servers form a shard, though perhaps not which of them is the master.
    private var knowsShards: Bool { state.knowsRoles || state.model.evidence.roles.knowsShards }

    /// The most servers of a subset that can be lost, by the tightest bound.
    private func maxLost(where isIncluded: (Int) -> Bool) -> Int {
        exposures.map { $0.maxLost(where: isIncluded) }.min() ?? state.servers.indices.count(where: isIncluded)
    }

    private func maxLost(of servers: [Int]) -> Int { maxLost(where: Set(servers).contains) }

    /// The most running masters that can be lost.
    var masters: Int {
        if state.knowsRoles { return maxLost(of: shards.map { $0[0] }) }
        let anyServers = min(shards.count, maxLost { _ in true })
        guard knowsShards else { return anyServers }
        let exposedShards = shards.count { maxLost(of: $0) > 0 }
        return min(anyServers, exposedShards)
    }

    /// No roles and no placement make the loss fatal.
    var isSafe: Bool {
        let mayRefuseWrites = state.servers.contains {
            $0.writeRefusal.value != nil || !$0.blockingImports.value.isEmpty
        }
        return !mayRefuseWrites && keepsQuorum && keepsEveryShard
    }

    var keepsQuorum: Bool {
        // A server that is down may be a master that has not been replaced.
        let down = state.knowsRoles ? 0 : state.model.servers.down.count
        return Quorum(of: shards.count).isKept(losing: masters + down)
    }

    /// Each shard keeps a server that can be its master, and enough replicas for that master to accept writes.
    var keepsEveryShard: Bool {
        let needed = 1 + (state.servers.indices.map(state.replicasNeeded).max() ?? 0)
        guard knowsShards else {
            let smallest = shards.map(\.count).min() ?? 0
            // At worst, all of these are in the smallest shard.
            let ineligible = state.servers.indices.count(where: cannotReplaceMaster)
            let lost = maxLost { !cannotReplaceMaster($0) }
            return smallest - ineligible - lost >= needed
        }
        return shards.allSatisfy { shard in
            let eligible = shard.filter { !cannotReplaceMaster($0) }
            return eligible.count - maxLost(of: eligible) >= needed
        }
    }

    private func cannotReplaceMaster(_ server: Int) -> Bool {
        let isKnownMaster = state.knowsRoles && state.servers[server].role.value == .master
        return state.servers[server].health.value != .ready
            || (state.servers[server].conf.value.replicaNoFailover && !isKnownMaster)
    }
}
