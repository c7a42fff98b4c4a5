import RedisCluster

/// Slot ownership according to one server.
struct SlotOpinion: Sendable {
    struct Claim: Sendable, Hashable {
        var owner: NodeName
        var slots: [ClosedRange<Int>]
    }

    /// By their lowest slots, so that a shard keeps its number when its master changes.
    var claims: [Claim]
    /// The newest configuration among them.
    var epoch: UInt64

    init(_ view: ClusterView) {
        epoch = view.nodes.filter { !$0.slots.isEmpty }.map(\.configEpoch).max() ?? 0
        claims = view.nodes.filter { !$0.slots.isEmpty }.map { Claim(owner: $0.id, slots: $0.slots) }
        claims.sort { ($0.slots[0].lowerBound, $0.owner) < ($1.slots[0].lowerBound, $1.owner) }
    }
}

/// A bitmap of slots, for checking coverage.
struct SlotMap {
    static let count = 16_384
    private var isSet = [Bool](repeating: false, count: SlotMap.count)

    mutating func insert(_ ranges: [ClosedRange<Int>]) {
        for range in ranges {
            for slot in range.clamped(to: 0...SlotMap.count - 1) { isSet[slot] = true }
        }
    }

    func covers(_ ranges: [ClosedRange<Int>]) -> Bool {
        ranges.allSatisfy { range in range.clamped(to: 0...SlotMap.count - 1).allSatisfy { isSet[$0] } }
    }
}
