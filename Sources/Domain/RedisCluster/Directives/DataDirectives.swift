extension RedisDirective {
    private static let policies =
        "volatile-lru volatile-lfu volatile-random volatile-ttl allkeys-lru allkeys-lfu allkeys-random noeviction"

    /// Directives for keys, memory and files.
    ///
    /// Each entry has the name, the accepted values and, unless all have it, the versions that know the directive.
    /// `overrides` has the values of newer versions, and `.sizing` marks the directives that capacity planning reads.
    static let dataDirectives: [RedisDirective] = [
        RedisDirective("active-defrag-cycle-max", .number(1, 99)),
        RedisDirective("active-defrag-cycle-min", .number(1, 99)),
        RedisDirective("active-defrag-cycle-us", .number(0, 100_000), .valkey81),
        RedisDirective("active-defrag-ignore-bytes", .bytes(1, .max)),
        RedisDirective("active-defrag-max-scan-fields", .number(1, .max)),
        RedisDirective("active-defrag-threshold-lower", .number(0, 1000)),
        RedisDirective("active-defrag-threshold-upper", .number(0, 1000)),
        RedisDirective("active-expire-effort", .number(1, 10)),
        RedisDirective("activedefrag", .flag),
        RedisDirective("activerehashing", .flag),
        RedisDirective("aof-disable-auto-gc", .flag, .since70),
        RedisDirective("aof-load-truncated", .flag),
        RedisDirective("aof-rewrite-cpulist", formerly: "aof_rewrite_cpulist", .text, renamed: .since74),
        RedisDirective("aof-rewrite-incremental-fsync", .flag, use: .sizing),
        RedisDirective("aof-timestamp-enabled", .flag, .since70),
        RedisDirective("aof-use-rdb-preamble", .flag),
        RedisDirective("appenddirname", .fileName, .since70),
        RedisDirective("appendfilename", .fileName),
        RedisDirective("auto-aof-rewrite-min-size", .bytes(0, .max), use: .sizing),
        RedisDirective("auto-aof-rewrite-percentage", .number(0, int32), use: .sizing),
        RedisDirective("bgsave-cpulist", formerly: "bgsave_cpulist", .text, renamed: .since74),
        RedisDirective("databases", .number(1, int32)),
        RedisDirective("dbfilename", .fileName),
        RedisDirective(
            "hash-max-listpack-entries", formerly: "hash-max-ziplist-entries", .number(0, .max), renamed: .since70,
            use: .sizing),
        RedisDirective(
            "hash-max-listpack-value", formerly: "hash-max-ziplist-value", .bytes(0, .max), renamed: .since70,
            use: .sizing),
        RedisDirective("hll-sparse-max-bytes", .bytes(0, .max)),
        RedisDirective("import-mode", .flag, .valkey81),
        RedisDirective("jemalloc-bg-thread", .flag),
        RedisDirective("key-load-delay", .number(-int32, int32)),
        RedisDirective("lazyfree-lazy-eviction", .flag),
        RedisDirective("lazyfree-lazy-expire", .flag),
        RedisDirective("lazyfree-lazy-server-del", .flag),
        RedisDirective("lazyfree-lazy-user-del", .flag),
        RedisDirective("lazyfree-lazy-user-flush", .flag, .since62),
        RedisDirective("lazyexpire-nested-arbitrary-keys", .flag, .redis82),
        RedisDirective("lfu-decay-time", .number(0, int32)),
        RedisDirective("lfu-log-factor", .number(0, int32)),
        RedisDirective("list-compress-depth", .number(0, int32)),
        RedisDirective(
            "list-max-listpack-size", formerly: "list-max-ziplist-size", .number(-int32, int32), renamed: .since70),
        RedisDirective("list-max-ziplist-entries", .text),
        RedisDirective("list-max-ziplist-value", .text),
        RedisDirective("loading-process-events-interval-bytes", .number(1024, int32), .since70),
        RedisDirective("maxmemory", .bytes(0, .max), use: .sizing),
        RedisDirective("maxmemory-clients", .bytesOrPercent, .since70),
        RedisDirective("maxmemory-eviction-tenacity", .number(0, 100), .since62),
        RedisDirective(
            "maxmemory-policy", .word(policies), overrides: (.redis86, .word(policies + " volatile-lrm allkeys-lrm")),
            use: .sizing),
        RedisDirective("maxmemory-samples", .number(1, int32), overrides: (.since74, .number(1, 64))),
        RedisDirective("no-appendfsync-on-rewrite", .flag, use: .sizing),
        RedisDirective("rdb-key-save-delay", .number(-int32, int32)),
        RedisDirective("rdb-save-incremental-fsync", .flag, use: .sizing),
        RedisDirective("rdb-version-check", .word("strict relaxed"), .valkey81),
        RedisDirective("rdbchecksum", .flag),
        RedisDirective("rdbcompression", .flag),
        RedisDirective("sanitize-dump-payload", .word("no yes clients"), .since62),
        RedisDirective("set-max-intset-entries", .number(0, .max)),
        RedisDirective("set-max-listpack-entries", .number(0, .max), .since72, use: .sizing),
        RedisDirective("set-max-listpack-value", .number(0, .max), .since72, use: .sizing),
        RedisDirective("stream-node-max-bytes", .bytes(0, .max)),
        RedisDirective("stream-node-max-entries", .number(0, .max)),
        RedisDirective(
            "zset-max-listpack-entries", formerly: "zset-max-ziplist-entries", .number(0, .max), renamed: .since70,
            use: .sizing),
        RedisDirective(
            "zset-max-listpack-value", formerly: "zset-max-ziplist-value", .bytes(0, .max), renamed: .since70,
            use: .sizing),
    ]
}
