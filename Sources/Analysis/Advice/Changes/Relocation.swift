import SystemModel

/// The best use of one more worker: which replicas move there, whom they follow and which are promoted, so that as few
/// losses of a worker as possible are fatal.
///
/// Only replicas move: deleting one takes no slot away, while a master that goes is replaced by a replica, and every
/// later step would find other roles.
struct Relocation: Sendable, Equatable {
    /// Replicas that go to the new machine.
    let moved: [Int]
    /// Then `CLUSTER REPLICATE`, where the pairs are to change.
    let pairs: [Rearrangement.Move]
    /// Then `CLUSTER FAILOVER`, sent to these.
    let promoted: [Int]
    let result: Situation

    /// Every choice of replicas that fills the new machine as much as the others is looked at, up to `limit`; nil if
    /// nothing is gained.
    ///
    /// - Parameters:
    ///   - movable: the replicas that can run on the new machine; by default all.
    ///   - machines: all that can take servers, the new one among them.
    ///   - domains: the zones that they are in; a new one is worth a server even where machines have but one each.
    init?(
        of situation: Situation, moving movable: [Int]? = nil, to machine: String, among machines: [String],
        domains: [FaultDomain] = [],
        limit: Int = 500
    ) {
        func fatal(_ situation: Situation) -> Int {
            machines.count { !situation.losing(machine: $0).recovers }
                + domains.count { !situation.losing($0).recovers }
        }
        let replicas = movable ?? situation.replicas
        let even = situation.machines.count / max(1, machines.count)
        let share = min(domains.isEmpty ? even : max(1, even), replicas.count)
        guard share > 0 else { return nil }
        var best: Relocation?
        var seen = 0
        func visit(_ chosen: [Int], from next: Int) {
            guard seen < limit else { return }
            guard chosen.count < share else {
                seen += 1
                let candidate = Relocation(
                    moving: chosen, of: situation, to: machine, among: machines, domains: domains)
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
        moving moved: [Int], of situation: Situation, to machine: String, among machines: [String],
        domains: [FaultDomain]
    ) {
        var places = situation.machines
        for server in moved { places[server] = machine }
        let placed = Situation(machines: places, shards: situation.shards)
        let apart = Rearrangement(separating: placed, domains: domains)
        let paired = apart?.result ?? placed
        let spread = Promotions(spreading: paired, machines: machines, domains: domains)
        self.moved = moved
        pairs = apart?.moves ?? []
        promoted = spread?.replicas ?? []
        result = spread?.result ?? paired
    }
}
