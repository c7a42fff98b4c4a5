extension RedisDirective {
    static let int32 = Int64(Int32.max)

    /// One day, in ms. Each run first simulates the idle cluster for a node timeout, which takes a minute at this
    /// limit.
    private static let maxNodeTimeout: Int64 = 86_400_000

    /// No replica has data older than this many node timeouts: 8 months at 2 s. Its product with the longest timeout
    /// does not overflow.
    private static let maxValidityFactor: Int64 = 10_000_000

    /// Directives that change what is simulated. Accepted values follow config.c of Redis 6.2.5 to 8.8.0 and Valkey
    /// 7.2.13 to 9.1.2.
    static let simulatedDirectives: [RedisDirective] = [
        RedisDirective("cluster-enabled", .flag, storedIn: .flag(\.clusterEnabled, isHostSpecific: true)),
        RedisDirective("cluster-config-file", .text, storedIn: .path(\.clusterConfigFile)),
        RedisDirective(
            "cluster-node-timeout", .number(0, .max), storedIn: .number(\.nodeTimeout, within: 1...maxNodeTimeout)),
        RedisDirective(
            "cluster-ping-interval", .number(0, .max), storedIn: .number(\.pingInterval, clampedTo: 0...maxNodeTimeout),
            .since72),
        RedisDirective(
            "cluster-replica-validity-factor", formerly: "cluster-slave-validity-factor", .number(0, int32),
            storedIn: .number(\.replicaValidityFactor, clampedTo: 0...maxValidityFactor)),
        RedisDirective("cluster-migration-barrier", .number(0, int32), storedIn: .number(\.migrationBarrier)),
        RedisDirective("cluster-allow-replica-migration", .flag, storedIn: .flag(\.allowReplicaMigration), .since62),
        RedisDirective("cluster-require-full-coverage", .flag, storedIn: .flag(\.requireFullCoverage)),
        RedisDirective("cluster-allow-reads-when-down", .flag, storedIn: .flag(\.allowReadsWhenDown)),
        RedisDirective(
            "replica-serve-stale-data", formerly: "slave-serve-stale-data", .flag, storedIn: .flag(\.servesStaleData)),
        RedisDirective(
            "cluster-blacklist-ttl", .number(0, .max), storedIn: .number(\.forgettingSeconds, clampedTo: 0...int32),
            .valkey80),
        RedisDirective(
            "cluster-replica-no-failover", formerly: "cluster-slave-no-failover", .flag,
            storedIn: .word(\.replicaFailover), overrides: (.valkey92, .word("no yes if-empty"))),
        RedisDirective(
            "cluster-config-save-behavior", .word("sync best-effort"), storedIn: .word(\.configSaving), .valkey91),
        RedisDirective(
            "cluster-manual-failover-timeout", .number(1, int32), storedIn: .number(\.manualFailoverTimeout),
            .valkey81),
        RedisDirective(
            "cluster-message-gossip-perc", .number(1, 100), storedIn: .number(\.gossipPercentage), .valkey91),
        RedisDirective(
            "repl-ping-replica-period", formerly: "repl-ping-slave-period", .number(1, int32),
            storedIn: .number(\.replicationPingPeriodSeconds)),
        RedisDirective("repl-timeout", .number(1, int32), storedIn: .number(\.replicationTimeoutSeconds)),
        // Bytes are computed in doubles, which represent every integer up to 2^50.
        RedisDirective(
            "repl-backlog-size", .bytes(1, .max),
            storedIn: .number(\.replicationBacklogBytes, within: 1...1_125_899_906_842_624)),
        RedisDirective("repl-diskless-sync", .flag, storedIn: .flag(\.disklessSync)),
        RedisDirective("repl-diskless-sync-delay", .number(0, int32), storedIn: .number(\.disklessSyncDelaySeconds)),
        RedisDirective(
            "repl-diskless-sync-max-replicas", .number(0, int32), storedIn: .number(\.disklessSyncMaxReplicas),
            .since70),
        RedisDirective(
            "repl-diskless-load", .word("disabled on-empty-db swapdb"), storedIn: .word(\.disklessLoad),
            overrides: (.valkey81, .word("disabled on-empty-db swapdb flush-before-load")),
            (.redis86, .word("disabled on-empty-db swapdb flushdb"))),
        RedisDirective("repl-rdb-channel", .flag, storedIn: .flag(\.usesRDBChannel), .redis80),
        RedisDirective(
            "dual-channel-replication-enabled", .flag, storedIn: .flag(\.usesRDBChannel), .valkey80),
        RedisDirective(
            "replica-lazy-flush", formerly: "slave-lazy-flush", .flag, storedIn: .flag(\.replicaLazyFlush)),
        RedisDirective("rdb-del-sync-files", .flag, storedIn: .flag(\.deletesSyncFiles)),
        RedisDirective(
            "min-replicas-to-write", formerly: "min-slaves-to-write", .number(0, int32),
            storedIn: .number(\.minReplicasToWrite)),
        RedisDirective(
            "min-replicas-max-lag", formerly: "min-slaves-max-lag", .number(0, int32),
            storedIn: .number(\.minReplicasMaxLagSeconds)),
        RedisDirective("appendonly", .flag, storedIn: .flag(\.appendOnly)),
        RedisDirective("appendfsync", .word("always everysec no"), storedIn: .word(\.appendFsync)),
        RedisDirective("save", .savePoints, storedIn: .savePoints),
        RedisDirective("stop-writes-on-bgsave-error", .flag, storedIn: .flag(\.stopsWritesOnSaveError)),
        RedisDirective("shutdown-timeout", .number(0, int32), storedIn: .number(\.shutdownTimeoutSeconds), .since70),
        RedisDirective(
            "shutdown-on-sigterm", .words("default save nosave now force"), storedIn: .shutdownFailover, .since70,
            overrides: (.valkey90, .words("default save nosave now force safe failover"))),
        // Servers clamp it to this range (server.h, CONFIG_MIN_HZ and CONFIG_MAX_HZ).
        RedisDirective("hz", .number(0, int32), storedIn: .number(\.hz, clampedTo: 1...500)),
        RedisDirective("port", .number(0, 65_535), storedIn: .number(\.port, isHostSpecific: true)),
        RedisDirective("dir", .text, storedIn: .path(\.directory)),
    ]
}
