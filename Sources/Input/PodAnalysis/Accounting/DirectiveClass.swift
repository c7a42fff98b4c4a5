import ContainerScripts
import RedisCluster

/// Whether a directive of redis.conf is simulated or can safely be ignored. A directive that is in no class is reported
/// to the user as not understood.
package enum DirectiveClass: Equatable, Sendable {
    case modelled
    case harmless(reason: String)
    /// Harmless with these values. Any other value is reported, with `otherwise` as the risk.
    case harmlessIf(Values, otherwise: String)

    package enum Values: Equatable, Sendable {
        /// Its default, or one that acts like it.
        case oneOf([String])
        /// 0, which turns the limit off, or at least this number.
        case atLeast(Int)
        /// An empty value, or one that contains any of these substrings.
        case containing([String])
    }

    /// Classifies a directive by its name; nil if it is in no class.
    package init?(_ name: String) {
        let directive = RedisDirective.named(name)
        if let directive, directive.use != .nothing {
            self = .modelled
        } else if let listed = Self.classByName[directive?.name ?? name] {
            self = listed
        } else if name.contains(".") || Self.modulePrefixes.contains(where: name.hasPrefix) {
            self = .harmless(reason: "it belongs to a module, which loadmodule accounts for")
        } else {
            return nil
        }
    }

    private static let modulePrefixes = ["search-", "ts-", "bf-", "cf-"]

    private static let classByName: [String: DirectiveClass] = {
        var groups = [(DirectiveClass.modelled, connectionDirectives)]
        groups += harmlessGroups.map { (.harmless(reason: $0.reason), $0.names) }
        groups += conditionalGroups.map { (.harmlessIf($0.values, otherwise: $0.risk), $0.names) }
        return Dictionary(
            uniqueKeysWithValues: groups.flatMap { group, names in ShellText.split(names).map { ($0, group) } })
    }()

    /// Read by `ServerAccess`, `ServerLinks`, `ConnectionFindings` and `AnnouncedAddressReader`.
    private static let connectionDirectives = """
        aclfile bind cluster-announce-bus-port cluster-announce-ip cluster-announce-port cluster-announce-tls-port
        cluster-port daemonize include primaryauth primaryuser protected-mode rename-command replicaof requirepass
        tls-auth-clients tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-client-cert-file tls-client-key-file
        tls-cluster tls-key-file tls-port tls-replication user
        """

    /// In this table and the next, `names` lists directives separated by whitespace.
    private static let harmlessGroups: [(reason: String, names: String)] = [
        (
            "it only changes logs, statistics or labels",
            """
            acllog-max-len always-show-logo availability-zone cluster-announce-human-nodename
            cluster-compatibility-sample-ratio cluster-slot-stats-enabled commandlog-execution-slower-than
            commandlog-large-reply-max-len commandlog-large-request-max-len commandlog-reply-larger-than
            commandlog-request-larger-than commandlog-slow-execution-max-len crash-log-enabled crash-memcheck-enabled
            debug-context extended-redis-compatibility hide-user-data-from-log ignore-warnings key-memory-histograms
            latency-monitor-threshold latency-tracking latency-tracking-info-percentiles log-format
            log-timestamp-format logfile loglevel pidfile proc-title-template set-proc-title slowlog-entry-max-argc
            slowlog-entry-max-string-len stream-stats supervised syslog-enabled syslog-facility syslog-ident
            use-exit-on-panic watchdog-period
            """
        ),
        (
            "it tunes how keys are encoded, expired or freed",
            """
            active-defrag-cycle-max active-defrag-cycle-min active-defrag-cycle-us active-defrag-ignore-bytes
            active-defrag-max-scan-fields active-defrag-threshold-lower active-defrag-threshold-upper
            active-expire-effort activedefrag activerehashing array-slice-size array-sparse-kmax array-sparse-kmin
            bitmap-default-roaring disable-thp hash-rdb-load-max-template-entries hash-rdb-load-min-template-entries
            hash-rdb-load-template-disassembly-threshold hash-seed hll-sparse-max-bytes jemalloc-bg-thread
            lazyexpire-nested-arbitrary-keys lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del
            lazyfree-lazy-user-del lazyfree-lazy-user-flush lfu-decay-time lfu-log-factor list-compress-depth
            list-max-listpack-size list-max-ziplist-entries list-max-ziplist-value maxmemory-eviction-tenacity
            maxmemory-samples set-max-intset-entries stream-idmp-duration stream-idmp-maxsize stream-node-max-bytes
            stream-node-max-entries
            """
        ),
        (
            "it changes the names or the format of the files, but not whether they are kept",
            """
            aof-load-corrupt-tail-max-size aof-timestamp-enabled aof-use-rdb-preamble appenddirname appendfilename
            dbfilename rdb-version-check rdbchecksum rdbcompression replica-ignore-disk-write-errors
            sanitize-dump-payload
            """
        ),
        (
            "it tunes threads and sockets, without changing who can connect",
            """
            aof-rewrite-cpulist bgsave-cpulist bio-cpulist dynamic-hz events-per-io-thread io-threads
            io-threads-always-active io-threads-do-reads lookahead max-new-connections-per-cycle
            max-new-tls-connections-per-cycle min-io-threads-avoid-copy-reply min-string-size-avoid-copy-reply
            min-string-size-avoid-copy-reply-threaded oom-score-adj oom-score-adj-values prefetch-batch-max-size
            rdma-bind rdma-completion-vector rdma-rx-size repl-disable-tcp-nodelay
            server-cpulist tcp-backlog tcp-keepalive vset-force-single-threaded-execution
            """
        ),
        (
            "it concerns applications, and not the links between servers",
            """
            acl-pubsub-default busy-reply-threshold client-query-buffer-limit cluster-allow-pubsubshard-when-down
            cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-announce-client-port
            cluster-announce-client-tls-port cluster-announce-hostname cluster-databases
            cluster-preferred-endpoint-type databases enable-debug-command enable-module-command
            enable-protected-configs gopher-enabled locale-collate lua-enable-deprecated-api lua-enable-insecure-api
            lua-replicate-commands maxmemory-clients notify-keyspace-events proto-max-bulk-len replica-read-only
            timeout tracking-table-max-keys unixsocket unixsocketgroup unixsocketperm
            """
        ),
        (
            "it tunes TLS in the same way at both ends of each link",
            """
            tls-auto-reload-interval tls-ciphers tls-ciphersuites tls-client-key-file-pass tls-dh-params-file tls-groups
            tls-key-file-pass tls-prefer-server-ciphers tls-protocols tls-session-cache-size tls-session-cache-timeout
            tls-session-caching
            """
        ),
        (
            "it applies only while slots are migrated",
            """
            cluster-slot-migration-handoff-max-lag-bytes cluster-slot-migration-log-max-len
            cluster-slot-migration-max-archived-tasks cluster-slot-migration-sync-buffer-drain-timeout
            cluster-slot-migration-write-pause-timeout slot-migration-max-failover-repl-bytes
            """
        ),
        ("only Sentinel uses it", "replica-announced replica-priority"),
        ("Kubernetes and systemd send SIGTERM", "shutdown-on-sigint"),
    ]

    private static let conditionalGroups: [(names: String, values: Values, risk: String)] = [
        ("aof-load-truncated", .oneOf(["yes"]), "a server may refuse to start after a crash"),
        ("aof-disable-auto-gc", .oneOf(["no"]), "old files may fill the volume"),
        ("replica-ignore-maxmemory", .oneOf(["yes"]), "a replica may evict keys that its master has"),
        ("import-mode", .oneOf(["no"]), "keys are neither expired nor evicted"),
        ("propagation-error-behavior enable-debug-assert", .oneOf(["ignore", "no"]), "servers may exit on an error"),
        ("key-load-delay rdb-key-save-delay", .oneOf(["0"]), "it slows down loading and full resyncs"),
        ("loading-process-events-interval-bytes", .oneOf(["2097152"]), "a loading server may look failed"),
        ("cluster-replica-priority", .oneOf(["0"]), "it changes the order of elections"),
        (
            "bind-source-addr cluster-bus-port-protected-mode mptcp rdma-port repl-mptcp socket-mark-id",
            .oneOf(["", "0", "no"]), "it changes how servers connect to each other"
        ),
        ("tls-auth-clients-user", .oneOf(["off"]), "a certificate may log replicas in as another user"),
        ("replica-announce-port", .oneOf(["0"]), "hooks may not find a replica"),
        ("replica-announce-ip", .containing(["$"]), "hooks may not find a replica"),
        ("maxclients", .atLeast(100), "clients may leave no connection for replicas and probes"),
        ("cluster-link-sendbuf-limit", .atLeast(1 << 20), "the cluster bus may drop its links"),
        ("repl-backlog-ttl", .atLeast(600), "a restarted replica may need a full resync"),
        (
            "loadmodule", .containing(["bloom", "search", "json", "timeseries"]),
            "a module can change replication and failover"
        ),
    ]
}

extension DirectiveClass.Values {
    /// - Parameter value: as CONFIG GET prints it.
    func include(_ value: String) -> Bool {
        switch self {
        case .oneOf(let values): values.contains(value.lowercased())
        case .atLeast(let minimum): Int(value).map { $0 == 0 || $0 >= minimum } ?? false
        case .containing(let parts): value.isEmpty || parts.contains(where: value.lowercased().contains)
        }
    }
}
