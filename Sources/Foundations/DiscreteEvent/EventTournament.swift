public import CProcessor

/// A tournament tree: keys at numbered leaves, the smaller of each pair above them, and the minimum at the root.
///
/// A changed key is compared with one sibling on each level. Their positions follow from the leaf alone, so the CPU can
/// load them all before any comparison is resolved. In a heap each step depends on the previous comparison: in
/// measurements with up to 65,536 keys, a heap took twice as long, and time buckets were no faster.
@frozen @usableFromInline
struct EventTournament {
    /// The root is at index 1, the smaller of 2i and 2i + 1 is at i, and the leaves (slots) begin at `width`.
    @usableFromInline var nodes: UnsafeMutablePointer<UInt128>
    /// The number of slots, a power of two.
    @usableFromInline let width: Int

    /// The key of an empty slot.
    @inlinable @inline(__always) static var emptyKey: UInt128 { .max }

    @inlinable
    init(width: Int) {
        self.width = width
        // Siblings share a cache line.
        let raw = UnsafeMutableRawPointer.allocate(byteCount: 2 * width * 16, alignment: 64)
        nodes = raw.initializeMemory(as: UInt128.self, repeating: Self.emptyKey, count: 2 * width)
    }

    /// A copy with twice as many slots; keys keep their slots.
    @inlinable
    init(widening other: Self) {
        self.init(width: 2 * other.width)
        (nodes + width).update(from: other.nodes + other.width, count: other.width)
        for node in (1..<width).reversed() { nodes[node] = Swift.min(nodes[2 * node], nodes[2 * node + 1]) }
    }

    @inlinable
    func deallocate() { UnsafeMutableRawPointer(nodes).deallocate() }

    @inlinable @inline(__always)
    var first: UInt128 { nodes[1] }

    @inlinable @inline(__always)
    subscript(_ slot: Int) -> UInt128 { nodes[width &+ slot] }

    @inlinable @inline(__always)
    func put(_ key: UInt128, at slot: Int) {
        let nodes = nodes
        var node = width &+ slot
        nodes[node] = key
        var high = UInt64(truncatingIfNeeded: key >> 64)
        var low = UInt64(truncatingIfNeeded: key)
        while node > 1 {
            let sibling = nodes[node ^ 1]
            take_lesser(&high, &low, UInt64(truncatingIfNeeded: sibling >> 64), UInt64(truncatingIfNeeded: sibling))
            node &>>= 1
            nodes[node] = UInt128(high) << 64 | UInt128(low)
        }
    }

    /// The likely minimum once a slot is vacated. It compares only the siblings on the top three levels of the slot's
    /// path, which cover seven eighths of all keys.
    @inlinable @inline(__always)
    func likelyFirst(without slot: Int) -> UInt128 {
        var node = width &+ slot
        node &>>= width.trailingZeroBitCount &- 3
        var best = nodes[node ^ 1]
        while node > 3 {
            node &>>= 1
            best = Swift.min(best, nodes[node ^ 1])
        }
        return best
    }

    /// Prefetches the lowest levels above a slot; the higher ones are used often enough to be cached.
    @inlinable @inline(__always)
    func prefetchPath(from slot: Int) {
        for level in 0..<6 { prefetch(nodes + (width &+ slot) &>> level) }
    }

    @inlinable
    func removeAll() { nodes.update(repeating: Self.emptyKey, count: 2 * width) }
}
