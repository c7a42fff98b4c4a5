import Capacity
import SystemModel
import Wording

/// Whether today's keys fit into the servers after a change.
struct DataFit {
    private let before: WorkloadModel
    private let after: WorkloadModel

    init?(_ change: ClusterChange) {
        guard let before = WorkloadModel(change.today), let after = WorkloadModel(change.model) else { return nil }
        (self.before, self.after) = (before, after)
    }

    var isSizeKnown: Bool { before.workload.isSizeKnown }

    /// For `apply` to compare with the live servers: the smaller room of the two.
    var rooms: (old: Double?, new: Double?) {
        (before.room < after.room ? before.room : nil, after.room < before.room ? after.room : nil)
    }

    private var lowersMaxmemory: Bool { after.maxmemory < before.maxmemory }

    /// A sentence if the servers get less room, and the input does not show how much they need.
    var doubt: String? {
        guard !isSizeKnown, after.room < before.room else { return nil }
        return "A server has room for only \(Phrase.bytes(after.room)) of data afterwards (maxmemory and the memory "
            + "limit), and the input does not show how much it has: add --set demand.keys=N, or use rehearse import."
    }

    /// A predicate for the harm of the new sizes; nil if there is none.
    var harm: String? {
        guard isSizeKnown else { return nil }
        let demand = before.workload.demand
        let (stored, data) = (before.afterEviction(demand), Phrase.bytes(before.usedMemory(at: demand)))
        let evicted = 1 - after.afterEviction(stored).keys.value / max(1, stored.keys.value)
        let sizes = "a shard has \(data), and maxmemory is \(Phrase.bytes(after.workload.directives.maxMemory))"
        if lowersMaxmemory, stored.keys.value >= 1, evicted > 0.005 {
            return "evicts \(Digits.fixed(100 * evicted, 0)) % of the keys (\(sizes))"
        }
        let overflow = after.overflow(at: demand)
        guard overflow != before.overflow(at: demand) else { return nil }
        if overflow == .maxmemory { return "makes the masters refuse writes (\(sizes))" }
        return overflow == .memoryLimit ? "gets servers OOM-killed (the memory limit is too low for \(data))" : nil
    }

    /// A predicate if a master can't hold this multiple of its data in that fraction of its room.
    func shortage(atMultiple factor: Double, fill: Double = 1) -> String? {
        let needed = factor * before.usedMemory(at: before.workload.demand)
        let room = fill * min(before.room, after.room)
        guard isSizeKnown, needed > room else { return nil }
        return "puts \(Phrase.bytes(needed)) on a master that has room for \(Phrase.bytes(room))"
    }
}
