import Results
import RolloutSimulation
package import Rollouts
import Wording

extension RolloutResult {
    init(_ effects: RolloutEffects, restartedPods: Int, shards: Int) {
        let cost = effects.cost
        self.init(restartedPods: restartedPods, lostShards: effects.lostShards)
        if cost.failure == nil {
            seconds = cost.seconds
            exposureSeconds = effects.exposure.finite(decimals: 0)
        }
        downtimeSeconds = effects.staysDown ? nil : cost.downtime
        clients = cost.clients?.map { ClientWait(client: $0.client, seconds: $0.seconds) }
        if effects.reshardingSeconds > 0 { reshardingSeconds = effects.reshardingSeconds.rounded(decimals: 1) }
        if lostShards > 0 {
            add(
                .lostKeys,
                lostShards >= shards ? "loses all keys" : "loses the keys of \(lostShards) of \(shards) shards")
        } else if cost.losesKeys {
            add(.lostKeys, "loses keys")
        }
        if effects.emptiedReplicas > 0 {
            let replicas = Phrase.count(effects.emptiedReplicas, "old replica")
            add(.emptiedReplicas, "empties \(replicas) that can't sync from a new master")
        }
        if effects.staysDown, effects.unownedSlots > 0 {
            add(.unownedSlots, "leaves \(effects.unownedSlots) of 16384 slots without an owner")
        } else if let failure = cost.failure {
            add(.neverFinishes, "never finishes (\(failure))")
        }
    }

    mutating func add(_ id: Damage.Name, _ phrase: String) { harms.append(Damage(id: id, words: phrase)) }

    /// - Parameters:
    ///   - actions: predicates for what it does, such as "restarts 6 pods".
    ///   - isInDoubt: the input can't rule out a loss of keys.
    ///   - remarks: sentences that follow.
    mutating func summarize(_ subject: String, _ actions: [String], isInDoubt: Bool = false, remarks: [String] = []) {
        let outage = downtimeSeconds.map { "stops writes for \($0 < 1 ? "" : "up to ")\(Self.time($0)) on the servers" }
        let losesKeys = harms.contains { [.lostKeys, .unownedSlots, .doesNotFit].contains($0.id) }
        var clauses = actions + [seconds.map { "takes about \(Self.time(max(1, $0)))" }].compactMap(\.self)
        clauses +=
            [outage ?? "stops writes until you act"] + harms.map(\.words)
            + (losesKeys || isInDoubt ? [] : ["loses no key"])
        clauses += canRollBack.map { [$0 ? "can be rolled back" : "can't be rolled back"] } ?? []
        let exposure = exposureSeconds.flatMap { seconds in
            seconds < 1
                ? nil : "For \(Self.time(seconds)), a shard has no replica in sync, so one failure could be fatal."
        }
        let staysExposed = seconds != nil && exposureSeconds == nil && !actions.isEmpty
        let remarks =
            (staysExposed ? ["Afterwards a shard has no replica, so one failure could be fatal."] : []) + remarks
        let first = "\(subject) \(clauses.dropLast().joined(separator: ", ")), and \(clauses.last ?? "")."
        let waits = downtimeSeconds.flatMap { ClientWaitText.sentence(clients?.pairs ?? [], downtime: $0) }
        summary = ([first, waits, exposure].compactMap(\.self) + remarks).joined(separator: " ")
    }

    /// The rollout of a folder of fixes, whose cost was simulated when it was written.
    package init(of plan: RolloutPlan) {
        let pods = plan.restartsPods ? plan.servers.count : 0
        guard let cost = plan.cost else {
            self.init(summary: "The rollout of this plan was not simulated: see its README.md.", restartedPods: pods)
            return
        }
        self.init(RolloutEffects(cost: cost), restartedPods: pods, shards: 0)
        exposureSeconds = nil
        canRollBack = plan.irreversible == nil
        summarize("With rehearse apply, this plan", [])
    }
}
