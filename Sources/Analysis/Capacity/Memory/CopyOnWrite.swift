import Glibc
package import SystemModel

/// The memory cost of a fork: pages that the parent writes while the child runs are duplicated.
///
/// jemalloc keeps allocations of one size class together, so a write touches pages of a few pools: those of dictionary
/// entries, of objects, of texts of the value's class. A freed place is the next one to be used, so an overwritten
/// value touches one old place, not a new one besides. A place lies where its number in the pool puts it, not at the
/// beginning of a page: one of 10 KiB (two and a half pages) always touches three. Of a pool of P pages, n touches
/// spread evenly leave P·exp(-n/P) alone. Reads touch nothing: Redis leaves the LRU clock alone while a child lives
/// (db.c, lookupKey).
package struct CopyOnWrite: Sendable {
    static let page = 4096.0
    /// Duplicated without any write: stacks, allocator and client structures. Measured on 7.0.15 as `rdb_last_cow_size`
    /// of a snapshot without writes.
    static let idle = 560_000.0
    /// Pages touched by a write to one element of a larger value.
    private static let pagesOfElement = 2.0

    /// Allocations of one class.
    private struct Pool {
        /// Bytes of one allocation; nil for memory that has no size class of its own.
        var allocation: Double?
        var bytesPerKey: Double
        /// Pages that a write touches on average.
        var touches: Double
    }

    private var pools: [Pool] = []

    package init(_ demand: Demand, directives: SizingDirectives, layout: StorageLayout) {
        let allocator: Allocator = demand.server.bundledAllocator ? .bundled : .system
        let memory = ValueMemory(allocator: allocator, layout: layout, directives: directives)
        let names = demand.keySize.points
        if case .inObject = layout.names {
            // A value that is overwritten comes with a new object, and its table points to that.
            pools.append(Pool(allocation: nil, bytesPerKey: 8 / 0.75, touches: 1))
        } else {
            let entry = layout.names == .inEntry ? layout.entry + Allocator.text(demand.keySize.mean) : layout.entry
            add(allocator.usable(entry), perKey: 1, touched: 1)
            if layout.names == .apart {
                for name in names { add(allocator.string(name), perKey: 1 / Double(names.count), touched: 0) }
            }
        }
        for value in demand.values {
            guard value.kind == .string else {
                let bytes = value.share * (memory.collection(value) + allocator.usable(KeyMemory.object))
                pools.append(Pool(allocation: nil, bytesPerKey: bytes, touches: Self.pagesOfElement * value.share))
                continue
            }
            let points = value.size.points
            let name = demand.keySize.mean
            for length in points {
                addString(length, name: name, share: value.share / Double(points.count), memory.keys)
            }
        }
        guard demand.expiring > 0 else { return }
        // An expiry is removed and inserted again: an entry, and two buckets of a table that is three quarters full.
        if layout.keyspace == .entries { add(allocator.usable(24), perKey: demand.expiring, touched: demand.expiring) }
        pools.append(
            Pool(allocation: nil, bytesPerKey: 8 / 0.75 * demand.expiring, touches: 2 * demand.expiring))
    }

    private mutating func addString(_ length: Double, name: Double, share: Double, _ memory: KeyMemory) {
        let allocator = memory.allocator
        if case .inObject = memory.layout.names {
            let all = memory.string(length, name: name, expires: false)
            let apart = memory.name(name, expires: false)
            let isApart = all == apart + allocator.string(length)
            add(isApart ? apart : all, perKey: share, touched: share)
            if isApart { add(allocator.string(length), perKey: share, touched: share) }
        } else if length <= 44 {
            add(allocator.usable(KeyMemory.object + 3 + length + 1), perKey: share, touched: share)
        } else {
            add(allocator.usable(KeyMemory.object), perKey: share, touched: share)
            add(allocator.string(length), perKey: share, touched: share)
        }
    }

    private mutating func add(_ allocation: Double, perKey count: Double, touched: Double) {
        let touches = touched * Self.pages(of: allocation)
        if let index = pools.firstIndex(where: { $0.allocation == allocation }) {
            pools[index].bytesPerKey += allocation * count
            pools[index].touches += touches
        } else {
            pools.append(Pool(allocation: allocation, bytesPerKey: allocation * count, touches: touches))
        }
    }

    /// Pages that an allocation of a class touches, averaged over the places of the class, which lie one after another
    /// from the beginning of a page on (jemalloc, slabs). They begin at every multiple of the greatest common divisor
    /// of page size and class size.
    static func pages(of allocation: Double) -> Double {
        let bytes = Int(max(1, min(allocation, 1e15)))
        // The page is a power of two: the largest one that divides both is the class's lowest bit, or the page.
        let common = min(page, Double(bytes & -bytes))
        return 1 + (Double(bytes) - common) / page
    }

    /// Bytes duplicated by writes to random keys while a child lives.
    package func duplicated(keys: Double, writes: Double, fragmentation: Double = 1) -> Double {
        pools.reduce(Self.idle) { sum, pool in
            let pages = keys * pool.bytesPerKey * fragmentation / Self.page
            return pages > 0 ? sum + Self.page * pages * (1 - exp(-writes * pool.touches / pages)) : sum
        }
    }

    /// The child's page tables: 8 bytes for each page.
    static func pageTables(resident: Double) -> Double { resident / page * 8 }
}
