package import RedisCluster

/// Directives of redis.conf that matter only with a workload, with 7.0.15's defaults (config.c). Bytes and seconds.
package struct SizingDirectives: Sendable, Equatable {
    /// `maxmemory`; 0 is no bound.
    package var maxMemory = 0.0
    package var maxMemoryPolicy = "noeviction"
    /// `auto-aof-rewrite-percentage`; 0 disables automatic rewrites.
    package var rewritePercentage = 100.0
    /// `auto-aof-rewrite-min-size`.
    package var rewriteMinimum = 64.0 * 1024 * 1024
    /// `no-appendfsync-on-rewrite`.
    package var skipsFsyncDuringChild = false
    /// `rdb-save-incremental-fsync` and `aof-rewrite-incremental-fsync`.
    package var incrementalFsyncs: [ChildKind] = ChildKind.allCases
    /// `client-output-buffer-limit replica`: hard and soft limit, and for how long the soft one may be exceeded;
    /// 0 is no limit.
    package var replicaBufferHard = 256.0 * 1024 * 1024
    package var replicaBufferSoft = 64.0 * 1024 * 1024
    package var replicaBufferSoftSeconds = 60.0
    /// `replica-full-sync-buffer-limit`; if it is 0, `replicaBufferHard` applies.
    package var fullSyncBuffer = 0.0
    package var hashListpackEntries = 512.0
    package var hashListpackValue = 64.0
    package var setListpackEntries = 128.0
    package var setListpackValue = 64.0
    package var zsetListpackEntries = 128.0
    package var zsetListpackValue = 64.0
    /// `save`: empty if no snapshots are taken.
    package var savePoints = SavePoint.usual
    package var maxClients = 10_000.0
    /// `io-threads`, which includes the main thread.
    package var ioThreads: Double = 1
    /// `tls-port`; 0 without TLS.
    package var tlsPort: Double = 0
    /// Which of `maxmemory` and `maxclients` come from `--set`. These replace the values of single servers too.
    package var overridden: Set<String> = []

    package init() {}

    /// The fraction of the keys that a full server may evict (evict.c, performEvictions).
    ///
    /// - Parameter expiring: the fraction of the keys that have a TTL.
    package static func evictableFraction(under policy: String, expiring: Double) -> Double {
        if policy.hasPrefix("allkeys") { return 1 }
        return policy.hasPrefix("volatile") ? expiring : 0
    }
}
