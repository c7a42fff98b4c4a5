import Glibc

/// Bytes of a key's name and value, excluding hash table overhead.
struct KeyMemory {
    let layout: StorageLayout
    let allocator: Allocator

    /// `robj`: type, encoding, LRU clock, reference count, and a pointer to the value.
    static let object = 16.0
    /// A string up to this length shares one allocation with its object (OBJ_ENCODING_EMBSTR_SIZE_LIMIT).
    static let longestEmbeddedString = 44.0
    /// The header of such a string (`sdshdr8`).
    static let embeddedHeader = 3.0
    /// Bytes of an expiry time.
    private static let expiryBytes = 8.0
    /// Keys with names of at least this length always reserve space for an expiry time (object.c,
    /// KEY_SIZE_TO_INCLUDE_EXPIRE_THRESHOLD).
    private static let longName = 128.0

    /// Bytes of a key name plus its value's object header; the value is allocated separately.
    func name(_ length: Double, expires: Bool) -> Double {
        switch layout.names {
        case .apart: return allocator.string(length) + allocator.usable(Self.object)
        // Includes the dictionary entry, so `TableMemory` is given no entry size.
        case .inEntry: return allocator.usable(layout.entry + Allocator.text(length)) + allocator.usable(Self.object)
        case .inObject:
            let expiryBytes = expires || length >= Self.longName ? Self.expiryBytes : 0
            return allocator.usable(Self.object + expiryBytes + 1 + Allocator.text(length))
        }
    }

    /// Bytes of a key name and its string value, including the object header.
    func string(_ length: Double, name: Double, expires: Bool) -> Double {
        // The embedded size: header, content and null terminator.
        let value = Self.embeddedHeader + length + 1
        guard case .inObject(let room, let overPointer) = layout.names else {
            let nameBytes = self.name(name, expires: expires) - allocator.usable(Self.object)
            if length <= Self.longestEmbeddedString { return nameBytes + allocator.usable(Self.object + value) }
            return nameBytes + allocator.usable(Self.object) + allocator.string(length)
        }
        // The object holds one length byte and the name. With `overPointer`, the value replaces its 8-byte pointer.
        let object = (overPointer ? Self.object - 8 : Self.object) + 1 + Allocator.text(name)
        let expiryBytes = expires ? Self.expiryBytes : 0
        guard length < 256, object + value + expiryBytes <= room else {
            return self.name(name, expires: expires) + allocator.string(length)
        }
        return allocator.usable(object + (overPointer ? max(8, value) : value) + expiryBytes)
    }

    /// The size of the radix tree that maps slots to key names before 7.0 (rax.c). A node has a 4-byte header, plus
    /// either a character and a pointer per child, or a compressed run of characters and one pointer. Names are assumed
    /// to be a common prefix followed by a number.
    static func tree(of keys: Double, in slots: Double, allocator: Allocator) -> Double {
        guard keys > 0, slots > 0 else { return 0 }
        let keysPerSlot = keys / slots
        // The character and the pointer by which a parent refers to a node.
        let link = 9.0
        // Each name has a leaf, and a node for its last digits.
        let bytesPerName = allocator.usable(4) + allocator.usable(16) + link
        // Each digit multiplies the possible prefixes by ten. A prefix needs a node if at least two names share it,
        // and the number of names with a prefix is Poisson distributed.
        var sharedNodes = 0.0
        var prefixes = 1.0
        while keysPerSlot / prefixes > 0.01 {
            let namesPerPrefix = keysPerSlot / prefixes
            sharedNodes += prefixes * (1 - (1 + namesPerPrefix) * Glibc.exp(-namesPerPrefix))
            prefixes *= 10
        }
        let usedSlotFraction = 1 - Glibc.exp(-keysPerSlot)
        let bytesPerSlot = sharedNodes * (8 + link) + usedSlotFraction * (link + 16)
        return keys * bytesPerName + slots * bytesPerSlot
    }
}
