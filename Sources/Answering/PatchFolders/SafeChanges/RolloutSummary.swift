import Documents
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
            neverFinishes(because: "\(failure)")
        }
    }

    mutating func add(_ id: Damage.Name, _ effect: String) { harms.append(Damage(id: id, effect: effect)) }

    mutating func neverFinishes(because reason: String) {
        harms.append(Damage(id: .neverFinishes, effect: "never finishes", reason: reason))
    }

    /// Sets `summary`. Its first sentence begins with `subject`, and lists the actions and their effects.
    ///
    /// - Parameters:
    ///   - actions: verb phrases, such as "restarts 6 pods".
    ///   - isInDoubt: the input can't rule out a loss of keys.
    ///   - remarks: sentences that follow.
    mutating func summarize(_ subject: String, _ actions: [String], isInDoubt: Bool = false, remarks: [String] = []) {
        let clauses = actions + effectClauses(isInDoubt: isInDoubt)
        var sentences = ["\(subject) \(clauses.dropLast().joined(separator: ", ")), and \(clauses.last ?? "")."]
        if let downtimeSeconds, let waits = ClientWaitText.sentence(clients?.pairs ?? [], downtime: downtimeSeconds) {
            sentences.append(waits)
        }
        if let exposureSeconds, exposureSeconds >= 1 {
            let duration = Self.time(exposureSeconds)
            sentences.append("For \(duration), a shard has no replica in sync, so one failure could be fatal.")
        }
        // A nil duration means "never ends": here the rollout finishes, but the time without a replica does not.
        if seconds != nil, exposureSeconds == nil, !actions.isEmpty {
            sentences.append("Afterwards a shard has no replica, so one failure could be fatal.")
        }
        summary = (sentences + remarks).joined(separator: " ")
    }

    private func effectClauses(isInDoubt: Bool) -> [String] {
        var clauses: [String] = []
        if let seconds { clauses.append("takes about \(Self.time(max(1, seconds)))") }
        if let downtimeSeconds {
            let qualifier = downtimeSeconds < 1 ? "" : "up to "
            clauses.append("stops writes for \(qualifier)\(Self.time(downtimeSeconds)) on the servers")
        } else {
            clauses.append("stops writes until you act")
        }
        clauses += harms.map(\.words)
        let losesKeys = harms.contains { [.lostKeys, .unownedSlots, .doesNotFit].contains($0.id) }
        if !losesKeys, !isInDoubt { clauses.append("loses no key") }
        if let canRollBack { clauses.append(canRollBack ? "can be rolled back" : "can't be rolled back") }
        return clauses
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
