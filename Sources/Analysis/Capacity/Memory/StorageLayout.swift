package import RedisCluster

/// The version-dependent memory layout of keys and values. Each rule names the server's source file. Sizes are the
/// bytes requested from the allocator.
///
/// The properties' initial values describe Redis 7.0. `init` applies the changes of each other release in order.
package struct StorageLayout: Sendable, Equatable {
    /// The layout of a hash table's overhead.
    package enum Table: Sendable, Equatable {
        /// A pointer for each bucket, and an entry for each element (dict.c, dictEntry).
        case entries
        /// Like `entries`, but the last element in each bucket needs no entry (dict.c, `no_value`).
        case keys
        /// Buckets of 64 bytes that hold seven elements, or six and a pointer to a further bucket (Valkey,
        /// hashtable.c).
        case buckets
    }

    /// Where a key's name is stored.
    package enum Names: Sendable, Equatable {
        /// In a separately allocated string.
        case apart
        /// At the end of its dictionary entry (Valkey 8.0, dict.c, dictEntryEmbedded).
        case inEntry
        /// In the key's object, together with a string value if everything fits in `room` bytes (object.c). The string
        /// may reuse the space of the object's pointer.
        case inObject(room: Double, overPointer: Bool)
    }

    package private(set) var names = Names.apart
    /// The kind of hash table behind the keyspace, and behind each type of value that is too large for a listpack.
    package private(set) var keyspace = Table.entries
    package private(set) var hashes = Table.entries
    package private(set) var sets = Table.entries
    package private(set) var sortedSets = Table.entries
    /// The size of a keyspace dictionary entry. Two extra pointers link the keys of a slot (7.0, cluster.h,
    /// clusterDictEntryMetadata).
    package private(set) var entry = 40.0
    /// Before 7.0 the names are also stored in a radix tree, by slot (cluster.c, slotToKeyUpdateKey).
    package private(set) var hasSlotTree = false
    /// The overhead of each slot that has keys or expiring keys (kvstore.c); nil if all slots share a table.
    package private(set) var slot: Slot?
    /// The size of the hash table structure: for sets and sorted sets, and for hashes.
    package private(set) var dictionary = 56.0
    package private(set) var hashDictionary = 56.0
    /// The header and terminator of a compactly encoded value (listpack.c; before 7.0 ziplist.c).
    package private(set) var frame = 7.0
    /// Small sets use a listpack too, and small lists use a bare listpack without a quicklist.
    package private(set) var packsAll = false
    /// A hash's field and value share one allocation of up to 128 bytes (entry.c, EMBED_VALUE_MAX_ALLOC_SIZE).
    package private(set) var embedsValues = false
    /// Bytes before a sorted set's element if it is embedded in its skip list node; nil if it is allocated separately.
    package private(set) var elementHeaderBytes: Double?
    /// The sizes of a list's quicklist structure, and of each of its nodes.
    package private(set) var quicklist = 40.0
    package private(set) var quicklistNode = 40.0
    /// `used_memory_startup` in cluster mode, as measured: tables, shared objects and the command table.
    package private(set) var empty = 1_600_200.0

    package struct Slot: Sendable, Equatable {
        /// The size of the slot's key table structure, and of its expiry table structure. Each is written below as the
        /// hash table structure plus its metadata.
        package var keys: Double
        package var expiries: Double
    }

    /// Bytes of the per-slot key size histograms in Redis 8.0 to 8.6 (`INFO keysizes`): five types in 60 classes of
    /// eight bytes.
    private static let keySizes = 5.0 * 60 * 8

    package init(_ version: ServerVersion) {
        func isAtLeast(_ major: Int, _ minor: Int) -> Bool { (version.major, version.minor) >= (major, minor) }
        if !isAtLeast(7, 0) {
            entry = 24
            hasSlotTree = true
            dictionary = 96
            hashDictionary = 96
            frame = 11
            quicklistNode = 32
            empty = 1_468_600
        }
        if isAtLeast(7, 2) {
            packsAll = true
            sets = .keys
        }
        if isAtLeast(7, 4) { empty = 2_300_000 }
        switch version.product {
        case .redis: applyRedisChanges(isAtLeast)
        case .valkey: applyValkeyChanges(isAtLeast)
        }
    }

    private mutating func applyRedisChanges(_ isAtLeast: (Int, Int) -> Bool) {
        if isAtLeast(7, 4) {
            entry = 24
            slot = Slot(keys: 56 + 8, expiries: 56 + 8)
        }
        if isAtLeast(8, 0) { slot?.keys += Self.keySizes }
        if isAtLeast(8, 2) {
            names = .inObject(room: 64, overPointer: false)
            keyspace = .keys
        }
        if isAtLeast(8, 4) {
            // Per-slot memory, CPU and network statistics, and a memory counter in each value.
            slot?.keys += 4 * 8
            hashDictionary = 64
            dictionary = 64
            quicklist = 48
        }
        if isAtLeast(8, 6) {
            hashes = .keys
            sortedSets = .keys
            embedsValues = true
            elementHeaderBytes = 0
        }
        if isAtLeast(8, 8) { slot?.keys -= Self.keySizes }
    }

    private mutating func applyValkeyChanges(_ isAtLeast: (Int, Int) -> Bool) {
        // An entry holds a value pointer, a next pointer and the length of the name's header.
        if isAtLeast(8, 0) {
            names = .inEntry
            entry = 8 + 8 + 1
            slot = Slot(keys: 56 + 8, expiries: 56 + 8)
        }
        if isAtLeast(8, 1) {
            names = .inObject(room: 64, overPointer: false)
            embedsValues = true
            keyspace = .buckets
            hashes = .buckets
            sets = .buckets
            sortedSets = .buckets
            dictionary = 72
            hashDictionary = 72
            slot = Slot(keys: 72 + 16, expiries: 72 + 16)
        }
        if isAtLeast(9, 0) { hashDictionary = 80 }
        if isAtLeast(9, 1) {
            names = .inObject(room: 128, overPointer: true)
            elementHeaderBytes = 1
            dictionary = 80
            hashDictionary = 88
            slot = Slot(keys: 80 + 16, expiries: 80 + 16)
        }
    }
}
