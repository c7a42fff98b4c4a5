import Capacity
import Documents
import SystemModel
import Wording

/// Whether today's keys fit into the servers after a change.
///
/// A server's "room" is the number of bytes of data that its maxmemory and its memory limit allow.
struct DataFit {
    private let before: WorkloadModel
    private let after: WorkloadModel
    private let change: ClusterChange

    /// A smaller fraction of evicted keys would be shown as 0 %.
    private static let negligibleEviction = 0.005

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
        let alreadyViolated = Self.fatalLimits(of: change.today, at: demand).map(\.name)
        let newlyViolated = Self.fatalLimits(of: change.model, at: demand).filter { !alreadyViolated.contains($0.name) }
        if let limit = newlyViolated.worstViolation {
            let (effect, reason): (String, String) =
                limit.name == .memoryLimit
                ? ("gets servers OOM-killed", "the memory limit is too low for \(data)")
                : ("makes the masters refuse writes", sizes)
            return .init(id: .doesNotFit, effect: effect, reason: reason)
        }
        let evicted = 1 - after.stored(stored).keys.value / max(1, stored.keys.value)
        guard lowersMaxmemory, after.evicts, stored.keys.value >= 1, evicted > Self.negligibleEviction else {
            return nil
        }
        return .init(
            id: .doesNotFit, effect: "evicts \(Digits.fixed(100 * evicted, 0)) % of the keys", reason: sizes,
            evictedFraction: evicted.rounded(decimals: 3))
    }

    private static func fatalLimits(of model: SystemModel, at demand: Demand) -> [LimitUse] {
        guard let capacity = CapacityModel(model, placesPods: false) else { return [] }
        let measured: [MemoryStack] = capacity.uses(demand).map { $0.memory.stack(.measured) }
        return capacity.limits(demand, .server).filter { limit in
            // A server is killed as soon as it needs again what it has needed before.
            let isBelowPeak: Bool = limit.name == .memoryLimit && measured.contains { $0.resident > limit.capacity }
            return limit.isViolated && (limit.isFatal || isBelowPeak)
        }
    }

    /// Describes the shortage if a master gets `factor` times its data, and may use the fraction `fill` of its room.
    /// Nil if the data fits, or if its size is unknown.
    func shortage(atMultiple factor: Double, fill: Double = 1) -> String? {
        let needed = factor * before.usedMemory(at: before.workload.demand)
        let room = fill * min(before.room, after.room)
        guard isSizeKnown, needed > room else { return nil }
        return "puts \(Phrase.bytes(needed)) on a master that has room for \(Phrase.bytes(room))"
    }
}
