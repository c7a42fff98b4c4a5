import Capacity
import Results
import SystemModel
import Wording

/// Whether today's keys fit into the servers after a change.
struct DataFit {
    private let before: WorkloadModel
    private let after: WorkloadModel
    private let change: ClusterChange

    init?(_ change: ClusterChange) {
        guard let before = WorkloadModel(change.today), let after = WorkloadModel(change.model) else { return nil }
        self.before = before
        self.after = after
        self.change = change
    }

    var isSizeKnown: Bool { before.workload.isSizeKnown }

    var lowersRoom: Bool { after.room < before.room }

    private var lowersMaxmemory: Bool { after.maxmemory < before.maxmemory }

    /// A sentence if the servers get less room, and the input does not show how much they need.
    var doubt: String? {
        guard !isSizeKnown, lowersRoom else { return nil }
        return "A server has room for only \(Phrase.bytes(after.room)) of data afterwards (maxmemory and the memory "
            + "limit), and the input does not show how much it has: add --set demand.keys=N, or use rehearse import."
    }

    /// The harm of the new sizes; nil if there is none.
    var damage: RolloutResult.Damage? {
        guard isSizeKnown else { return nil }
        let demand = before.workload.demand
        let stored = before.stored(demand)
        let data = Phrase.bytes(before.usedMemory(at: demand))
        let sizes = "a shard has \(data), and maxmemory is \(Phrase.bytes(after.workload.directives.maxMemory))"
        let known = Self.fatalLimits(of: change.today, at: demand).map(\.name)
        if let limit = Self.fatalLimits(of: change.model, at: demand).filter({ !known.contains($0.name) })
            .worstViolation
        {
            let killing = "gets servers OOM-killed (the memory limit is too low for \(data))"
            return .init(
                id: .doesNotFit,
                words: limit.name == "memory.limit" ? killing : "makes the masters refuse writes (\(sizes))")
        }
        let evicted = 1 - after.stored(stored).keys.value / max(1, stored.keys.value)
        guard lowersMaxmemory, after.evicts, stored.keys.value >= 1, evicted > 0.005 else { return nil }
        return .init(
            id: .doesNotFit, words: "evicts \(Digits.fixed(100 * evicted, 0)) % of the keys (\(sizes))",
            evictedFraction: evicted.rounded(decimals: 3))
    }

    private static func fatalLimits(of model: SystemModel, at demand: Demand) -> [LimitUse] {
        CapacityModel(model, placesPods: false)?.limits(demand, .server).filter { $0.isViolated && $0.isFatal } ?? []
    }

    /// A predicate if a master can't hold this multiple of its data in that fraction of its room.
    func shortage(atMultiple factor: Double, fill: Double = 1) -> String? {
        let needed = factor * before.usedMemory(at: before.workload.demand)
        let room = fill * min(before.room, after.room)
        guard isSizeKnown, needed > room else { return nil }
        return "puts \(Phrase.bytes(needed)) on a master that has room for \(Phrase.bytes(room))"
    }
}
