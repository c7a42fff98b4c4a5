import Capacity
import DiscreteEvent
import RedisCluster
import SystemModel

/// Turns keys that were sampled from a live server into a workload's value classes: types, sizes and element counts.
struct SampledValues {
    let layout: StorageLayout
    private let elements: SampledElements

    /// A stream or a module's type counts as a list of blocks of this size.
    private static let block: Double = 1024

    init(_ version: ServerVersion) {
        layout = StorageLayout(version)
        elements = SampledElements(layout)
    }

    /// Whether the key's size in a snapshot is unknown, because the sample has no DUMP size, length or element count.
    static func isOpaque(_ key: SampledKey) -> Bool { key.saved == nil && key.length == nil && key.elements == nil }

    /// Nil for an opaque key. A value that is too large for a DUMP counts without compression.
    func snapshotBytes(of key: SampledKey) -> Double? {
        let nameBytes = SnapshotBytes.text(key.nameLength)
        if let dumpBytes = key.saved { return nameBytes + dumpBytes }
        let typeByte = 1.0
        if let length = key.length { return nameBytes + (typeByte + SnapshotBytes.text(length)) }
        guard key.elements != nil else { return nil }
        return nameBytes + typeByte + SnapshotBytes.bytes(of: value(of: [key], fraction: 1))
    }

    /// One class for each type.
    func classes(of keys: [SampledKey]) -> [Demand.ValueClass] {
        Dictionary(grouping: keys, by: \.type).sorted { $0.key < $1.key }.map { _, keysOfType in
            value(of: keysOfType, fraction: Double(keysOfType.count) / Double(keys.count))
        }
    }

    /// - Parameter keys: at least one, all of the same type.
    private func value(of keys: [SampledKey], fraction: Double) -> Demand.ValueClass {
        var value = Demand.ValueClass()
        value.share = fraction
        value.fieldSize = ByteSizes(constant: 1)
        let kind = Demand.ValueClass.Kind(rawValue: keys[0].type)
        let elementCounts = keys.compactMap(\.elements)
        if kind == .string {
            value.size = sizes(keys.compactMap(\.length)) ?? value.size
        } else if let kind, elementCounts.count == keys.count {
            value.kind = kind
            value.elements = max(1, elementCounts.mean { $0 })
            value.size = sizes(keys.map { elements.size(in: $0, kind) }) ?? value.size
            if kind == .hash { value.fieldSize = value.size }
        } else {
            let bytes = max(1, keys.map(\.bytes).mean { $0 })
            value.kind = .list
            value.elements = max(1, bytes / Self.block)
            value.size = ByteSizes(constant: min(bytes, Self.block).rounded())
        }
        return value
    }

    /// Upper bound for a key's bytes, whatever a server reports.
    private static let largestKey = 1e15

    /// The distribution of these sizes, as a few quantiles; nil if there are none.
    func sizes(_ values: [Double]) -> ByteSizes? {
        let sorted = values.map { min($0, Self.largestKey) }.sorted()
        guard let smallest = sorted.first, let largest = sorted.last else { return nil }
        let levels = [0.0, 0.1, 0.25, 0.5, 0.75, 0.9, 0.99, 1]
        let points = levels.map { level in
            Distribution.Quantile(p: level, value: sorted[Int((level * Double(sorted.count - 1)).rounded())])
        }
        guard let distribution = try? Distribution(.quantiles(points)) else { return nil }
        let median = sorted[(sorted.count - 1) / 2]
        let range = "\(Int(smallest)) to \(Int(largest)) B, half up to \(Int(median)) B"
        return ByteSizes(distribution, text: smallest == largest ? "\(Int(smallest)) B" : range)
    }
}

/// Estimates the element size of sampled values from their memory use and the server's layout.
struct SampledElements {
    private let memory: ValueMemory

    init(_ layout: StorageLayout) { memory = ValueMemory(allocator: .bundled, layout: layout) }

    /// For a non-string value, the largest element size that fits its measured memory.
    func size(in key: SampledKey, _ kind: Demand.ValueClass.Kind) -> Double {
        var value = Demand.ValueClass()
        value.kind = kind
        value.elements = max(1, key.elements ?? 1)
        let bytes = key.bytes - memory.name(key.nameLength)
        var lowerBound = 0.0
        var upperBound = max(1, bytes / value.elements)
        // Search to a precision of 1 byte or 0.1 %.
        while upperBound - lowerBound > max(1, upperBound / 1000) {
            let middle = (lowerBound + upperBound) / 2
            value.size = ByteSizes(constant: middle)
            value.fieldSize = value.size
            if memory.collection(value) <= bytes { lowerBound = middle } else { upperBound = middle }
        }
        return max(1, lowerBound.rounded())
    }
}
