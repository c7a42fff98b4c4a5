/// New roles and master-replica pairs without moving any server: what CLUSTER REPLICATE and CLUSTER FAILOVER can do.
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
        let seats = shards.indices.flatMap { shard in shards[shard].indices.dropFirst().map { (shard, $0) } }
        // Each server's worker and its domain in each topology.
        let faultDomains = situation.faultDomains(in: domains)
        func together(_ shard: [Int]) -> Int {
            faultDomains.count { domain in shard.allSatisfy { domain[$0] == domain[shard[0]] } }
        }
        var isBetter = true
        while isBetter {
            isBetter = false
            for (index, one) in seats.enumerated() {
                for other in seats[(index + 1)...] where other.0 != one.0 {
                    var left = shards[one.0]
                    var right = shards[other.0]
                    let before = together(left) + together(right)
                    guard before > 0 else { continue }
                    (left[one.1], right[other.1]) = (right[other.1], left[one.1])
                    guard together(left) + together(right) < before else { continue }
                    shards[one.0] = left
                    shards[other.0] = right
                    isBetter = true
                }
            }
        }
        func sum(_ shards: [[Int]]) -> Int { shards.reduce(0) { $0 + together($1) } }
        guard sum(shards) < sum(situation.shards) else { return nil }
        result = Situation(workers: situation.workers, shards: shards)
        moves = zip(situation.shards, shards).flatMap { before, after in
            after.dropFirst().filter { !before.contains($0) }.map { Move(replica: $0, master: after[0]) }
        }.sorted { $0.replica < $1.replica }
    }

    /// "a-3 follow a-0, and a-4 follow a-1".
    package func displayName(_ name: (Int) -> String) -> String {
        let listedMoves = moves.prefix(6).map { "\(name($0.replica)) follow \(name($0.master))" }
        let rest =
            moves.count > listedMoves.count ? ["\(moves.count - listedMoves.count) others follow another master"] : []
        let parts = listedMoves + rest
        return parts.count < 2
            ? parts.joined() : parts.dropLast().joined(separator: ", ") + " and " + parts[parts.count - 1]
    }
}

extension Situation {
    /// Each server's location by topology, workers first. A server without a domain shares it with no other.
    fileprivate func faultDomains(in domains: [FaultDomain]) -> [[String]] {
        let alone = workers.indices.map { "#\($0)" }
        var faultDomains = [workers.map { $0 ?? "" }]
        var keys: [String] = []
        for key in domains.map(\.key) where !keys.contains(key) {
            keys.append(key)
            let ofKey = domains.filter { $0.key == key }
            faultDomains.append(
                zip(workers, alone).map { worker, alone in
                    ofKey.first { domain in worker.map(domain.workers.contains) ?? false }?.name ?? alone
                })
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
        func after(_ promoted: [Int]) -> Situation { promoted.reduce(situation) { $0.promoting($1) } }
        func fatal(_ promoted: [Int]) -> Set<String> {
            let reached = after(promoted)
            return Set(workers.filter { !reached.losing(worker: $0).recovers })
                .union(domains.filter { !reached.losing($0).recovers }.map(\.displayName))
        }
        let before = fatal([])
        guard !before.isEmpty else { return nil }
        // The rule knows one level above the workers, so zones and racks are tried in turn.
        let topologies = Set(domains.map(\.key)).sorted().map { key in domains.filter { $0.key == key } }
        let choices = (topologies + [[]]).map { zones in
            var promoted = situation.spreadMasters(over: zones).filter { !situation.masters.contains($0) }
            let left = fatal(promoted)
            for replica in promoted.reversed() where fatal(promoted.filter { $0 != replica }).isSubset(of: left) {
                promoted.removeAll { $0 == replica }
            }
            return (promoted: promoted, fatal: fatal(promoted))
        }
        let best = choices.filter { $0.fatal.count < before.count }.min { one, other in
            (one.fatal.subtracting(before).count, one.fatal.count, one.promoted.count)
                < (other.fatal.subtracting(before).count, other.fatal.count, other.promoted.count)
        }
        guard let best else { return nil }
        (replicas, result, newlyFatal) = (best.promoted, after(best.promoted), best.fatal.subtracting(before).sorted())
    }
}

extension Situation {
    /// The masters that `FailbackPlan` chooses. A server without a worker is never chosen.
    fileprivate func spreadMasters(over zones: [FaultDomain]) -> [Int] {
        let names = Set(workers.compactMap(\.self)).sorted()
        // Among equal choices, the first shards keep their masters.
        let running = shards.reversed().map { shard in shard.filter { workers[$0] != nil } }.filter { !$0.isEmpty }
        return FailbackPlan(
            shards: running, masters: running.map { $0[0] },
            workerOfServer: workers.map { $0.flatMap(names.firstIndex) ?? -1 },
            zoneOfWorker: names.map { name in zones.firstIndex { $0.workers.contains(name) } ?? -1 }
        ).masters.reversed()
    }
}
