package import RedisCluster
package import SystemModel

/// The state of a server according to its INFO.
extension ServerReport {
    /// Nil if the report has no replication section.
    package var isMaster: Bool? {
        if let role = info["role"] { return role == "master" }
        return info["master_link_status"].map { _ in false }
    }

    package var isLoading: Bool { info["loading"] == "1" }

    /// The health of a replica; nil if the report does not show it.
    package var replicaHealth: Health? {
        if isLoading { return .cannotTakeOver(.neverSynced) }
        guard let link = info["master_link_status"] else { return nil }
        if link == "up" { return .ready }
        // For a link that was never up, servers print -1, or before 6.2 the current Unix time.
        let seconds = info["master_link_down_since_seconds"].flatMap { Int($0) }
        let wasNeverUp = seconds.map { $0 < 0 || $0 > 1_000_000_000 } ?? (info["master_sync_in_progress"] == "1")
        return .cannotTakeOver(wasNeverUp ? .neverSynced : .linkDown)
    }

    /// The replicas that a master lists as connected; nil if the report has no such list.
    package var connectedReplicas: [(host: String, port: Int?, isOnline: Bool)]? {
        let listed = info.keys.filter { Self.isNumbered($0, "slave") }.sorted().map(subfields)
        guard !isDocument, isMaster == true, info["connected_slaves"] == "\(listed.count)" else { return nil }
        return listed.map { ($0["ip"] ?? "", $0["port"].flatMap { Int($0) }, $0["state"] == "online") }
    }

    /// The parts of a field such as `db0:keys=7,expires=2`.
    private func subfields(of name: String) -> [String: String] {
        let pairs = (info[name] ?? "").split(separator: ",").map { $0.split(separator: "=", maxSplits: 1) }
        return Dictionary(pairs.filter { $0.count == 2 }.map { (String($0[0]), String($0[1])) }) { first, _ in first }
    }

    /// Whether it is above the limit and can't evict enough keys (evict.c, getMaxmemoryState); nil without a memory
    /// section.
    package func isOutOfMemory(limit: String?, policy: String?) -> Bool? {
        guard let used = info["used_memory"].flatMap({ Double($0) }), let limit = limit.flatMap({ Double($0) }) else {
            return nil
        }
        let counted = used - (info["mem_not_counted_for_evict"].flatMap { Double($0) } ?? 0)
        return limit > 0 && counted * (1 - evictableFraction(policy ?? "noeviction")) > limit
    }

    /// Keys with an expiry are taken to be of average size.
    private func evictableFraction(_ policy: String) -> Double {
        SizingDirectives.evictableFraction(under: policy, expiring: keyCount("expires") / max(1, keyCount("keys")))
    }

    /// The sum of `keys` or `expires` over all databases.
    package func keyCount(_ name: String) -> Double {
        let databases = info.keys.filter { Self.isNumbered($0, "db") }.map(subfields)
        return databases.reduce(0) { $0 + Double($1[name].flatMap { UInt($0) } ?? 0) }
    }

    /// Whether a failed save stops writes (server.c, writeCommandsDeniedByDiskError); nil if INFO doesn't say.
    package func cannotSave(_ conf: RedisConf) -> Bool? {
        guard let snapshot = info["rdb_last_bgsave_status"] else { return nil }
        let snapshotStopsWrites = snapshot != "ok" && conf.savePoints && conf.stopsWritesOnSaveError
        let aofStopsWrites = (info["aof_last_write_status"] ?? "ok") != "ok" && conf.appendOnly
        return snapshotStopsWrites || aofStopsWrites
    }
}
