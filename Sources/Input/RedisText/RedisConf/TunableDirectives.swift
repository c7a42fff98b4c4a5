package import RedisCluster

/// The directives that people change with CONFIG SET, and their defaults as CONFIG GET prints them. None is a secret.
package enum TunableDirectives {
    /// The defaults of Redis 7.2, which Redis 8.8 still has.
    private static let defaults: [String: String] = byCurrentName([
        "acl-pubsub-default": "resetchannels", "acllog-max-len": "128", "active-defrag-cycle-max": "25",
        "active-defrag-cycle-min": "1", "active-defrag-ignore-bytes": "104857600",
        "active-defrag-threshold-lower": "10", "active-defrag-threshold-upper": "100", "active-expire-effort": "1",
        "activedefrag": "no", "activerehashing": "yes", "aof-load-truncated": "yes", "aof-use-rdb-preamble": "yes",
        "appendfsync": "everysec", "appendonly": "no", "auto-aof-rewrite-min-size": "67108864",
        "auto-aof-rewrite-percentage": "100", "busy-reply-threshold": "5000",
        "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60",
        "client-query-buffer-limit": "1073741824", "cluster-allow-pubsubshard-when-down": "yes",
        "cluster-allow-reads-when-down": "no", "cluster-allow-replica-migration": "yes",
        "cluster-link-sendbuf-limit": "0", "cluster-migration-barrier": "1", "cluster-node-timeout": "15000",
        "cluster-replica-no-failover": "no", "cluster-replica-validity-factor": "10",
        "cluster-require-full-coverage": "yes", "hash-max-listpack-entries": "512", "hash-max-listpack-value": "64",
        "hll-sparse-max-bytes": "3000", "hz": "10", "latency-monitor-threshold": "0", "lazyfree-lazy-eviction": "no",
        "lazyfree-lazy-expire": "no", "lazyfree-lazy-server-del": "no", "lazyfree-lazy-user-del": "no",
        "lazyfree-lazy-user-flush": "no", "lfu-decay-time": "1", "lfu-log-factor": "10", "list-compress-depth": "0",
        "list-max-listpack-size": "-2", "loglevel": "notice", "maxclients": "10000", "maxmemory": "0",
        "maxmemory-clients": "0", "maxmemory-eviction-tenacity": "10", "maxmemory-policy": "noeviction",
        "maxmemory-samples": "5", "min-replicas-max-lag": "10", "min-replicas-to-write": "0",
        "no-appendfsync-on-rewrite": "no", "notify-keyspace-events": "", "proto-max-bulk-len": "536870912",
        "rdbcompression": "yes", "repl-backlog-size": "1048576", "repl-backlog-ttl": "3600",
        "repl-disable-tcp-nodelay": "no", "repl-diskless-load": "disabled", "repl-diskless-sync": "yes",
        "repl-diskless-sync-delay": "5", "repl-ping-replica-period": "10", "repl-timeout": "60",
        "replica-ignore-maxmemory": "yes", "replica-lazy-flush": "no", "replica-read-only": "yes",
        "replica-serve-stale-data": "yes", "save": "3600 1 300 100 60 10000", "set-max-intset-entries": "512",
        "set-max-listpack-entries": "128", "set-max-listpack-value": "64", "shutdown-on-sigterm": "default",
        "shutdown-timeout": "10", "slowlog-log-slower-than": "10000", "slowlog-max-len": "128",
        "stop-writes-on-bgsave-error": "yes", "stream-node-max-bytes": "4096", "stream-node-max-entries": "100",
        "tcp-keepalive": "300", "timeout": "0", "tracking-table-max-keys": "1000000",
        "zset-max-listpack-entries": "128", "zset-max-listpack-value": "64",
    ])
    private static let beforeRedis6: [String: String] = [
        "active-defrag-cycle-min": "5", "active-defrag-cycle-max": "75",
    ]
    private static let beforeRedis7: [String: String] = [
        "acl-pubsub-default": "allchannels", "repl-diskless-sync": "no",
    ]
    private static let sinceValkey8: [String: String] = [
        "lazyfree-lazy-eviction": "yes", "lazyfree-lazy-expire": "yes", "lazyfree-lazy-server-del": "yes",
        "lazyfree-lazy-user-del": "yes", "lazyfree-lazy-user-flush": "yes", "repl-backlog-size": "10485760",
        "replica-lazy-flush": "yes",
    ]

    package static let all: [RedisDirective] = defaults.keys.sorted().compactMap(RedisDirective.named)
    /// With the older names, which are the only ones that some servers know.
    package static let names: [String] = all.flatMap { [$0.name] + [$0.alias].compactMap(\.self) }

    package static func currentName(of name: String) -> String { RedisDirective.named(name)?.name ?? name }

    package static func byCurrentName(_ values: [String: String]) -> [String: String] {
        Dictionary(values.map { (currentName(of: $0.key), $0.value) }) { first, _ in first }
    }

    /// Nil for any other directive.
    package static func defaultValue(of name: String, in version: ServerVersion) -> String? {
        if version.product == .valkey, version.major >= 8, let value = sinceValkey8[name] { return value }
        if version.major < 6, let value = beforeRedis6[name] { return value }
        if version.major < 7, let value = beforeRedis7[name] { return value }
        return defaults[name]
    }

    /// Whether two values mean the same, whatever the order of their parts.
    package static func isSame(_ name: String, _ one: String, _ other: String) -> Bool {
        parts(of: one, name) == parts(of: other, name)
    }

    private static func parts(of value: String, _ name: String) -> Set<String> {
        switch name {
        case "notify-keyspace-events":
            // A server prints A in place of all of these.
            let classes: Set<Character> = Set("g$lshzxetd")
            let hasAll = value.contains("A") || classes.isSubset(of: value)
            return Set((hasAll ? value.filter { !classes.contains($0) } + "A" : value).map(String.init))
        case "client-output-buffer-limit":
            // The last limit of each class of clients counts.
            let limits = groups(of: 4, in: "\(defaults[name] ?? "") \(value)".replacing("replica", with: "slave"))
            return Set(Dictionary(limits.map { ($0.prefix(while: \.isLetter), $0) }) { _, last in last }.values)
        case "save": return Set(groups(of: 2, in: value))
        case "shutdown-on-sigterm": return Set(groups(of: 1, in: value))
        default: return [value]
        }
    }

    private static func groups(of size: Int, in value: String) -> [String] {
        let words = value.split(separator: " ")
        return stride(from: 0, to: words.count, by: size).map { words[$0...].prefix(size).joined(separator: " ") }
    }
}
