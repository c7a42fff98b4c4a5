extension RedisDirective {
    static let int32 = Int64(Int32.max)

    /// The warm-up includes a node timeout: a timeout of one day costs a minute per run.
    private static let maxNodeTimeout: Int64 = 86_400_000

    /// No replica has data older than this many node timeouts: 8 months at 2 s. Its product with the longest timeout
    /// does not overflow.
    private static let maxValidityFactor: Int64 = 10_000_000

    /// Directives that change what is simulated. Accepted values follow config.c of Redis 6.2.5 to 8.8.0 and Valkey
    /// 7.2.13 to 9.1.2.
    static let simulatedDirectives: [RedisDirective] = [
        RedisDirective("cluster-enabled", .flag, follows: .flag(\.clusterEnabled, isHostSpecific: true)),
        RedisDirective("cluster-config-file", .text, follows: .path(\.clusterConfigFile)),
        RedisDirective(
            "cluster-node-timeout", .number(0, .max), follows: .number(\.nodeTimeout, within: 1...maxNodeTimeout)),
        RedisDirective(
            "cluster-ping-interval", .number(0, .max), follows: .number(\.pingInterval, cutTo: 0...maxNodeTimeout),
            .since72),
        RedisDirective(
            "cluster-replica-validity-factor", formerly: "cluster-slave-validity-factor", .number(0, int32),
            follows: .number(\.replicaValidityFactor, cutTo: 0...maxValidityFactor)),
        RedisDirective("cluster-migration-barrier", .number(0, int32), follows: .number(\.migrationBarrier)),
        RedisDirective("cluster-allow-replica-migration", .flag, follows: .flag(\.allowReplicaMigration), .since62),
        RedisDirective("cluster-require-full-coverage", .flag, follows: .flag(\.requireFullCoverage)),
        RedisDirective("cluster-allow-reads-when-down", .flag, follows: .flag(\.allowReadsWhenDown)),
        RedisDirective(
            "replica-serve-stale-data", formerly: "slave-serve-stale-data", .flag, follows: .flag(\.servesStaleData)),
        RedisDirective(
            "cluster-blacklist-ttl", .number(0, .max), follows: .number(\.forgettingSeconds, cutTo: 0...int32),
            .valkey80),
        RedisDirective(
            "cluster-replica-no-failover", formerly: "cluster-slave-no-failover", .flag,
            follows: .word(\.replicaFailover), others: (.valkey92, .word("no yes if-empty"))),
        RedisDirective(
            "cluster-config-save-behavior", .word("sync best-effort"), follows: .word(\.configSaving), .valkey91),
        RedisDirective(
            "cluster-manual-failover-timeout", .number(1, int32), follows: .number(\.manualFailoverTimeout), .valkey81),
        RedisDirective("cluster-message-gossip-perc", .number(1, 100), follows: .number(\.gossipPercentage), .valkey91),
        RedisDirective(
            "repl-ping-replica-period", formerly: "repl-ping-slave-period", .number(1, int32),
            follows: .number(\.replicationPingPeriodSeconds)),
        RedisDirective("repl-timeout", .number(1, int32), follows: .number(\.replicationTimeoutSeconds)),
        // Bytes are computed in doubles, which represent every integer up to 2^50.
        RedisDirective(
            "repl-backlog-size", .bytes(1, .max),
            follows: .number(\.replicationBacklogBytes, within: 1...1_125_899_906_842_624)),
        RedisDirective("repl-diskless-sync", .flag, follows: .flag(\.disklessSync)),
        RedisDirective("repl-diskless-sync-delay", .number(0, int32), follows: .number(\.disklessSyncDelaySeconds)),
        RedisDirective(
            "repl-diskless-sync-max-replicas", .number(0, int32), follows: .number(\.disklessSyncMaxReplicas),
            .since70),
        RedisDirective(
            "repl-diskless-load", .word("disabled on-empty-db swapdb"), follows: .word(\.disklessLoad),
            others: (.valkey81, .word("disabled on-empty-db swapdb flush-before-load")),
            (.redis86, .word("disabled on-empty-db swapdb flushdb"))),
        RedisDirective("repl-rdb-channel", .flag, follows: .flag(\.usesRDBChannel), .redis80),
        RedisDirective(
            "dual-channel-replication-enabled", .flag, follows: .flag(\.usesRDBChannel), .valkey80),
        RedisDirective(
            "replica-lazy-flush", formerly: "slave-lazy-flush", .flag, follows: .flag(\.replicaLazyFlush)),
        RedisDirective("rdb-del-sync-files", .flag, follows: .flag(\.deletesSyncFiles)),
        RedisDirective(
            "min-replicas-to-write", formerly: "min-slaves-to-write", .number(0, int32),
            follows: .number(\.minReplicasToWrite)),
        RedisDirective(
            "min-replicas-max-lag", formerly: "min-slaves-max-lag", .number(0, int32),
            follows: .number(\.minReplicasMaxLagSeconds)),
        RedisDirective("appendonly", .flag, follows: .flag(\.appendOnly)),
        RedisDirective("appendfsync", .word("always everysec no"), follows: .word(\.appendFsync)),
        RedisDirective("save", .savePoints, follows: .savePoints),
        RedisDirective("stop-writes-on-bgsave-error", .flag, follows: .flag(\.stopsWritesOnSaveError)),
        RedisDirective("shutdown-timeout", .number(0, int32), follows: .number(\.shutdownTimeoutSeconds), .since70),
        RedisDirective(
            "shutdown-on-sigterm", .words("default save nosave now force"), follows: .handsOver, .since70,
            others: (.valkey90, .words("default save nosave now force safe failover"))),
        // Servers clamp it to this range (server.h, CONFIG_MIN_HZ and CONFIG_MAX_HZ).
        RedisDirective("hz", .number(0, int32), follows: .number(\.hz, cutTo: 1...500)),
        RedisDirective("port", .number(0, 65_535), follows: .number(\.port, isHostSpecific: true)),
        RedisDirective("dir", .text, follows: .path(\.directory)),
    ]
}
