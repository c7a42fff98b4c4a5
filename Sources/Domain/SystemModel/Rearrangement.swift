/// New masters for replicas (CLUSTER REPLICATE), without moving any server. `Promotions` changes roles within shards.
package struct Rearrangement: Sendable, Equatable {
    /// A replica and its new master.
    package struct Move: Sendable, Equatable {
        package let replica: Int
        package let master: Int
    }

    package let moves: [Move]
    package let result: Situation

    /// Reassigns replicas so that as few shards as possible are confined to one worker or one domain; nil if nothing
    /// improves. Replicas are swapped in pairs until no swap helps, which is optimal for one replica per master and one
    /// topology.
    package init?(separating situation: Situation, domains: [FaultDomain] = []) {
        var shards = situation.shards
        let replicaPositions = shards.indices.flatMap { shard in
            shards[shard].indices.dropFirst().map { (shard: shard, position: $0) }
        }
        // Each server's location, by level (worker, zone, rack) and then by server number.
        let locationsByLevel = situation.faultDomains(in: domains)
        // The number of levels (worker, zone, rack) at which all servers of the shard are in one place.
        func confinement(_ shard: [Int]) -> Int {
            locationsByLevel.count { location in shard.allSatisfy { location[$0] == location[shard[0]] } }
        }
        var didSwap = true
        while didSwap {
            didSwap = false
            for (index, one) in replicaPositions.enumerated() {
                for other in replicaPositions[(index + 1)...] where other.shard != one.shard {
                    var oneShard = shards[one.shard]
                    var otherShard = shards[other.shard]
                    let before = confinement(oneShard) + confinement(otherShard)
                    guard before > 0 else { continue }
                    swap(&oneShard[one.position], &otherShard[other.position])
                    guard confinement(oneShard) + confinement(otherShard) < before else { continue }
                    shards[one.shard] = oneShard
                    shards[other.shard] = otherShard
                    didSwap = true
                }
            }
        }
        func totalConfinement(_ shards: [[Int]]) -> Int { shards.reduce(0) { $0 + confinement($1) } }
        guard totalConfinement(shards) < totalConfinement(situation.shards) else { return nil }
        result = Situation(workers: situation.workers, shards: shards)
        moves = zip(situation.shards, shards).flatMap { before, after in
            after.dropFirst().filter { !before.contains($0) }.map { Move(replica: $0, master: after[0]) }
        }.sorted { $0.replica < $1.replica }
    }

    /// The moves as part of a sentence: "a-3 follow a-0 and a-4 follow a-1".
    package func displayName(_ name: (Int) -> String) -> String {
        var parts = moves.prefix(6).map { "\(name($0.replica)) follow \(name($0.master))" }
        let omitted = moves.count - parts.count
        if omitted > 0 { parts.append("\(omitted) others follow another master") }
        guard parts.count > 1, let last = parts.last else { return parts.joined() }
        return parts.dropLast().joined(separator: ", ") + " and " + last
    }
}

extension Situation {
    /// Each server's location by topology, workers first. A server without a domain shares it with no other.
    fileprivate func faultDomains(in domains: [FaultDomain]) -> [[String]] {
        var faultDomains = [workers.map { $0 ?? "" }]
        var seenKeys: [String] = []
        for key in domains.map(\.key) where !seenKeys.contains(key) {
            seenKeys.append(key)
            let domainsOfLevel = domains.filter { $0.key == key }
            let domainNames = workers.enumerated().map { server, worker in
                guard let worker, let domain = domainsOfLevel.first(where: { $0.workers.contains(worker) }) else {
                    // A placeholder that equals no other server's location.
                    return "#\(server)"
                }
                return domain.name
            }
            faultDomains.append(domainNames)
        }
        return faultDomains
    }
}

/// The promotions of `FailbackPlan` that reduce the number of workers and domains whose loss is fatal. Those that only
/// even out the load are left out.
package struct Promotions: Sendable, Equatable {
    /// One replica for each shard that gets a new master.
    package let replicas: [Int]
    package let result: Situation
    /// Workers and domains whose loss becomes fatal.
    package let newlyFatal: [String]

    /// Nil if nothing improves.
    package init?(spreading situation: Situation, workers: [String], domains: [FaultDomain] = []) {
        func situationAfter(_ promoted: [Int]) -> Situation { promoted.reduce(situation) { $0.promoting($1) } }
        /// The names of the workers and domains whose loss is fatal after these promotions.
        func fatal(_ promoted: [Int]) -> Set<String> {
            let reached = situationAfter(promoted)
            return Set(workers.filter { !reached.losing(worker: $0).recovers })
                .union(domains.filter { !reached.losing($0).recovers }.map(\.displayName))
        }
        let fatalBefore = fatal([])
        guard !fatalBefore.isEmpty else { return nil }
        // `FailbackPlan` knows only one level above the workers, so zones, racks and no such level are tried in turn.
        let topologies = Set(domains.map(\.key)).sorted().map { key in domains.filter { $0.key == key } }
        let choices = (topologies + [[]]).map { zones in
            var promoted = situation.spreadMasters(over: zones).filter { !situation.masters.contains($0) }
            let stillFatal = fatal(promoted)
            // Drop each promotion without which the result is as safe.
            for replica in promoted.reversed() {
                let others = promoted.filter { $0 != replica }
                if fatal(others).isSubset(of: stillFatal) { promoted = others }
            }
            return (promoted: promoted, fatal: fatal(promoted))
        }
        // Prefer the fewest newly fatal losses, then the fewest fatal losses, then the fewest promotions.
        let best = choices.filter { $0.fatal.count < fatalBefore.count }.min { one, other in
            (one.fatal.subtracting(fatalBefore).count, one.fatal.count, one.promoted.count)
                < (other.fatal.subtracting(fatalBefore).count, other.fatal.count, other.promoted.count)
        }
        guard let best else { return nil }
        replicas = best.promoted
        result = situationAfter(best.promoted)
        newlyFatal = best.fatal.subtracting(fatalBefore).sorted()
    }
}

extension Situation {
    /// The masters that `FailbackPlan` chooses. A server without a worker is never chosen.
    fileprivate func spreadMasters(over zones: [FaultDomain]) -> [Int] {
        let workerNames = Set(workers.compactMap(\.self)).sorted()
        // Among equal choices, the first shards keep their masters.
        let runningShards = shards.reversed().map { shard in shard.filter { workers[$0] != nil } }.filter {
            !$0.isEmpty
        }
        return FailbackPlan(
            shards: runningShards, masters: runningShards.map { $0[0] },
            workerOfServer: workers.map { $0.flatMap(workerNames.firstIndex) ?? -1 },
            zoneOfWorker: workerNames.map { name in zones.firstIndex { $0.workers.contains(name) } ?? -1 }
        ).masters.reversed()
    }
}
