import Glibc
package import SystemModel

/// The memory cost of a fork: pages that the parent writes while the child runs are duplicated.
///
/// jemalloc keeps allocations of one size class together, so a write touches pages in a few pools: dictionary entries,
/// objects, and strings of the value's size class. A freed region is reused first, so overwriting a value touches only
/// its old region. Regions are packed without page alignment: one of 10 KiB (2.5 pages) always touches 3 pages. In a
/// pool of P pages, n uniformly random touches leave P·exp(-n/P) pages untouched. Reads touch nothing, because Redis
/// does not update the LRU clock while a child is running (db.c, lookupKey).
package struct CopyOnWrite: Sendable {
    static let page = 4096.0
    /// Bytes copied even without writes: stacks, allocator and client structures. Measured on 7.0.15 as
    /// `rdb_last_cow_size` of an idle snapshot.
    static let idle = 560_000.0
    /// Pages touched by a write to one element of a larger value.
    private static let pagesOfElement = 2.0
    /// A hash table's bytes per key: an 8-byte bucket, in a table that is three quarters full.
    private static let tableBytesPerKey: Double = 8 / 0.75

    /// Allocations of one size class.
    private struct Pool {
        /// Bytes of one allocation; nil for memory that has no size class of its own.
        var allocation: Double?
        var bytesPerKey: Double
        /// Pages that a write touches on average.
        var touches: Double
    }

    private var pools: [Pool] = []
    /// The fraction of each pool that writes can touch.
    let spread: Double

    package init(_ demand: Demand, directives: SizingDirectives, layout: StorageLayout) {
        spread = demand.writeSpread
        let allocator: Allocator = demand.server.bundledAllocator ? .bundled : .system
        let memory = ValueMemory(allocator: allocator, layout: layout, directives: directives)
        let nameLengths = demand.keySize.points
        if case .inObject = layout.names {
            // Overwriting a value allocates a new object, so the table's pointer to it changes.
            pools.append(Pool(allocation: nil, bytesPerKey: Self.tableBytesPerKey, touches: 1))
        } else {
            let entry = layout.names == .inEntry ? layout.entry + Allocator.text(demand.keySize.mean) : layout.entry
            add(allocator.usable(entry), perKey: 1, touched: 1)
            if layout.names == .apart {
                for name in nameLengths {
                    add(allocator.string(name), perKey: 1 / Double(nameLengths.count), touched: 0)
                }
            }
        }
        for value in demand.values {
            guard value.kind == .string else {
                let bytes = value.share * (memory.collection(value) + allocator.usable(KeyMemory.object))
                pools.append(Pool(allocation: nil, bytesPerKey: bytes, touches: Self.pagesOfElement * value.share))
                continue
            }
            let valueLengths = value.size.points
            let meanNameLength = demand.keySize.mean
            for length in valueLengths {
                addString(
                    length, nameLength: meanNameLength, share: value.share / Double(valueLengths.count), memory.keys)
            }
        }
        if demand.expiring > 0 { addExpiries(ofFraction: demand.expiring, layout, allocator) }
        // This comes last, because it sums and scales all the pools above.
        addMeasurements(of: demand)
    }

    /// A write removes the key's expiry and inserts it again, which touches a 24-byte entry and two buckets.
    private mutating func addExpiries(ofFraction expiring: Double, _ layout: StorageLayout, _ allocator: Allocator) {
        if layout.keyspace == .entries { add(allocator.usable(24), perKey: expiring, touched: expiring) }
        pools.append(Pool(allocation: nil, bytesPerKey: Self.tableBytesPerKey * expiring, touches: 2 * expiring))
    }

    /// Corrects the pools with measurements of real servers. Memory that the formulas don't explain gets its own pool.
    /// A measured write that is N times as large as a write of one key is taken to be a batch that touches N keys.
    private mutating func addMeasurements(of demand: Demand) {
        let explained = pools.reduce(0) { $0 + $1.bytesPerKey }
        if let measured = demand.server.bytesPerKey, measured > explained {
            let unexplained = measured - explained
            pools.append(
                Pool(allocation: nil, bytesPerKey: unexplained, touches: Self.pagesOfElement * unexplained / measured))
        }
        guard let measured = demand.server.bytesPerWrite else { return }
        let keysPerWrite = max(1, (measured - CommandBytes.smallestHeader) / CommandBytes.perKeyInBatch(demand))
        for index in pools.indices { pools[index].touches *= keysPerWrite }
    }

    /// Adds the allocations of string values of `length` bytes, for the fraction `share` of the keys.
    private mutating func addString(_ length: Double, nameLength: Double, share: Double, _ memory: KeyMemory) {
        let allocator = memory.allocator
        if case .inObject = memory.layout.names {
            let totalBytes = memory.string(length, name: nameLength, expires: false)
            let objectBytes = memory.name(nameLength, expires: false)
            let hasSeparateValue = totalBytes == objectBytes + allocator.string(length)
            add(hasSeparateValue ? objectBytes : totalBytes, perKey: share, touched: share)
            if hasSeparateValue { add(allocator.string(length), perKey: share, touched: share) }
        } else if length <= KeyMemory.longestEmbeddedString {
            add(
                allocator.usable(KeyMemory.object + KeyMemory.embeddedHeader + length + 1), perKey: share,
                touched: share)
        } else {
            add(allocator.usable(KeyMemory.object), perKey: share, touched: share)
            add(allocator.string(length), perKey: share, touched: share)
        }
    }

    /// Adds `count` allocations of this size for each key, of which a write changes `touched`.
    private mutating func add(_ allocation: Double, perKey count: Double, touched: Double) {
        let touches = touched * Self.pages(of: allocation)
        if let index = pools.firstIndex(where: { $0.allocation == allocation }) {
            pools[index].bytesPerKey += allocation * count
            pools[index].touches += touches
        } else {
            pools.append(Pool(allocation: allocation, bytesPerKey: allocation * count, touches: touches))
        }
    }

    /// The average number of pages that an allocation of this size class spans. Allocations are contiguous from the
    /// start of a page (jemalloc slabs), so their offsets are the multiples of the greatest common divisor of the page
    /// size and the class size.
    static func pages(of allocation: Double) -> Double {
        let bytes = Int(max(1, min(allocation, 1e15)))
        // The page size is a power of two, so the GCD is the size's lowest set bit, capped at the page size.
        let alignment = min(page, Double(bytes & -bytes))
        return 1 + (Double(bytes) - alignment) / page
    }

    /// Bytes duplicated by writes to random keys while a child is running.
    package func duplicated(keys: Double, writes: Double, fragmentation: Double = 1) -> Double {
        pools.reduce(Self.idle) { sum, pool in
            let pages = keys * spread * pool.bytesPerKey * fragmentation / Self.page
            return pages > 0 ? sum + Self.page * pages * (1 - exp(-writes * pool.touches / pages)) : sum
        }
    }

    /// The child's page tables: 8 bytes for each page.
    static func pageTables(resident: Double) -> Double { resident / page * 8 }
}
