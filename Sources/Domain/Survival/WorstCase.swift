import RedisCluster
import SystemModel

/// Bounds on the result of a loss over all roles and placements that the evidence allows. They are found by counting,
/// so their cost does not depend on the number of possibilities.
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

    private var knowsShards: Bool { state.knowsRoles || state.model.evidence.roles.knowsShards }

    private func most(where isIncluded: (Int) -> Bool) -> Int {
        exposures.map { $0.most(where: isIncluded) }.min() ?? state.servers.indices.count(where: isIncluded)
    }

    private func most(of servers: [Int]) -> Int { most(where: Set(servers).contains) }

    /// The most running masters that can be lost.
    var masters: Int {
        if state.knowsRoles { return most(of: shards.map { $0[0] }) }
        let anyServers = min(shards.count, most { _ in true })
        return knowsShards ? min(anyServers, shards.count { most(of: $0) > 0 }) : anyServers
    }

    /// No roles and no placement make the loss fatal.
    var isSafe: Bool {
        let hasSpecialServers = state.servers.contains {
            $0.writeRefusal.value != nil || !$0.blockingImports.value.isEmpty
        }
        return !hasSpecialServers && keepsQuorum && keepsEveryShard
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
            return smallest - state.servers.indices.count(where: cannotReplaceMaster)
                - most { !cannotReplaceMaster($0) } >= needed
        }
        return shards.allSatisfy { shard in
            let fit = shard.filter { !cannotReplaceMaster($0) }
            return fit.count - most(of: fit) >= needed
        }
    }

    private func cannotReplaceMaster(_ server: Int) -> Bool {
        let isKnownMaster = state.knowsRoles && state.servers[server].role.value == .master
        return state.servers[server].health.value != .ready
            || state.servers[server].conf.value.replicaNoFailover && !isKnownMaster
    }
}
