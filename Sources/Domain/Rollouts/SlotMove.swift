package import RedisCluster
import SystemModel

/// The way in which the servers move slots.
package enum MigrationMethod: String, Sendable, Codable {
    /// `redis-cli --cluster reshard`
    case keyByKey
    /// CLUSTER MIGRATION IMPORT on the target.
    case atomicImport
    /// CLUSTER MIGRATESLOTS on the source.
    case atomicExport

    package init(_ version: ServerVersion) {
        if version.hasAtomicMigration {
            self = version.product == .valkey ? .atomicExport : .atomicImport
        } else {
            self = .keyByKey
        }
    }

    package var phrase: String { self == .keyByKey ? "key by key" : "with atomic slot migration" }

    /// The most slots in one call, so that it ends well within its timeout, and memory is checked in between.
    func batchSize(bytesPerSlot: Int64) -> Int {
        let mebibyte: Int64 = 1 << 20
        let maxSlots = self == .keyByKey ? 512 : SlotLayout.slotCount
        let maxBytes = self == .keyByKey ? 256 * mebibyte : 2048 * mebibyte
        return max(1, min(maxSlots, Int(maxBytes / max(1, bytesPerSlot))))
    }
}

/// The facts about a server that a resharding and the audit need.
package struct ShardContents: Sendable {
    package var method: MigrationMethod = .keyByKey
    /// The number of slots of each master, in this server's view.
    package var slotCounts: [NodeName: Int] = [:]
    /// The slots that it is migrating or importing key by key.
    package var openSlots: [Int] = []
    /// The node ID to which each open slot is moving, by slot.
    package var destinations: [Int: NodeName] = [:]
    /// The message of its last atomic migration that failed.
    package var migrationError: String?
    package var hasAtomicMigration: Bool = false
    package var keys: Int64 = 0
    package var keysWithTTL: Int64 = 0
    /// The keys in the RDB file that it has last loaded, expired ones included. Nil if INFO does not show them, or if
    /// the server has an AOF.
    package var loadedKeys: Int64?
    package var dataBytes: Int64 = 0
    /// Nil if it has no limit.
    package var maxmemory: Int64?
    /// This counter and the following ones are totals since the server started.
    package var migrateCalls: Int64 = 0
    package var expiredKeys: Int64 = 0
    package var evictedKeys: Int64 = 0
    /// The calls of commands that can delete a key.
    package var removalCalls: Int64 = 0
    /// The calls that can delete many keys at once, such as DEL. They are also counted in `removalCalls`.
    package var batchRemovalCalls: Int64 = 0
    /// The calls of commands that can overwrite a key with one that has a TTL.
    package var overwriteCalls: Int64 = 0
    /// The calls of FLUSHALL and FLUSHDB that have succeeded.
    package var flushCalls: Int64 = 0
    /// The calls of CLUSTER FAILOVER.
    package var handoverCalls: Int64 = 0
    /// The hash fields that have expired.
    package var expiredFields: Int64 = 0

    package init() {}

    var keysWithoutTTL: Int64 { max(0, keys - keysWithTTL) }
}

/// A batch of slots whose migration may have begun. It records the key counts of both shards beforehand, so that `loss`
/// can check afterwards that the keys have arrived.
struct SlotMove: Sendable, Equatable, Codable {
    /// One shard before the move. Any of its servers may be the master afterwards.
    struct Side: Sendable, Equatable, Codable {
        var servers: [String]
        var master: String
        var slots: Int
        var keys: Int64
        var expiredKeys: Int64
        var evictedKeys: Int64

        init(_ shard: ObservedShard) {
            let contents = shard.status.contents
            servers = shard.servers
            master = shard.master
            slots = shard.slotCount
            keys = contents.keys
            expiredKeys = contents.expiredKeys
            evictedKeys = contents.evictedKeys
        }

        /// The keys evicted since the move began; 0 after a failover, because the counters of two servers can't be
        /// compared.
        fileprivate func evictions(until now: Side) -> Int64 {
            now.master == master ? max(0, now.evictedKeys - evictedKeys) : 0
        }

        /// The change in the shard's key count, not counting expiry and eviction; negative if keys have left.
        ///
        /// - Parameter now: nil if the shard no longer exists, so all its keys have left.
        fileprivate func gain(until now: Side?) -> Int64 {
            guard let now else { return -keys }
            let expired = now.master == master ? max(0, now.expiredKeys - expiredKeys) : 0
            return now.keys - keys + expired + evictions(until: now)
        }
    }

    var source: Side
    var target: Side
    /// The number of slots in the batch.
    var count: Int
    var method: MigrationMethod?

    /// Why the move may have lost keys; nil if the counts agree. Clients delete keys too, so 100 keys or 10 % may be
    /// missing, whichever is more.
    ///
    /// - Parameter sourceNow: nil if the source has given up its last slot.
    func loss(source sourceNow: Side?, target targetNow: Side) -> String? {
        let evicted = target.evictions(until: targetNow)
        if evicted > 0 {
            return "\(targetNow.master) has evicted \(evicted) keys while it took slots; give it more memory"
        }
        let departed = -source.gain(until: sourceNow)
        let arrived = target.gain(until: targetNow)
        // If the target has failed over, its new master may lack the last keys that were moved, so nothing is
        // tolerated.
        let hasFailedOver = targetNow.master != target.master
        let tolerance = hasFailedOver ? 0 : max(100, departed / 10)
        guard departed - arrived > tolerance else { return nil }
        return "\(source.master) has \(departed) keys fewer after a move, "
            + "but \(targetNow.master) has only \(arrived) more; "
            + "the others are lost, unless your clients have deleted them"
    }
}

/// A master that answers, and its replicas.
struct ObservedShard {
    let master: String
    let status: ServerStatus
    /// The master comes first.
    let servers: [String]
    /// The bytes that each of its servers may use; nil if nothing limits them.
    let capacity: Int64?

    init?(of server: ObservedCluster.Server, in cluster: ObservedCluster) {
        self.init(of: server) { id in cluster.servers.filter { $0.status?.master == id } }
    }

    /// - Parameter replicas: the servers that replicate the master with this ID.
    init?(of server: ObservedCluster.Server, replicas: (NodeName) -> [ObservedCluster.Server]) {
        guard let status = server.status, status.master == nil else { return nil }
        let members = [server] + replicas(status.id)
        master = server.name
        self.status = status
        servers = members.map(\.name)
        let limits = members.flatMap { [$0.status?.contents.maxmemory, $0.pod?.memoryLimit.wanted] }
        capacity = limits.compactMap(\.self).min().map { Int64(Double($0) * RolloutPlan.fullestTarget) }
    }

    var slotCount: Int { status.slots.reduce(0) { $0 + $1.count } }

    var bytesPerSlot: Int64 { status.contents.dataBytes / Int64(max(1, slotCount)) }

    /// The shard's `count` lowest slots. redis-cli always moves those, so the atomic methods choose the same ones.
    func lowestSlots(_ count: Int) -> [ClosedRange<Int>] {
        var remaining = count
        return status.slots.sorted { $0.lowerBound < $1.lowerBound }.compactMap { range in
            let taken = min(remaining, range.count)
            remaining -= taken
            guard taken > 0 else { return nil }
            return range.lowerBound...(range.lowerBound + taken - 1)
        }
    }

    /// Why it can't take this many more bytes; nil if it can.
    func shortage(for bytes: Int64) -> String? {
        guard let capacity, status.usedMemory + bytes > capacity else { return nil }
        let neededMiB = (status.usedMemory + bytes) >> 20
        return "\(master) would need \(neededMiB) MiB for its new slots, and may use "
            + "\(capacity >> 20) MiB; raise maxmemory and the memory limit first"
    }
}

extension ObservedCluster {
    /// Nil unless the server answers as a master. It need not own slots.
    func shard(ofMaster name: String) -> ObservedShard? { self[name].flatMap { ObservedShard(of: $0, in: self) } }

    /// The shards that own slots.
    var shards: [ObservedShard] {
        let byMaster: [NodeName?: [Server]] = Dictionary(grouping: servers) { $0.status?.master }
        return byMaster[nil, default: []].filter { $0.status?.ownsSlots == true }.compactMap { master in
            ObservedShard(of: master) { byMaster[$0, default: []] }
        }
    }

    /// The server names of each shard that owns slots, with the master first.
    package var serversByShard: [[String]] { shards.map(\.servers) }

    /// The shards to give up so that `count` are left: those with the most servers that are leaving anyway.
    func surplusShards(keeping count: Int, leaving: [String]) -> [ObservedShard] {
        func rank(_ shard: ObservedShard) -> (leavingServers: Int, largestFirst: Int, master: String) {
            (shard.servers.count(where: leaving.contains), -shard.slotCount, shard.master)
        }
        return Array(shards.sorted { rank($0) < rank($1) }.dropFirst(count))
    }

    /// Why `count` shards can't hold the data; nil if they can.
    func shortage(keeping count: Int, leaving: [String]) -> String? {
        let surplus = surplusShards(keeping: count, leaving: leaving)
        guard let maxBytesPerSlot = surplus.map(\.bytesPerSlot).max() else { return nil }
        for shard in shards where !surplus.contains(where: { $0.master == shard.master }) {
            let newSlots = SlotLayout.slotCount / count - shard.slotCount
            if newSlots > 0, let shortage = shard.shortage(for: maxBytesPerSlot * Int64(newSlots)) { return shortage }
        }
        return nil
    }
}
