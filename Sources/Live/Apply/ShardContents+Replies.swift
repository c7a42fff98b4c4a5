import RedisCluster
import Rollouts

extension ShardContents {
    /// Commands with which clients can reduce the key count.
    private static let removingCommands: [String] = [
        "del", "unlink", "getdel", "getex", "delex", "delifeq", "expire", "pexpire", "expireat", "pexpireat", "rename",
        "lpop", "rpop", "blpop", "brpop", "lmpop", "blmpop", "lrem", "ltrim", "lmove", "blmove", "rpoplpush",
        "brpoplpush", "spop", "srem", "smove", "hdel", "hgetdel", "hexpire", "hpexpire", "zrem", "zpopmin", "zpopmax",
        "bzpopmin", "bzpopmax", "zmpop", "bzmpop", "zremrangebyscore", "zremrangebyrank", "zremrangebylex", "json.del",
        "json.forget", "hexpireat", "hpexpireat", "hgetex", "hsetex", "renamenx", "move", "sort", "bitop", "vrem",
        "sinterstore", "sunionstore", "sdiffstore", "zinterstore", "zunionstore", "zdiffstore", "zrangestore",
        "geosearchstore", "graph.delete", "ft.dropindex",
    ]
    private static let batchRemovingCommands: [String] = ["del", "unlink", "ft.dropindex"]
    /// Commands that can overwrite a key with one that has a TTL.
    private static let overwritingCommands: [String] = ["set", "setex", "psetex", "msetex", "restore", "copy"]

    /// - Parameters:
    ///   - info: the reply to INFO all.
    ///   - others: the replies to CLUSTER INFO and, if it was sent, CLUSTER GETSLOTMIGRATIONS.
    init(info: InfoReply, view: ClusterView, others: String) {
        self.init()
        if let version = ServerVersion(product: info.program.name, version: info.program.version) {
            method = MigrationMethod(version)
        }
        for node in view.nodes where !node.slots.isEmpty {
            slotCounts[node.id] = node.slots.reduce(0) { $0 + $1.count }
        }
        let moves = view.myself.flatMap { view[$0] }?.moves ?? []
        openSlots = moves.map(\.slot)
        for move in moves {
            destinations[move.slot] = move.direction == .migratingTo ? move.node : view.myself
        }
        readKeyCounters(info)
        // used_memory_dataset would leave out the tables that hold the keys.
        let overhead = ["used_memory_startup", "mem_replication_backlog", "mem_clients_normal"]
        let overheadBytes = overhead.map { integerOrZero(info.number($0)) }.reduce(0, +)
        dataBytes = max(0, integerOrZero(info.number("used_memory")) - overheadBytes)
        if let limit = info["maxmemory"].flatMap({ Int64($0) }), limit > 0 { maxmemory = limit }
        let fields = InfoReply(others)
        // Atomic slot migrations don't appear in CLUSTER NODES. CLUSTER GETSLOTMIGRATIONS prints each field's name on
        // one line, and its value on the next.
        let nonEmptyLines = others.split(whereSeparator: \.isNewline)
        let states = zip(nonEmptyLines, nonEmptyLines.dropFirst()).compactMap { field, value in
            field == "state" ? value : nil
        }
        let linesWithBlanks = others.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        let messageIndex = linesWithBlanks.indices.dropFirst().first {
            linesWithBlanks[$0 - 1] == "message" && !linesWithBlanks[$0].isEmpty
        }
        migrationError = messageIndex.map { String(linesWithBlanks[$0]) }
        let gauges = [
            fields.number("cluster_slot_migration_active_tasks"), info.number("mem_cluster_slot_import"),
            info.number("mem_cluster_slot_export"),
        ]
        let hasUnfinishedTask = states.contains { !["success", "failed", "cancelled"].contains($0) }
        hasAtomicMigration = hasUnfinishedTask || gauges.contains { ($0 ?? 0) > 0 }
    }

    private mutating func readKeyCounters(_ info: InfoReply) {
        func sum(_ part: String, of fields: [String]) -> Int64 {
            fields.reduce(0) { $0 + integerOrZero(info.part(part, of: $1)) }
        }
        func calls(_ commands: [String]) -> Int64 { sum("calls", of: commands.map { "cmdstat_\($0)" }) }
        let databases = info.databases.map { "db\($0)" }
        keys = sum("keys", of: databases)
        keysWithTTL = sum("expires", of: databases)
        if info["aof_enabled"] == "0", let loaded = info.number("rdb_last_load_keys_loaded") {
            loadedKeys = integerOrZero(loaded) + integerOrZero(info.number("rdb_last_load_keys_expired"))
        }
        expiredKeys = integerOrZero(info.number("expired_keys"))
        // The names in Redis and in Valkey.
        expiredFields = integerOrZero(info.number("expired_subkeys") ?? info.number("expired_fields"))
        evictedKeys = integerOrZero(info.number("evicted_keys"))
        migrateCalls = calls(["migrate"])
        handoverCalls = calls(["cluster|failover"])
        removalCalls = calls(Self.removingCommands)
        batchRemovalCalls = calls(Self.batchRemovingCommands)
        overwriteCalls = calls(Self.overwritingCommands)
        let flushes = ["cmdstat_flushall", "cmdstat_flushdb"]
        flushCalls = max(0, sum("calls", of: flushes) - sum("failed_calls", of: flushes))
    }
}

private func integerOrZero(_ number: Double?) -> Int64 { number.flatMap { Int64(exactly: $0) } ?? 0 }
