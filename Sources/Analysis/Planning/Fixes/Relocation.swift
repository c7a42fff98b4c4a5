import SystemModel

/// The best use of one more worker: which replicas move there, which masters they follow and which are promoted, so
/// that as few worker losses as possible are fatal.
///
/// Only replicas move, because deleting one takes no slot down. A deleted master would be replaced by a replica, which
/// would change the roles for every later step.
struct Relocation: Sendable, Equatable {
    /// Replicas that go to the new worker.
    let moved: [Int]
    /// The `CLUSTER REPLICATE` commands that follow, if pairs must change.
    let pairs: [Rearrangement.Move]
    /// The replicas that then get `CLUSTER FAILOVER`.
    let promoted: [Int]
    let result: Situation

    /// Tries every choice of replicas that fills the new worker as much as the others, up to `limit`; nil if nothing
    /// improves.
    ///
    /// - Parameters:
    ///   - movable: the replicas that can run on the new worker; by default all.
    ///   - workers: all workers that can take servers, including the new one.
    ///   - domains: the workers' zones. A new zone is worth a server even if each worker has only one.
    init?(
        of situation: Situation, moving movable: [Int]? = nil, to worker: String, among workers: [String],
        domains: [FaultDomain] = [],
        keepsShards: Bool = false, limit: Int = 500
    ) {
        func fatalLosses(_ situation: Situation) -> Int {
            workers.count { !situation.losing(worker: $0).recovers }
                + domains.count { !situation.losing($0).recovers }
        }
        func cost(_ relocation: Relocation) -> (fatalLosses: Int, steps: Int) {
            (fatalLosses(relocation.result), relocation.steps)
        }
        let replicas = movable ?? situation.replicas
        var moveCount = situation.workers.count / max(1, workers.count)
        if !domains.isEmpty { moveCount = max(1, moveCount) }
        moveCount = min(moveCount, replicas.count)
        guard moveCount > 0 else { return nil }
        var best: Relocation?
        var triedCount = 0
        // Visits every combination of `moveCount` replicas.
        func visit(_ chosen: [Int], from next: Int) {
            guard triedCount < limit else { return }
            guard chosen.count < moveCount else {
                triedCount += 1
                let candidate = Relocation(
                    moving: chosen, of: situation, to: worker, among: workers, domains: domains,
                    keepsShards: keepsShards)
                if let best, cost(best) <= cost(candidate) { return }
                best = candidate
                return
            }
            for index in replicas.indices.dropFirst(next) { visit(chosen + [replicas[index]], from: index + 1) }
        }
        visit([], from: 0)
        guard let best, fatalLosses(best.result) < fatalLosses(situation) else { return nil }
        self = best
    }

    private var steps: Int { pairs.count + promoted.count }

    private init(
        moving moved: [Int], of situation: Situation, to worker: String, among workers: [String],
        domains: [FaultDomain], keepsShards: Bool
    ) {
        var placement = situation.workers
        for server in moved { placement[server] = worker }
        let placed = Situation(workers: placement, shards: situation.shards)
        let separation = keepsShards ? nil : Rearrangement(separating: placed, domains: domains)
        let paired = separation?.result ?? placed
        let promotions = Promotions(spreading: paired, workers: workers, domains: domains)
        self.moved = moved
        pairs = separation?.moves ?? []
        promoted = promotions?.replicas ?? []
        result = promotions?.result ?? paired
    }
}
