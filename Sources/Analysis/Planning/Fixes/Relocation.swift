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
        func fatal(_ situation: Situation) -> Int {
            workers.count { !situation.losing(worker: $0).recovers }
                + domains.count { !situation.losing($0).recovers }
        }
        let replicas = movable ?? situation.replicas
        let even = situation.workers.count / max(1, workers.count)
        let share = min(domains.isEmpty ? even : max(1, even), replicas.count)
        guard share > 0 else { return nil }
        var best: Relocation?
        var seen = 0
        func visit(_ chosen: [Int], from next: Int) {
            guard seen < limit else { return }
            guard chosen.count < share else {
                seen += 1
                let candidate = Relocation(
                    moving: chosen, of: situation, to: worker, among: workers, domains: domains,
                    keepsShards: keepsShards)
                if best.map({ (fatal(candidate.result), candidate.steps) < (fatal($0.result), $0.steps) }) ?? true {
                    best = candidate
                }
                return
            }
            for index in replicas.indices.dropFirst(next) { visit(chosen + [replicas[index]], from: index + 1) }
        }
        visit([], from: 0)
        guard let best, fatal(best.result) < fatal(situation) else { return nil }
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
        let apart = keepsShards ? nil : Rearrangement(separating: placed, domains: domains)
        let paired = apart?.result ?? placed
        let spread = Promotions(spreading: paired, workers: workers, domains: domains)
        self.moved = moved
        pairs = apart?.moves ?? []
        promoted = spread?.replicas ?? []
        result = spread?.result ?? paired
    }
}
