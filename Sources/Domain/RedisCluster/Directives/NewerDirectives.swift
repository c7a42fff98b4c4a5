extension RedisDirective {
    /// Directives added in Redis 8 and Valkey 9, or with the last releases of older versions. None changes what is
    /// simulated.
    ///
    /// Each entry has the name, the accepted values and the first version: `.redis810` is Redis 8.10.
    static let newerDirectives: [RedisDirective] = [
        RedisDirective("aof-load-corrupt-tail-max-size", .number(0, .max), .redis84),
        RedisDirective("array-slice-size", .number(256, 65_536), .redis88),
        RedisDirective("array-sparse-kmax", .number(0, 256), .redis88),
        RedisDirective("array-sparse-kmin", .number(0, 256), .redis88),
        RedisDirective("bitmap-default-roaring", .flag, .redis812),
        RedisDirective("cluster-announce-client-port", .number(0, 65_535), .valkey90),
        RedisDirective("cluster-announce-client-tls-port", .number(0, 65_535), .valkey90),
        RedisDirective("cluster-compatibility-sample-ratio", .number(0, 100), .redis80),
        RedisDirective("cluster-bus-port-protected-mode", .flag, .redis810),
        RedisDirective("cluster-databases", .number(1, int32), .valkey90),
        RedisDirective("cluster-replica-priority", .number(0, int32), .valkey92),
        RedisDirective("cluster-slot-migration-handoff-max-lag-bytes", .bytes(0, .max), .redis84),
        RedisDirective("cluster-slot-migration-log-max-len", .number(0, .max), .valkey90),
        RedisDirective("cluster-slot-migration-max-archived-tasks", .number(1, int32), .redis84),
        RedisDirective("cluster-slot-migration-sync-buffer-drain-timeout", .number(0, .max), .redis84),
        RedisDirective("cluster-slot-migration-write-pause-timeout", .number(0, .max), .redis84),
        RedisDirective(
            "cluster-slot-stats-enabled", .flag, .redis82AndValkey80,
            overrides: (.redis86, .words("no yes cpu net mem"))),
        RedisDirective("hash-rdb-load-max-template-entries", .number(0, .max), .redis810),
        RedisDirective("hash-rdb-load-min-template-entries", .number(0, .max), .redis810),
        RedisDirective("hash-rdb-load-template-disassembly-threshold", .number(0, .max), .redis810),
        RedisDirective("hash-seed", .text, .valkey91),
        RedisDirective("io-threads-always-active", .flag, .valkey91),
        RedisDirective("key-memory-histograms", .flag, .redis86),
        RedisDirective("lookahead", .number(1, int32), .redis84),
        RedisDirective("lua-enable-deprecated-api", .text),
        RedisDirective("lua-enable-insecure-api", .flag, .valkey80),
        RedisDirective("min-io-threads-avoid-copy-reply", .number(0, int32), .valkey90),
        RedisDirective("min-string-size-avoid-copy-reply", .number(0, int32), .valkey90),
        RedisDirective("min-string-size-avoid-copy-reply-threaded", .number(0, int32), .valkey90),
        RedisDirective("mptcp", .flag, .valkey90),
        RedisDirective("repl-mptcp", .flag, .valkey90),
        RedisDirective("replica-full-sync-buffer-limit", .bytes(0, .max), .redis80, use: .sizing),
        RedisDirective("slot-migration-max-failover-repl-bytes", .text, .valkey90),
        RedisDirective("slowlog-entry-max-argc", .number(2, int32), .redis88),
        RedisDirective("slowlog-entry-max-string-len", .number(1, .max), .redis88),
        RedisDirective("stream-idmp-duration", .number(1, 86_400), .redis86),
        RedisDirective("stream-idmp-maxsize", .number(1, 10_000), .redis86),
        RedisDirective("stream-stats", .text, .redis812),
        RedisDirective(
            "tls-auth-clients-user", .word("cn off"), .redis86AndValkey90, overrides: (.valkey91, .word("cn uri off"))),
        RedisDirective("tls-auto-reload-interval", .number(0, int32), .valkey91),
        RedisDirective("tls-groups", .text, .redis812),
        RedisDirective("vset-force-single-threaded-execution", .flag, .redis82),
    ]
}
