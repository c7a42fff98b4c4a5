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
        let places = situation.places(in: domains)
        func together(_ shard: [Int]) -> Int {
            places.count { place in shard.allSatisfy { place[$0] == place[shard[0]] } }
        }
        var isBetter = true
        while isBetter {
            isBetter = false
            for (index, one) in seats.enumerated() {
                for other in seats[(index + 1)...] where other.0 != one.0 {
                    var (left, right) = (shards[one.0], shards[other.0])
                    let before = together(left) + together(right)
                    guard before > 0 else { continue }
                    (left[one.1], right[other.1]) = (right[other.1], left[one.1])
                    guard together(left) + together(right) < before else { continue }
                    (shards[one.0], shards[other.0]) = (left, right)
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
    fileprivate func places(in domains: [FaultDomain]) -> [[String]] {
        let alone = workers.indices.map { "#\($0)" }
        var places = [workers.map { $0 ?? "" }]
        var keys: [String] = []
        for key in domains.map(\.key) where !keys.contains(key) {
            keys.append(key)
            let ofKey = domains.filter { $0.key == key }
            places.append(
                zip(workers, alone).map { worker, alone in
                    ofKey.first { domain in worker.map(domain.workers.contains) ?? false }?.name ?? alone
                })
        }
        return places
    }
}

/// The replicas to promote in order to minimise the number of workers and domains whose loss is fatal.
package struct Promotions: Sendable, Equatable {
    /// One replica for each shard that gets a new master.
    package let replicas: [Int]
    package let result: Situation
    /// Workers and domains whose loss becomes fatal; empty unless every improvement causes some.
    package let newlyFatal: [String]

    /// Tries every choice of masters if there are at most `limit`; nil if nothing improves.
    package init?(
        spreading situation: Situation, workers: [String], domains: [FaultDomain] = [], limit: Int = 4096
    ) {
        func fatal(_ situation: Situation) -> Set<String> {
            Set(workers.filter { !situation.losing(worker: $0).recovers })
                .union(domains.filter { !situation.losing($0).recovers }.map(\.displayName))
        }
        var choices = 1
        for shard in situation.shards where choices <= limit { choices *= shard.count }
        guard choices <= limit else { return nil }
        let before = fatal(situation)
        // Prefer a choice that makes no new location fatal, then the fewest fatal ones, then the fewest promotions.
        var best: (rank: [Int], promoted: [Int], situation: Situation)?
        func visit(_ shard: Int, _ promoted: [Int], _ reached: Situation) {
            guard shard < situation.shards.count else {
                let now = fatal(reached)
                guard now.count < before.count else { return }
                let new = now.subtracting(before).count
                let rank = [min(1, new), now.count, new, promoted.count]
                if best.map({ rank.lexicographicallyPrecedes($0.rank) }) ?? true { best = (rank, promoted, reached) }
                return
            }
            visit(shard + 1, promoted, reached)
            for replica in situation.shards[shard].dropFirst() where situation.workers[replica] != nil {
                visit(shard + 1, promoted + [replica], reached.promoting(replica))
            }
        }
        visit(0, [], situation)
        guard let best else { return nil }
        newlyFatal = fatal(best.situation).subtracting(before).sorted()
        replicas = best.promoted
        result = best.situation
    }
}
