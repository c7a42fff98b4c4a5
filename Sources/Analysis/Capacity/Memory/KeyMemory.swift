import Glibc

/// Bytes of a key's name and value, excluding hash table overhead.
struct KeyMemory {
    let layout: StorageLayout
    let allocator: Allocator

    /// `robj`: type, encoding, LRU clock, reference count, and a pointer to the value.
    static let object = 16.0
    /// Bytes of an expiry time.
    private static let time = 8.0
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
            let time = expires || length >= Self.longName ? Self.time : 0
            return allocator.usable(Self.object + time + 1 + Allocator.text(length))
        }
    }

    /// Bytes of a key name and its string value, including the object header.
    func string(_ length: Double, name: Double, expires: Bool) -> Double {
        // The embedded size: header, content and null terminator.
        let value = 3 + length + 1
        guard case .inObject(let room, let overPointer) = layout.names else {
            // Up to 44 bytes share one allocation with the object (OBJ_ENCODING_EMBSTR_SIZE_LIMIT).
            let rest = self.name(name, expires: expires) - allocator.usable(Self.object)
            return length <= 44
                ? rest + allocator.usable(Self.object + value)
                : rest + allocator.usable(Self.object) + allocator.string(length)
        }
        let object = (overPointer ? Self.object - 8 : Self.object) + 1 + Allocator.text(name)
        let time = expires ? Self.time : 0
        guard length < 256, object + value + time <= room else {
            return self.name(name, expires: expires) + allocator.string(length)
        }
        return allocator.usable(object + (overPointer ? max(8, value) : value) + time)
    }

    /// The size of the radix tree that maps slots to key names before 7.0 (rax.c). A node has a 4-byte header, plus
    /// either a character and a pointer per child, or a compressed run of characters and one pointer. Names are assumed
    /// to be a common prefix followed by a number.
    static func tree(of keys: Double, in slots: Double, allocator: Allocator) -> Double {
        guard keys > 0, slots > 0 else { return 0 }
        let mean = keys / slots
        // A name needs its leaf, the digits before it, and its branch. A node shared by several names, which splits on
        // ten digits, is itself a branch.
        let name = allocator.usable(4) + allocator.usable(16) + 9
        var common = 0.0
        var nodes = 1.0
        while mean / nodes > 0.01 {
            let each = mean / nodes
            common += nodes * (1 - (1 + each) * Glibc.exp(-each))
            nodes *= 10
        }
        return keys * name + slots * (common * (8 + 9) + (1 - Glibc.exp(-mean)) * (9 + 16))
    }
}
