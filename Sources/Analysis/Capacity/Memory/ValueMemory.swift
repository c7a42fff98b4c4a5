import Glibc
package import SystemModel

/// Bytes of values in the encodings that the server chooses (object.c, t_hash.c, t_zset.c, t_set.c, t_list.c,
/// quicklist.c).
///
/// All elements are treated as strings. Redis encodes integers more compactly, so their size is overestimated.
package struct ValueMemory: Sendable {
    package let allocator: Allocator
    package let layout: StorageLayout
    package let directives: SizingDirectives

    package init(allocator: Allocator, layout: StorageLayout, directives: SizingDirectives = SizingDirectives()) {
        self.allocator = allocator
        self.layout = layout
        self.directives = directives
    }

    /// Bytes of a key with a non-string value, excluding the value.
    package func name(_ length: Double) -> Double { keys.name(length, expires: false) }

    var keys: KeyMemory { KeyMemory(layout: layout, allocator: allocator) }

    /// Mean bytes of a key in this value class, over all name and value sizes, excluding the keyspace table.
    func bytes(_ value: Demand.ValueClass, names: [Double], expires: Bool) -> Double {
        let keys = keys
        guard value.kind == .string else {
            return collection(value) + names.reduce(0) { $0 + keys.name($1, expires: expires) } / Double(names.count)
        }
        return names.mean { name in value.size.mean { keys.string($0, name: name, expires: expires) } }
    }

    /// Mean bytes of a non-string value, without its object.
    package func collection(_ value: Demand.ValueClass) -> Double {
        switch value.kind {
        case .string: 0
        case .hash: hash(value)
        case .set: set(value)
        case .list: list(value)
        case .zset: sortedSet(value)
        }
    }

    /// Mean bytes of a value that is a listpack as long as its elements are short and few enough.
    ///
    /// - Parameters:
    ///   - entries: the most elements of a listpack.
    ///   - fits: the probability that one element is short enough.
    ///   - elementBytes: the bytes of one element in a listpack.
    ///   - unpacked: the bytes of the whole value in its other encoding.
    private func meanOverEncodings(
        _ value: Demand.ValueClass, entries: Double, fits: Double, element elementBytes: Double, else unpacked: Double
    ) -> Double {
        let packedFraction = value.elements <= entries ? pow(fits, value.elements) : 0
        let listpack = allocator.usable(layout.frame + value.elements * elementBytes)
        return packedFraction * listpack + (1 - packedFraction) * unpacked
    }

    private func hash(_ value: Demand.ValueClass) -> Double {
        let limit = directives.hashListpackValue
        let elementBytes =
            layout.embedsValues
            ? value.fieldSize.mean { field in value.size.mean { hashEntryBytes(field: field, value: $0) } }
            : value.fieldSize.mean(of: allocator.string) + value.size.mean(of: allocator.string)
        return meanOverEncodings(
            value, entries: directives.hashListpackEntries,
            fits: fraction(of: value.fieldSize, within: limit) * fraction(of: value.size, within: limit),
            element: value.fieldSize.mean(of: Self.listpackEntry) + value.size.mean(of: Self.listpackEntry),
            else: table(layout.hashes, layout.hashDictionary, value.elements, element: elementBytes))
    }

    /// Bytes of a hash field and its value. A long value is allocated separately, and the field then has a larger
    /// header (entry.c, entryReqSize).
    private func hashEntryBytes(field: Double, value: Double) -> Double {
        let stringHeader = 3.0
        let terminator = 1.0
        let valuePointer = 8.0
        let maxEmbeddedBytes = 128.0
        let embeddedBytes = Allocator.text(field) + stringHeader + value + terminator
        if embeddedBytes <= maxEmbeddedBytes { return allocator.usable(embeddedBytes) }
        let fieldBytes = max(stringHeader + field + terminator, Allocator.text(field))
        return allocator.usable(valuePointer + fieldBytes) + allocator.string(value)
    }

    private func set(_ value: Demand.ValueClass) -> Double {
        let unpacked = table(
            layout.sets, layout.dictionary, value.elements, element: value.size.mean(of: allocator.string))
        guard layout.packsAll else { return unpacked }
        return meanOverEncodings(
            value, entries: directives.setListpackEntries,
            fits: fraction(of: value.size, within: directives.setListpackValue),
            element: value.size.mean(of: Self.listpackEntry), else: unpacked)
    }

    private func sortedSet(_ value: Demand.ValueClass) -> Double {
        // The skip list (server.h): its head has 32 levels, and a node has 4/3 levels of 16 bytes on average.
        let nodeBytesWithoutLevels = layout.elementHeaderBytes == nil ? 24.0 : 16.0
        var elementBytes = 0.0
        var levelProbability = 0.75
        // Each further level is a quarter as likely, so more than eight are negligible.
        for level in 1...8 {
            let node = nodeBytesWithoutLevels + 16 * Double(level)
            let allocated =
                if let header = layout.elementHeaderBytes {
                    value.size.mean { allocator.usable(node + header + Allocator.text($0)) }
                } else {
                    allocator.usable(node)
                }
            elementBytes += levelProbability * allocated
            levelProbability *= 0.25
        }
        if layout.elementHeaderBytes == nil { elementBytes += value.size.mean(of: allocator.string) }
        // The head node, the zskiplist structure and the zset structure.
        let head = allocator.usable(nodeBytesWithoutLevels + 16 * 32) + allocator.usable(32) + allocator.usable(16)
        return meanOverEncodings(
            value, entries: directives.zsetListpackEntries,
            fits: fraction(of: value.size, within: directives.zsetListpackValue),
            element: value.size.mean(of: Self.listpackEntry) + Self.listpackEntry(Self.scoreLength),
            else: head + table(layout.sortedSets, layout.dictionary, value.elements, element: elementBytes))
    }

    /// A quicklist of listpacks of up to 8 KiB (`list-max-listpack-size -2`).
    private func list(_ value: Demand.ValueClass) -> Double {
        let elementBytes = value.size.mean(of: Self.listpackEntry)
        let elementsPerNode = max(1, ((8192 - layout.frame) / elementBytes).rounded(.down))
        func listpackBytes(_ elements: Double) -> Double { allocator.usable(layout.frame + elements * elementBytes) }
        if layout.packsAll, value.elements <= elementsPerNode { return listpackBytes(value.elements) }
        let fullNodes = (value.elements / elementsPerNode).rounded(.down)
        let elementsInLastNode = value.elements - fullNodes * elementsPerNode
        func node(_ elements: Double) -> Double {
            elements > 0 ? allocator.usable(layout.quicklistNode) + listpackBytes(elements) : 0
        }
        return allocator.usable(layout.quicklist) + fullNodes * node(elementsPerNode) + node(elementsInLastNode)
    }

    /// Bytes of a value that is a hash table: its structure of `dictionary` bytes, its buckets and its elements.
    private func table(
        _ kind: StorageLayout.Table, _ dictionary: Double, _ elements: Double, element elementBytes: Double
    ) -> Double {
        allocator.usable(dictionary) + TableMemory(kind, allocator).bytes(of: elements) + elements * elementBytes
    }

    // MARK: Listpacks

    /// The length of a score as a string, such as 1763848000.
    private static let scoreLength = 10.0

    /// Bytes of a listpack entry: the encoding, the data, and the length field for backward traversal.
    static func listpackEntry(_ length: Double) -> Double {
        let encoding: Double = if length < 64 { 1 } else if length < 4096 { 2 } else { 5 }
        let body = encoding + length
        // The length field stores seven bits per byte.
        let backLengthBytes = Double(1 + [127, 16_383, 2_097_151].count { body > $0 })
        return body + backLengthBytes
    }

    private func fraction(of sizes: ByteSizes, within limit: Double) -> Double {
        let points = sizes.points
        return Double(points.count { $0 <= limit }) / Double(points.count)
    }
}
