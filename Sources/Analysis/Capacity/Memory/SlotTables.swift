import Glibc

/// Per-slot overhead for slots that have keys. Since Redis 7.4 and Valkey 8.0 each slot has its own table (kvstore.c).
package struct SlotTables: Sendable {
    private let slot: Double
    private let expiries: Double

    package init(_ layout: StorageLayout, _ allocator: Allocator) {
        slot = layout.slot.map { allocator.usable($0.keys) } ?? 0
        expiries = layout.slot.map { allocator.usable($0.expiries) } ?? 0
    }

    /// The overhead for `keys` keys in `slots` slots. With few keys, some slots are empty.
    package func bytes(keys: Double, expiring: Double, slots: Double) -> Double {
        guard slots > 0 else { return 0 }
        return slots * (slot * (1 - exp(-keys / slots)) + expiries * (1 - exp(-expiring / slots)))
    }
}
