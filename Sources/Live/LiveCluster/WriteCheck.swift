import Recording
import RedisClient
import RedisCluster

/// Works out from INFO and CONFIG GET whether a server refuses writes, without sending it one.
///
/// It follows the checks of `processCommand`, in their order.
struct WriteCheck {
    /// The fields of INFO that the check reads, besides those of the keyspace.
    static let infoFields = [
        "role", "used_memory", "mem_not_counted_for_evict", "maxmemory", "maxmemory_policy", "errorstat_OOM",
        "rdb_last_bgsave_status", "aof_enabled", "aof_last_write_status", "min_slaves_good_slaves", "db0",
    ]

    /// A full server's memory hovers around its limit, so it counts as full for this long after an OOM reply.
    private static let afterOOMReply = Duration.seconds(5)

    /// Empty if CONFIG GET is refused. The defaults apply then.
    var settings: [ObservedServer.Setting] = []
    private var oomReplies: Double?
    private var lastOOMReply: Instant?

    /// The field of a server that no longer answers INFO.
    static let unknown = ObservedServer.Setting(name: WriteError.field, value: "unknown")

    var hasChecked: Bool { oomReplies != nil }

    /// The `write_error` field; nil if the reply lacks the sections that show it.
    mutating func field(_ info: InfoReply, at now: Instant) -> ObservedServer.Setting? {
        guard info["used_memory"] != nil, info["rdb_last_bgsave_status"] != nil else { return nil }
        let replies = info.part("count", of: "errorstat_OOM") ?? 0
        if let oomReplies, replies > oomReplies { lastOOMReply = now }
        oomReplies = replies
        let repliedOOM = lastOOMReply.map { now - $0 < Self.afterOOMReply } ?? false
        let error: WriteError =
            if repliedOOM || isOutOfMemory(info) {
                .outOfMemory
            } else if cannotSave(info) {
                .cannotSave
            } else if lacksReplicas(info) {
                .tooFewReplicas
            } else {
                .accepted
            }
        return ObservedServer.Setting(name: WriteError.field, value: error.rawValue)
    }

    private func setting(_ name: String) -> String? { settings.first { $0.name == name }?.value }

    /// Whether the server is above `maxmemory` and has no key that it may evict.
    private func isOutOfMemory(_ info: InfoReply) -> Bool {
        let counted = (info.number("used_memory") ?? 0) - (info.number("mem_not_counted_for_evict") ?? 0)
        guard let limit = info.number("maxmemory"), limit > 0, counted > limit else { return false }
        let policy = info["maxmemory_policy"] ?? "noeviction"
        if policy.hasPrefix("allkeys") { return (info.part("keys", of: "db0") ?? 0) == 0 }
        if policy.hasPrefix("volatile") { return (info.part("expires", of: "db0") ?? 0) == 0 }
        return true
    }

    private func cannotSave(_ info: InfoReply) -> Bool {
        let needsSnapshots = setting("save") != "" && setting("stop-writes-on-bgsave-error") != "no"
        if needsSnapshots, info["rdb_last_bgsave_status"] != "ok" { return true }
        let aofStatus = info["aof_last_write_status"] ?? "ok"
        return info["aof_enabled"] == "1" && aofStatus != "ok"
    }

    /// INFO counts the good replicas only while `min-replicas-to-write` is in effect, so at least one is needed.
    private func lacksReplicas(_ info: InfoReply) -> Bool {
        guard info["role"] == "master", let good = info.number("min_slaves_good_slaves") else { return false }
        return good < max(1, setting("min-replicas-to-write").flatMap { Double($0) } ?? 1)
    }
}
