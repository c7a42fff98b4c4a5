/// Presets for the JVM's client libraries. Each list starts with the library's defaults, followed by variants.
extension ClientBehaviour {
    static let second: Int64 = 1_000_000_000
    static let millisecond: Int64 = 1_000_000

    static var lettuce: [ClientBehaviour] {
        var plain = ClientBehaviour(
            name: "lettuce",
            summary:
                "Lettuce 7 defaults: refreshes the topology from the 5th reconnect on, 5 s apart; commands for "
                + "the dead master wait 60 s",
            source:
                "Lettuce 7.7: ClusterTopologyRefreshOptions, ConnectionWatchdog, Delay.exponential, "
                + "HashedWheelTimer, timeout 60 s, connect timeout 10 s, maxRedirects 5",
            connectTimeout: 10 * second, commandTimeout: 60 * second, attempts: 6)
        plain.retriesRefused = false
        plain.lostConnection = .awaited(
            .doubling(first: millisecond, longest: 30 * second, tick: 100 * millisecond))
        plain.isShared = true
        // In each variant, a refresh waits for an answer for the connect timeout plus the command timeout.
        plain.refresh = Refresh(connectTimeout: 10 * second, answerTimeout: 70 * second)
        plain.refresh.listed = .allNodes
        plain.refresh.endsWaitsAfter = 0
        plain.refresh.closedConnectionTimeout = 60 * second
        plain.refresh.afterRedirections = 1
        plain.refresh.afterReconnects = 5
        plain.refresh.spacing = 5 * second
        plain.refresh.asksAll = true
        var periodic = plain
        periodic.name = "lettuce-periodic"
        periodic.summary = "Lettuce 7 with enablePeriodicRefresh(5 s)"
        periodic.source = "as lettuce; ClusterTopologyRefreshOptions.enablePeriodicRefresh"
        periodic.refresh.period = 5 * second
        var adaptive = plain
        adaptive.name = "lettuce-adaptive"
        adaptive.summary = "Lettuce 6 with enableAllAdaptiveRefreshTriggers"
        adaptive.source = "as lettuce; ClusterTopologyRefreshOptions of 6.8: 30 s apart"
        adaptive.refresh.spacing = 30 * second
        var periodicWithTimeout = periodic
        periodicWithTimeout.name = "lettuce-both"
        periodicWithTimeout.summary = "Lettuce 7 with enablePeriodicRefresh(5 s) and a RedisURI timeout of 1 s"
        periodicWithTimeout.source =
            "as lettuce-periodic; RedisURI timeout 1 s, as the libraries' production guides advise"
        periodicWithTimeout.commandTimeout = second
        periodicWithTimeout.refresh.closedConnectionTimeout = second
        periodicWithTimeout.refresh.answerTimeout = 11 * second
        var version6 = plain
        version6.name = "lettuce-6"
        version6.summary = "Lettuce 6 defaults: never refreshes the topology"
        version6.source = "as lettuce; ClusterTopologyRefreshOptions of 6.6 have no triggers and no period"
        version6.refresh.afterRedirections = nil
        version6.refresh.afterReconnects = nil
        var advised = plain.advising(
            .lettuce, "timeouts of 1 s and 0.5 s, and a refresh every 5 s and on every trigger")
        advised.commandTimeout = second
        advised.connectTimeout = 500 * millisecond
        advised.refresh.connectTimeout = 500 * millisecond
        advised.refresh.answerTimeout = 1_500 * millisecond
        advised.refresh.period = 5 * second
        advised.refresh.spacing = second
        advised.refresh.closedConnectionTimeout = second
        advised.refresh.afterReconnects = 1
        return [plain, version6, periodic, adaptive, periodicWithTimeout, advised]
    }

    static var jedis: [ClientBehaviour] {
        var client = ClientBehaviour(
            name: "jedis",
            summary: "Jedis defaults: 5 attempts within 10 s, and a slot refresh after every 2 failed connections",
            source: "Jedis 7.5 and 8: timeouts 2 s, ClusterCommandExecutor.handleConnectionProblem and "
                + "getBackoffSleepMillis",
            connectTimeout: 2 * second, answerTimeout: 2 * second, commandTimeout: 10 * second, attempts: 5)
        client.backOff = .remainingTimeJitter
        client.retriesRefused = false
        client.refresh = Refresh(connectTimeout: 2 * second, answerTimeout: 2 * second)
        client.usesClosedConnections = true
        client.refresh.seeds = .first
        client.refresh.afterRedirections = 1
        client.refresh.asksRedirectingServer = true
        client.refresh.afterFailures = 2
        client.refresh.isInline = true
        var advised = client.advising(.jedis, "timeouts of 1 s and 0.5 s, and a refresh every 5 s")
        advised.connectTimeout = 500 * millisecond
        advised.answerTimeout = second
        advised.commandTimeout = 5 * second
        advised.refresh.connectTimeout = 500 * millisecond
        advised.refresh.answerTimeout = second
        advised.refresh.period = 5 * second
        return [client, advised]
    }

    static var redisson: ClientBehaviour {
        var client = ClientBehaviour(
            name: "redisson",
            summary: "Redisson defaults: the cluster is scanned 5 s after the last scan, 4 retries 1 to 2 s apart",
            source:
                "Redisson 4.7: ClusterServersConfig.scanInterval, BaseConfig.retryDelay (which also limits a "
                + "connection attempt), timeout 3 s, RedisExecutor",
            connectTimeout: 0, answerTimeout: 3 * second, attempts: 5)
        client.backOff = .equalJitter(first: second, longest: 2 * second)
        client.connectsToReplicas = true
        client.refresh = Refresh(connectTimeout: 10 * second, answerTimeout: 3 * second)
        client.refresh.period = 5 * second
        client.refresh.countsFromLast = true
        return client
    }
}
