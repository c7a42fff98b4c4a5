import Capacity
import SystemModel

/// Estimates the snapshot size from a sample of keys.
struct SampledSnapshot {
    private let keys: [ServerReading.SampledKey]

    init(_ keys: [ServerReading.SampledKey]) { self.keys = keys }

    /// Bytes per key; nil if most values were not inspected. Larger values are assumed to compress like the inspected
    /// ones of their type.
    func perKey(expiring: Double) -> Double? {
        let looked = keys.filter { $0.saved != nil }
        guard looked.count >= 10, looked.count * 2 >= keys.count else { return nil }
        func share(_ keys: [ServerReading.SampledKey]) -> Double {
            let all = keys.reduce(0) { $0 + $1.bytes }
            return all > 0 ? keys.reduce(0) { $0 + ($1.saved ?? 0) } / all : 0
        }
        let shares = Dictionary(grouping: looked, by: \.type).mapValues(share)
        let all = share(looked)
        let sum = keys.reduce(0) { sum, key in
            sum + SnapshotBytes.text(key.nameLength) + (key.saved ?? key.bytes * (shares[key.type] ?? all))
        }
        return sum / Double(keys.count) + SnapshotBytes.expiry * expiring
    }
}

/// Estimates the element size of sampled values from their memory use and the server's layout.
struct SampledElements {
    private let memory: ValueMemory

    init(_ layout: StorageLayout) { memory = ValueMemory(allocator: .bundled, layout: layout) }

    /// For a non-string value, the largest element size that fits its measured memory.
    func size(in key: ServerReading.SampledKey, _ kind: Demand.ValueClass.Kind) -> Double {
        var value = Demand.ValueClass()
        value.kind = kind
        value.elements = max(1, key.elements ?? 1)
        let bytes = key.bytes - memory.name(key.nameLength)
        var (least, most) = (0.0, max(1, bytes / value.elements))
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
