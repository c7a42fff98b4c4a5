import Capacity
import DiscreteEvent
import RedisCluster
import SystemModel

/// Describes a sample of keys as the values of a workload.
struct SampledValues {
    let layout: StorageLayout
    private let elements: SampledElements

    /// A stream or a module's type counts as a list of blocks of this size.
    private static let block: Double = 1024

    init(_ version: ServerVersion) {
        layout = StorageLayout(version)
        elements = SampledElements(layout)
    }

    /// Neither a DUMP nor the length of the value shows its size in a snapshot.
    static func isOpaque(_ key: SampledKey) -> Bool { key.saved == nil && key.length == nil && key.elements == nil }

    /// Nil for an opaque key. A value that is too large for a DUMP counts without compression.
    func snapshotBytes(of key: SampledKey) -> Double? {
        let name = SnapshotBytes.text(key.nameLength)
        if let saved = key.saved { return name + saved }
        let typeByte = 1.0
        if let length = key.length { return name + (typeByte + SnapshotBytes.text(length)) }
        guard key.elements != nil else { return nil }
        return name + typeByte + SnapshotBytes.bytes(of: value(of: [key], fraction: 1))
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
        let counts = keys.compactMap(\.elements)
        if kind == .string {
            value.size = sizes(keys.compactMap(\.length)) ?? value.size
        } else if let kind, counts.count == keys.count {
            value.kind = kind
            value.elements = max(1, counts.mean { $0 })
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
        guard let first = sorted.first, let last = sorted.last else { return nil }
        let levels = [0.0, 0.1, 0.25, 0.5, 0.75, 0.9, 0.99, 1]
        let points = levels.map { level in
            Distribution.Quantile(p: level, value: sorted[Int((level * Double(sorted.count - 1)).rounded())])
        }
        guard let distribution = try? Distribution(.quantiles(points)) else { return nil }
        let median = sorted[(sorted.count - 1) / 2]
        let range = "\(Int(first)) to \(Int(last)) B, half up to \(Int(median)) B"
        return ByteSizes(distribution, text: first == last ? "\(Int(first)) B" : range)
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
        var least = 0.0
        var most = max(1, bytes / value.elements)
        // Search to a precision of 1 byte or 0.1 %.
        while most - least > max(1, most / 1000) {
            let middle = (least + most) / 2
            value.size = ByteSizes(constant: middle)
            value.fieldSize = value.size
            if memory.collection(value) <= bytes { least = middle } else { most = middle }
        }
        return max(1, least.rounded())
    }
}
