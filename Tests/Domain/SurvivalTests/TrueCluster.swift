import Randomness

/// A cluster of pods about which everything is known, drawn from a seed.
struct TrueCluster {
    enum Trouble: CaseIterable {
        /// The pod crashes, and CLUSTER NODES flags it `fail`.
        case down
        case noFailover
        /// Only INFO shows these two states.
        case linkDown, outOfMemory
        /// Only CONFIG GET shows it.
        case needsReplica
    }

    struct Server {
        var shard: Int
        var isMaster: Bool
        var worker = 0
        var trouble: Trouble?

        var runs: Bool { trouble != .down }
    }

    /// By pod ordinal.
    private(set) var servers: [Server] = []
    let masters: Int
    /// Nil if shards differ. Otherwise a Job in the manifests may state it.
    private(set) var replicasPerMaster: Int?
    /// By worker.
    private(set) var zones: [Int] = []
    private(set) var hasAntiAffinity = false
    /// `min-replicas-to-write` in the ConfigMap.
    private(set) var minReplicas = 0
    /// The first master is importing a slot from the second.
    private(set) var isMigrating = false

    init(seed: Int) {
        var random = RandomStream(seed: 44, runNumber: UInt64(seed), purpose: .fault, entity: 0)
        masters = [3, 3, 3, 4, 5][random.below(5)]
        replicasPerMaster = random.below(4) == 0 ? nil : [1, 1, 1, 2, 0][random.below(5)]
        for shard in 0..<masters {
            let replicas = replicasPerMaster ?? random.below(3)
            servers += (0...replicas).map { Server(shard: shard, isMaster: $0 == 0) }
        }
        place(&random)
        // Failovers have moved the roles, so they don't follow from the ordinals.
        for index in servers.indices.reversed() { servers.swapAt(index, random.below(index + 1)) }
        minReplicas = replicasPerMaster ?? 0 > 0 && random.below(6) == 0 ? 1 : 0
        isMigrating = random.below(10) == 0
        let replicas = servers.indices.filter { !servers[$0].isMaster }
        guard !replicas.isEmpty, minReplicas == 0, random.below(2) == 0 else { return }
        servers[replicas[random.below(replicas.count)]].trouble = Trouble.allCases[random.below(Trouble.allCases.count)]
    }

    private mutating func place(_ random: inout RandomStream) {
        let zoneCount = [1, 2, 3, masters, masters, masters][random.below(6)]
        let style = random.below(3)
        hasAntiAffinity = style == 0
        let workers = hasAntiAffinity ? servers.count : style == 1 ? masters : 2 + random.below(4)
        zones = (0..<workers).map { $0 % zoneCount }
        var seats = [Int](repeating: 0, count: masters)
        for index in servers.indices {
            let shard = servers[index].shard
            // The second style is tidy: a master on each worker, and its replicas on the next ones.
            let choices = [index, (shard + seats[shard]) % workers, random.below(workers)]
            servers[index].worker = choices[style]
            if hasAntiAffinity { zones[index] = (shard + seats[shard]) % zoneCount }
            seats[shard] += 1
        }
    }

    // MARK: The truth, worked out without the code under test

    var survivesAnyWorker: Bool { zones.indices.allSatisfy { worker in survives { $0.worker == worker } } }

    var survivesAnyZone: Bool { Set(zones).allSatisfy { zone in survives { zones[$0.worker] == zone } } }

    var survivesAnyMaster: Bool { (0..<masters).allSatisfy { shard in survives { $0.isMaster && $0.shard == shard } } }

    private func survives(losing isLost: (Server) -> Bool) -> Bool {
        let lostShards = servers.filter { $0.isMaster && isLost($0) }.map(\.shard)
        guard lostShards.isEmpty || 2 * (masters - lostShards.count) > masters else { return false }
        if isMigrating, lostShards.contains(1) || lostShards.contains(0) { return false }
        return (0..<masters).allSatisfy { shard in
            let linked = servers.filter { $0.shard == shard && !isLost($0) && $0.runs && $0.trouble != .linkDown }
            let heirs = linked.filter { lostShards.contains(shard) ? $0.trouble != .noFailover : $0.isMaster }
            return !heirs.isEmpty
                && heirs.allSatisfy { heir in
                    heir.trouble != .outOfMemory && linked.count > (heir.trouble == .needsReplica ? 1 : minReplicas)
                }
        }
    }
}
