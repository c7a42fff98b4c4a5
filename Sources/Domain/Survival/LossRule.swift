import RedisCluster
import Synchronization
package import SystemModel

/// The exact result of permanently losing some servers, for one placement and one assignment of roles.
///
/// Servers are given by their numbers, and a shard lists its master first. In a `Situation`, a server has no worker if
/// it is down, unscheduled, or a replica that can't take over.
extension ClusterState {
    /// The harm of losing the servers for which `isLost` is true; nil if every slot accepts writes again and has all
    /// its keys.
    package func harm(in situation: Situation, losing isLost: (Int) -> Bool) -> Harm? {
        let loss = situation.losing(isLost)
        if !loss.mastersLost.isEmpty, !loss.hasMajority { return .noQuorum }
        return harmToShards(in: situation, losing: isLost)
    }

    /// Like `harm(in:losing:)`, but ignores the quorum, as CLUSTER FAILOVER TAKEOVER does.
    func harmToShards(in situation: Situation, losing isLost: (Int) -> Bool) -> Harm? {
        var harms: [Harm] = []
        // Masters that accept writes again only if a spare replica migrates to them.
        var orphanedMasters = 0
        var spares = 0
        for (shardNumber, shard) in situation.shards.enumerated() {
            let linkedSurvivors = shard.filter { !isLost($0) && isLinked($0, in: situation) }
            let candidates = candidates(of: shard, in: situation, isLost)
            guard !candidates.isEmpty else {
                let hasStaleCandidate = shard.contains { !isLost($0) && isElectableWithStaleData($0) }
                harms.append(hasStaleCandidate ? .keysLost : .shardLost)
                continue
            }
            // In the input, the master of shard n is server n, and slot imports refer to that server. It differs from
            // `shard[0]` if the situation already includes a failover.
            let originalMaster = shardNumber
            let replacesMaster = !candidates.contains(originalMaster)
            let mayRefuseWrites = candidates.contains { servers[$0].writeRefusal.value != nil }
            if mayRefuseWrites || (replacesMaster && hasOpenSlot(shardNumber)) {
                harms.append(.writesRefused)
            }
            let replicaCount = linkedSurvivors.count - 1
            let requiredReplicas = candidates.reduce(0) { max($0, replicasNeeded(by: $1)) }
            // Only one replica migrates, and only to a master that has had replicas and has none left.
            let needsOneMigratedReplica = replicaCount == 0 && requiredReplicas == 1 && shard.count > 1
            if needsOneMigratedReplica {
                orphanedMasters += 1
            } else if replicaCount < requiredReplicas {
                harms.append(.writesRefused)
            }
            spares += spareReplicas(among: linkedSurvivors, keeping: requiredReplicas)
        }
        if orphanedMasters > spares { harms.append(.writesRefused) }
        if model.evidence.acceptsLostKeys { harms.removeAll { $0 == .keysLost } }
        // The cases are in order of precedence.
        return Harm.allCases.first(where: harms.contains)
    }

    /// The servers that may be the shard's master afterwards.
    private func candidates(of shard: [Int], in situation: Situation, _ isLost: (Int) -> Bool) -> [Int] {
        let master = shard[0]
        let survivors = shard.filter { !isLost($0) && situation.workers[$0] != nil }
        if survivors.first == master { return [master] }
        return survivors.filter { !servers[$0].conf.value.replicaNoFailover }
    }

    /// The server is a master, or a replica that acknowledges writes, even one that must not fail over.
    private func isLinked(_ server: Int, in situation: Situation) -> Bool {
        if situation.workers[server] != nil { return true }
        return servers[server].health.value == .ready && servers[server].worker.value != nil
    }

    /// With `cluster-replica-validity-factor 0`, a replica without a link to its master is elected too.
    private func isElectableWithStaleData(_ server: Int) -> Bool {
        guard case .cannotTakeOver(let replicaProblem) = servers[server].health.value else { return false }
        let conf = servers[server].conf.value
        return replicaProblem.isOnlyStaleData && conf.replicaValidityFactor == 0 && !conf.replicaNoFailover
    }

    /// The shard is the source or the target of a migration that its failover would leave half open.
    private func hasOpenSlot(_ shard: Int) -> Bool {
        !servers[shard].blockingImports.value.isEmpty
            || (0..<model.shape.masters).contains { servers[$0].blockingImports.value.contains(shard) }
    }

    func replicasNeeded(by server: Int) -> Int { servers[server].conf.value.replicasNeeded }

    /// Replicas that can migrate to a master that has lost all of its own (clusterHandleSlaveMigration).
    private func spareReplicas(among linkedSurvivors: [Int], keeping requiredReplicas: Int) -> Int {
        guard linkedSurvivors.allSatisfy({ servers[$0].conf.value.allowReplicaMigration }) else { return 0 }
        let barrier = linkedSurvivors.reduce(0) { max($0, servers[$1].conf.value.migrationBarrier) }
        let replicaCount = linkedSurvivors.count - 1
        return max(0, replicaCount - max(barrier, requiredReplicas))
    }

    /// Masters that own slots and are unresponsive according to CLUSTER NODES.
    package var silentMasters: [Int] {
        let originalMasters = situations.likeliest.shards.indices
        return originalMasters.filter { servers[$0].health == Fact(.down, .server) }
    }

    /// The harm before any fault, with the roles and placement that the simulation uses.
    package var presentHarm: Harm? {
        if let cached = knownPresentHarm.withLock({ $0 }) { return cached }
        let harm = findPresentHarm()
        knownPresentHarm.withLock { $0 = .some(harm) }
        return harm
    }

    private func findPresentHarm() -> Harm? {
        guard situations.isKnown || !model.servers.down.isEmpty else {
            // Pods that the scheduler can't place are a result of each run, not a state of the cluster. So each server
            // gets a worker of its own here.
            let placed = Situation(workers: servers.map(\.id), shape: model.shape).counting(model)
            return harm(in: placed) { _ in false }
        }
        return harm(in: situations.likeliest) { _ in false }
    }
}
