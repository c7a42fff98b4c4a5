package import RedisCluster
package import SystemModel

/// The time that a normal core needs to save, load and free the average key of a workload.
///
/// The costs per key and per byte were measured in full resyncs of 1 GB of strings of 40, 600 and 8,000 random bytes,
/// on Redis 7.0 and 8.8 and on Valkey 9.1. Lists, streams and listpacks are copied as blocks, so only their bytes
/// count. The elements of larger collections are inserted one by one: with 1,000 of them in a key, these servers loaded
/// each in 0.3 to 0.5 µs, and in up to 1 µs on a busy worker, and freed each in 40 to 210 ns.
package struct SnapshotWork {
    package let secondsToSave: Double
    package let secondsToLoad: Double
    let nanosecondsToFreeElements: Double
    private let bytes: Double

    package init(_ demand: Demand, directives: SizingDirectives, version: ServerVersion) {
        let elements = demand.values.reduce(0) {
            $0 + (Self.isPacked($1, directives, version) ? 0 : $1.share * $1.elements)
        }
        // Newer servers allocate less for each key.
        let isOld = version.major < 8
        bytes = SnapshotBytes.perKey(demand)
        // Each time is the sum of the costs per key, per byte and per separately stored element.
        secondsToSave = (isOld ? 1.3e-6 : 0.6e-6) + 12e-9 * bytes + 0.1e-6 * elements
        secondsToLoad = (isOld ? 2.3e-6 : 1.2e-6) + 3.4e-9 * bytes + 0.8e-6 * elements
        nanosecondsToFreeElements = (isOld ? 210 : 70) * elements
    }

    private static func isPacked(_ value: Demand.ValueClass, _ directives: SizingDirectives, _ version: ServerVersion)
        -> Bool
    {
        func fits(_ entries: Double, _ size: Double) -> Bool { value.elements <= entries && value.size.mean <= size }
        return switch value.kind {
        case .string, .list: true
        case .hash: fits(directives.hashListpackEntries, directives.hashListpackValue)
        case .zset: fits(directives.zsetListpackEntries, directives.zsetListpackValue)
        case .set: StorageLayout(version).packsAll && fits(directives.setListpackEntries, directives.setListpackValue)
        }
    }

    /// Lowers the default speeds to those of the workload's values. If the values are unknown too, the defaults stay.
    func applied(to demand: Demand) -> Demand {
        guard bytes > 0, demand.describesValues else { return demand }
        var slower = demand
        if demand.source(of: "server.snapshotRate") == nil {
            slower.server.snapshotRate = min(demand.server.snapshotRate, bytes / secondsToSave)
        }
        if demand.source(of: "server.loadRate") == nil {
            slower.server.loadRate = min(demand.server.loadRate, bytes / secondsToLoad)
        }
        return slower
    }
}

extension Demand {
    fileprivate var describesValues: Bool {
        source(of: "values") != nil || provenance.contains { $0.path.hasPrefix("values[") }
    }
}
