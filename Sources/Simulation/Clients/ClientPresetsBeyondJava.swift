/// Clients of other languages.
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
        plain.learnsFromMoved = false
        plain.refresh.period = 60 * second
        plain.refresh.countsFromLast = true
        plain.refresh.onMoved = true
        plain.refresh.spacing = 200 * millisecond
        plain.refresh.remembers = true
        var often = plain
        often.name = "go-redis-10s"
        often.summary = "go-redis with ClusterStateReloadInterval of 10 s, the default before 9.22"
        often.source = "as go-redis; ClusterOptions.ClusterStateReloadInterval"
        often.refresh.period = 10 * second
        return [plain, often]
    }

    static var redisPy: [ClientBehaviour] {
        var plain = ClientBehaviour(
            name: "redis-py",
            summary:
                "redis-py defaults: after a lost connection, refreshes the topology once per second; 10 retries. "
                + "No read timeout before version 8",
            source: "redis-py 8.2: socket_timeout and socket_connect_timeout 5 s, cluster_error_retry_attempts 10, "
                + "ExponentialWithJitterBackoff 10 ms to 1 s, topology_refresh_min_interval 1 s, 0.25 s after "
                + "CLUSTERDOWN",
            connectTimeout: 5 * second, answerTimeout: 5 * second, attempts: 11)
        plain.backOff = .fullJitter(first: 20 * millisecond, longest: second)
        plain.refusalPause = 250 * millisecond
        plain.refresh.afterFailures = 1
        plain.refresh.onRefusal = true
        plain.refresh.spacing = second
        plain.refresh.remembers = true
        plain.refresh.isInline = true
        plain.refresh.avoidsFailed = true
        var quick = plain
        quick.name = "redis-py-1s"
        quick.summary = "redis-py with socket_timeout and socket_connect_timeout of 1 s"
        quick.source = "as redis-py, with both timeouts set"
        quick.connectTimeout = second
        quick.answerTimeout = second
        quick.refresh.connectTimeout = second
        quick.refresh.answerTimeout = second
        return [plain, quick]
    }

    static var ioredis: ClientBehaviour {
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
        client.retriesAnywhere = true
        client.isShared = true
        client.refresh = Refresh(connectTimeout: second, answerTimeout: second)
        client.refresh.onMoved = true
        client.refresh.onRefusal = true
        client.refresh.afterFailures = 1
        client.refresh.endsWaitsAfter = 2 * second
        return client
    }

    static var ioredisWithTimeout: ClientBehaviour {
        var client = ioredis
        client.name = "ioredis-2s"
        client.summary = "ioredis with redisOptions.socketTimeout of 2000 ms; blocking commands must wait for less"
        client.source = "as ioredis; Redis.setSocketTimeout closes a connection whose commands get no reply"
        client.answerTimeout = 2 * second
        return client
    }

    static var nodeRedis: ClientBehaviour {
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
        client.refresh.onMoved = true
        client.refresh.afterLoss = 5 * second
        client.refresh.avoidsFailed = true
        client.refresh.endsWaitsAfter = 0
        return client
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
        client.refresh.onMoved = true
        client.refresh.afterReconnects = 0
        client.refresh.spacing = 5 * second
        client.refresh.asksAll = true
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
        client.refresh.onMoved = true
        client.refresh.spacing = 15 * second
        client.silentHostTimeout = 5 * second
        return client
    }
}
