/// Presets for client libraries outside the JVM. Each list starts with the library's defaults, followed by variants.
/// A timeout of 3,600 s means that the library has none.
extension ClientBehaviour {
    static var goRedis: [ClientBehaviour] {
        var plain = ClientBehaviour(
            name: "go-redis",
            summary: "go-redis defaults: reloads the slots after MOVED, or when they are 60 s old (10 s before 9.22)",
            source: "go-redis 9.22: ClusterStateReloadInterval 60 s, MaxRedirects 3, back-off 10 ms to 1 s, 5 dials of "
                + "5 s, read timeout 5 s",
            connectTimeout: 5 * second, connects: 5, connectPause: 100 * millisecond, answerTimeout: 5 * second,
            attempts: 4)
        plain.backOff = .atLeast(10 * millisecond, longest: second)
        plain.retriesSameServerFirst = true
        plain.refresh.connects = 5
        plain.refresh.listDelay = 60 * second
        plain.refresh.isLazy = true
        plain.refresh.period = 60 * second
        plain.refresh.countsFromLast = true
        plain.refresh.afterRedirections = 1
        plain.refresh.spacing = 200 * millisecond
        plain.refresh.remembers = true
        var frequentReload = plain
        frequentReload.name = "go-redis-10s"
        frequentReload.summary = "go-redis with ClusterStateReloadInterval of 10 s, the default before 9.22"
        frequentReload.source = "as go-redis; ClusterOptions.ClusterStateReloadInterval"
        frequentReload.refresh.period = 10 * second
        var advised = plain.advising(.goRedis, "one dial of 0.5 s, a read timeout of 1 s, and a reload after 1 s")
        advised.connects = 1
        advised.connectTimeout = 500 * millisecond
        advised.answerTimeout = second
        advised.refresh.connects = 1
        advised.refresh.connectTimeout = 500 * millisecond
        advised.refresh.answerTimeout = second
        advised.refresh.period = second
        return [plain, frequentReload, advised]
    }

    static var redisPy: [ClientBehaviour] {
        var plain = ClientBehaviour(
            name: "redis-py",
            summary:
                "redis-py 8 defaults: after a lost connection, refreshes the topology once per second; 10 retries; "
                + "forgets its seed",
            source: "redis-py 8.2: socket_timeout and socket_connect_timeout 5 s, cluster_error_retry_attempts 10, "
                + "ExponentialWithJitterBackoff 10 ms to 1 s, topology_refresh_min_interval 1 s, 0.25 s after "
                + "CLUSTERDOWN",
            connectTimeout: 5 * second, answerTimeout: 5 * second, attempts: 11)
        plain.backOff = .fullJitter(first: 20 * millisecond, longest: second)
        plain.refusalPause = 250 * millisecond
        // The slots of a range share one list of servers, in which `move_slot` swaps the roles.
        plain.learnsFromMoved = .ifServerIsKnown
        plain.refresh.seeds = .replaced
        plain.refresh.asksRedirectionTargets = true
        plain.refresh.afterRedirections = 5
        plain.refresh.afterFailures = 1
        plain.refresh.onRefusal = true
        plain.refresh.spacing = second
        plain.refresh.remembers = true
        plain.refresh.isInline = true
        plain.refresh.avoidsFailed = true
        var shortTimeout = plain.withShortTimeouts
        shortTimeout.name = "redis-py-1s"
        shortTimeout.summary = "redis-py with socket_timeout and socket_connect_timeout of 1 s"
        shortTimeout.source = "as redis-py, with both timeouts set"
        var version7 = valkeyPy[0]
        version7.name = "redis-py-7"
        version7.summary = "redis-py before version 8: no timeouts; forgets its seed"
        version7.source = "as valkey-py, which is a fork of redis-py 5"
        return [plain, version7, shortTimeout, plain.keepingSeed(.redisPy)]
    }

    static var valkeyPy: [ClientBehaviour] {
        // Linux gives up a connect after six retransmissions.
        let kernelTimeout = 127 * second
        var plain = ClientBehaviour(
            name: "valkey-py",
            summary: "valkey-py defaults: refreshes the topology after each failure; no timeouts; forgets its seed",
            source: "valkey-py 6.2: no socket_timeout, cluster_error_retry_attempts 3, reinitialize_steps 5, "
                + "NodesManager.initialize",
            connectTimeout: kernelTimeout, attempts: 4)
        plain.refusalPause = 250 * millisecond
        plain.refresh = Refresh(connectTimeout: kernelTimeout, answerTimeout: 3_600 * second)
        plain.refresh.seeds = .replaced
        plain.learnsFromMoved = .ifServerIsKnown
        plain.refresh.shuffles = false
        plain.refresh.asksRedirectionTargets = true
        plain.refresh.afterRedirections = 5
        plain.refresh.afterFailures = 1
        plain.refresh.onRefusal = true
        plain.refresh.isInline = true
        plain.refresh.avoidsFailed = true
        return [plain, plain.keepingSeed(.valkeyPy)]
    }

    private var withShortTimeouts: ClientBehaviour {
        var client = self
        client.connectTimeout = Self.second
        client.answerTimeout = Self.second
        client.refresh.connectTimeout = Self.second
        client.refresh.answerTimeout = Self.second
        return client
    }

    /// The advised preset for a Python client: short timeouts, and the configured startup nodes are never forgotten.
    private func keepingSeed(_ advice: ClientAdvice) -> ClientBehaviour {
        var client = withShortTimeouts.advising(advice, "timeouts of 1 s, and dynamic_startup_nodes=False")
        client.refresh.seeds = .first
        return client
    }

    static var ioredis: [ClientBehaviour] {
        var client = ClientBehaviour(
            name: "ioredis",
            summary:
                "ioredis defaults: after any failure, retries on any master and refreshes the "
                + "slots; no command timeout",
            source: "ioredis 6: retryDelayOnFailover and retryDelayOnClusterDown 100 ms, maxRedirections 16, "
                + "no slotsRefreshInterval, slotsRefreshTimeout 1 s, connectTimeout 10 s, disconnectTimeout 2 s, no "
                + "commandTimeout",
            connectTimeout: 10 * second, attempts: 17)
        client.backOff = .constant(100 * millisecond)
        client.lostConnection = .avoided
        client.isShared = true
        client.refresh = Refresh(connectTimeout: second, answerTimeout: second)
        client.refresh.afterRedirections = 1
        client.refresh.onRefusal = true
        client.refresh.afterFailures = 1
        client.refresh.endsWaitsAfter = 2 * second
        var shortTimeout = client
        shortTimeout.name = "ioredis-2s"
        shortTimeout.summary =
            "ioredis with redisOptions.socketTimeout of 2000 ms; blocking commands must wait for less"
        shortTimeout.source = "as ioredis; Redis.setSocketTimeout closes a connection whose commands get no reply"
        shortTimeout.answerTimeout = 2 * second
        var advised = client.advising(.ioredis, "timeouts of 2 s and 1 s, and a refresh every 5 s")
        advised.connectTimeout = second
        advised.answerTimeout = 2 * second
        advised.refresh.period = 5 * second
        advised.refresh.countsFromLast = true
        return [client, shortTimeout, advised]
    }

    static var nodeRedis: [ClientBehaviour] {
        var client = ClientBehaviour(
            name: "node-redis",
            summary: "node-redis defaults: refreshes the topology whenever a server has been unreachable for 5 s",
            source:
                "node-redis 6.2: topologyRefreshOnReconnectionAttemptStrategy 5 s, defaultReconnectStrategy, command "
                + "and connect timeouts 5 s, maxCommandRedirections 16",
            connectTimeout: 5 * second, commandTimeout: 5 * second, attempts: 17)
        client.retriesRefused = false
        client.retriesLost = false
        client.lostConnection = .awaited(
            .doubling(first: 50 * millisecond, longest: 2 * second, jitter: 200 * millisecond))
        client.isShared = true
        client.refresh.afterRedirections = 1
        client.refresh.afterLoss = 5 * second
        client.refresh.avoidsFailed = true
        client.refresh.endsWaitsAfter = 0
        client.refresh.listed = .masters
        client.refresh.asksRedirectingServer = true
        var advised = client.advising(.nodeRedis, "timeouts of 3 s and 1 s, pings, and a refresh 0.5 s after a loss")
        advised.connectTimeout = second
        advised.silentServerTimeout = 3 * second
        advised.lostConnection = .awaited(.constant(250 * millisecond))
        advised.refresh.afterLoss = 500 * millisecond
        advised.refresh.connectTimeout = second
        advised.refresh.answerTimeout = 3 * second
        return [client, advised]
    }

    static var stackExchange: ClientBehaviour {
        var client = ClientBehaviour(
            name: "stackexchange-redis",
            summary:
                "StackExchange.Redis defaults: tries any other server and follows one MOVED, even to the "
                + "dead master, for 5 s",
            source: "StackExchange.Redis 3.1: SyncTimeout and ConnectTimeout 5 s, BacklogPolicy.Default, "
                + "ExponentialRetry(2.5 s), ServerSelectionStrategy.TryResend, ReconfigureIfNeeded",
            connectTimeout: 5 * second, commandTimeout: 5 * second, attempts: 2)
        client.retriesRefused = false
        client.retriesLost = false
        client.lostConnection = .avoidedOnce(.growingJitter(first: 2_500 * millisecond, longest: 10 * second))
        client.isShared = true
        client.refresh.afterRedirections = 1
        client.refresh.afterReconnects = 0
        client.refresh.spacing = 5 * second
        client.refresh.asksAll = true
        client.refresh.listed = .allNodes
        client.learnsFromMoved = .always
        client.connectsToReplicas = true
        client.silentServerTimeout = 20 * second
        return client
    }

    static var valkeyGlide: ClientBehaviour {
        var client = ClientBehaviour(
            name: "valkey-glide",
            summary:
                "Valkey GLIDE defaults: commands time out after 250 ms; commands for a lost server "
                + "go to any other server",
            source:
                "valkey-glide 2.5: request timeout 250 ms, connection timeout 2 s, 3 retries, topology checks every "
                + "60 s, refreshes 15 s apart, TCP_USER_TIMEOUT 5 s (glide-core, cluster_async)",
            connectTimeout: 2 * second, commandTimeout: 250 * millisecond, attempts: 4)
        client.backOff = .constant(1_280 * millisecond)
        client.retriesLost = false
        client.lostConnection = .avoidedOnce(.doubling(first: 200 * millisecond, longest: 3_200 * millisecond))
        client.isShared = true
        // Up to ten servers are queried. The client waits for as long as they keep their connections open.
        client.refresh = Refresh(connectTimeout: 5 * second, answerTimeout: 3_600 * second)
        client.refresh.asksAll = true
        client.refresh.period = 60 * second
        client.refresh.afterRedirections = 1
        client.refresh.spacing = 15 * second
        client.learnsFromMoved = .always
        client.connectsToReplicas = true
        client.silentHostTimeout = 5 * second
        return client
    }
}
