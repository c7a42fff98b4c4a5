import Recording
package import RedisCluster

/// The fields that are polled besides CLUSTER NODES, and recorded when they change.
enum StatusFields {
    static let clusterInfo = [
        "cluster_state", "cluster_slots_assigned", "cluster_slots_ok", "cluster_slots_pfail", "cluster_slots_fail",
        "cluster_known_nodes", "cluster_size", "cluster_current_epoch", "cluster_my_epoch",
    ]

    static let info = [
        "master_host", "master_port", "master_link_status", "master_sync_in_progress", "connected_slaves",
        "master_replid", "loading", "rdb_bgsave_in_progress", "aof_rewrite_in_progress", "aof_last_write_status",
        "aof_delayed_fsync", "latest_fork_usec", "master_repl_offset", "slave_repl_offset",
    ]

    /// Every field of INFO that the recorder reads.
    static let usedInfoFields = Set(
        info + WriteCheck.infoFields + ["run_id", "redis_version", "valkey_version", "server_name"])

    /// Fields that change constantly. They are recorded along with other changes, and periodically.
    static let volatileFields: Set = ["master_repl_offset", "slave_repl_offset", "replication_offset"]
    /// The interval in µs at which the constantly changing fields are recorded if nothing else changes.
    static let volatileInterval: Int64 = 10_000_000

    /// The directives that the simulation needs. Those that a server does not know or refuses to report are omitted.
    static let directives = RedisConf.directives.filter { !$0.isHostSpecific }.map(\.name)
}

extension InfoReply {
    /// Whether the server has started and is loading its own data. It then has no links yet, and does not know its
    /// master. A replica that loads a full resync has both.
    package var isStarting: Bool { self["loading"] == "1" && self["role"] == "master" }

    /// The named fields that are present, in the given order.
    func fields(_ names: [String]) -> [ObservedServer.Setting] {
        names.compactMap { name in self[name].map { ObservedServer.Setting(name: name, value: $0) } }
    }
}
