import RedisCluster

/// Slot ownership according to one server.
struct SlotView: Sendable {
    struct Claim: Sendable, Hashable {
        var owner: NodeName
        var slots: [ClosedRange<Int>]

        func isCovered(by ranges: [ClosedRange<Int>]) -> Bool {
            let sorted = ranges.sorted { $0.lowerBound < $1.lowerBound }
            return slots.allSatisfy { wanted in
                var next = wanted.lowerBound
                for range in sorted where range.contains(next) { next = range.upperBound + 1 }
                return next > wanted.upperBound
            }
        }
    }

    /// Sorted by lowest slot, so that a shard keeps its number when its master changes.
    var claims: [Claim]
    /// The highest config epoch among the claims.
    var epoch: UInt64

    init(_ view: ClusterView) {
        epoch = view.nodes.filter { !$0.slots.isEmpty }.map(\.configEpoch).max() ?? 0
        claims = view.nodes.filter { !$0.slots.isEmpty }.map { Claim(owner: $0.id, slots: $0.slots) }
        claims.sort { ($0.slots[0].lowerBound, $0.owner) < ($1.slots[0].lowerBound, $1.owner) }
    }
}
