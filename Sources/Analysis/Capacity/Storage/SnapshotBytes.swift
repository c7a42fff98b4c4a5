package import SystemModel

/// Bytes of a key in a snapshot, or in an AOF base file, which has the same format (rdb.c).
package enum SnapshotBytes {
    /// The mean over all keys of a workload.
    package static func perKey(_ demand: Demand) -> Double {
        if let measured = demand.server.snapshotPerKey { return measured }
        let key = demand.keySize.mean(of: text)
        let value = demand.values.reduce(0) { $0 + $1.share * bytes(of: $1) }
        // The extra byte is the type.
        return (1 + key + value) * demand.server.compression + expiry * demand.expiring
    }

    package static func bytes(of value: Demand.ValueClass) -> Double {
        let count = length(value.elements)
        let element = value.size.mean(of: text)
        switch value.kind {
        case .string: return element
        case .hash: return count + value.elements * (value.fieldSize.mean(of: text) + element)
        case .list, .set: return count + value.elements * element
        case .zset: return count + value.elements * (element + 8)
        }
    }

    /// An expiring key has a marker and an 8-byte time.
    package static let expiry = 9.0

    package static func text(_ bytes: Double) -> Double { length(bytes) + bytes }

    /// A length is encoded in 1 byte below 64, in 2 bytes below 16384, and in 5 bytes otherwise.
    private static func length(_ value: Double) -> Double {
        if value < 64 { return 1 }
        return value < 16_384 ? 2 : 5
    }
}
