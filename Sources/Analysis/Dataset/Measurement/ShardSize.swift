import Capacity
import RedisCluster

/// The bytes of one server's data. They come from its `used_memory`, and a sample of keys only refines the snapshot.
struct ShardSize {
    private(set) var keys: Double
    /// The memory of the keys, without buffers, scripts and the empty server.
    private(set) var memory: Double
    private(set) var snapshot: Double
    /// The memory that the sample does not explain, which counts in full in the snapshot.
    let unexplained: Double

    /// In a smaller server, much of the memory belongs to histograms, scripts and tables that it allocates after its
    /// start. These were about 0.2 MB on Redis 7.0.15.
    static let smallestMeasurable: Double = 2e6

    /// - Parameter shards: the number of shards in the cluster.
    init(_ server: ServerSample, among shards: Int, values: SampledValues) {
        keys = server.keyCount
        let isEmpty = keys == 0 && server.isKeyCountKnown
        memory = isEmpty ? 0 : max(0, MemoryParts(server.after).data - Self.slotTables(server, shards, values.layout))
        let expiries = SnapshotBytes.expiry * server.expiringCount
        guard !server.keys.isEmpty else {
            // Each key has at least 32 bytes for an object header and a table entry, which are not saved. The
            // snapshot is assumed to be at least a quarter of the memory.
            snapshot = max(memory / 4, memory - 32 * keys)
            unexplained = memory
            return
        }
        let scale = keys / Double(server.keys.count)
        // MEMORY USAGE leaves out the buckets of the tables, and the entries of expiry times.
        let sampled = scale * server.keys.reduce(0) { $0 + $1.bytes }
        let tables = 32 * keys + 48 * server.expiringCount
        let saved = scale * server.keys.reduce(0) { $0 + (values.snapshotBytes(of: $1) ?? $1.bytes) }
        guard memory >= Self.smallestMeasurable, sampled > 0 else {
            snapshot = saved + expiries
            unexplained = 0
            return
        }
        // A sample that has hit a big key overstates the shard, and one that has missed it understates it.
        let correction = min(1, memory / sampled)
        let missed = max(0, memory - sampled - tables)
        let opaque = scale * server.keys.reduce(0) { $0 + (SampledValues.isOpaque($1) ? $1.bytes : 0) }
        snapshot = saved * correction + missed + expiries
        unexplained = opaque * correction + missed
    }

    /// The memory of a key with a name of 24 bytes and a value of 100.
    private static let usualBytesPerKey: Double = 200

    /// The sizes of these servers. One that shows only its keys, or only its memory, gets the others' memory per key.
    static func completed(_ servers: [ServerSample], among shards: Int, values: SampledValues) -> [ShardSize] {
        var sizes = servers.map { ShardSize($0, among: shards, values: values) }
        let known = sizes.filter { $0.keys > 0 && $0.memory >= smallestMeasurable }
        let perKey: Double? =
            known.isEmpty ? nil : known.reduce(0) { $0 + $1.memory } / known.reduce(0) { $0 + $1.keys }
        for (index, server) in servers.enumerated() {
            if !server.isKeyCountKnown {
                sizes[index].keys = (sizes[index].memory / (perKey ?? usualBytesPerKey)).rounded(.up)
            } else if server.after["used_memory"] == nil, let perKey {
                sizes[index].memory = sizes[index].keys * perKey
                sizes[index].snapshot = sizes[index].memory
            }
        }
        return sizes
    }

    /// The per-slot overhead, which does not grow with more keys. Each database has its own tables.
    private static func slotTables(_ server: ServerSample, _ shards: Int, _ layout: StorageLayout) -> Double {
        guard server.after["cluster_enabled"] == "1" else { return 0 }
        let tables = SlotTables(layout, .bundled)
        let slots = Double(SlotLayout.slotCount) / Double(max(1, shards))
        return server.databases.reduce(0) { $0 + tables.bytes(keys: $1.keys, expiring: $1.expires, slots: slots) }
    }
}
