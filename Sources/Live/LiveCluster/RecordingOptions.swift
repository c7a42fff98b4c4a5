package import RedisClient
package import RedisCluster

/// The options for recording a live cluster.
package struct RecordingOptions: Sendable {
    /// The polling interval for each node's CLUSTER NODES and CLUSTER INFO; at least 5 ms.
    ///
    /// With six servers, polling costs each 2.4 % of a core and 109 kB/s at 10 ms, 0.7 % and 31 kB/s at 50 ms, and 0.1
    /// % and 5 kB/s at 1 s. The recorder itself uses 7 % of a core at 50 ms.
    package var interval: Duration
    /// The interval while the cluster is quiet; nil always uses `interval`.
    package var idleInterval: Duration?
    /// The cluster counts as quiet once nothing has happened for this long.
    package var quietAfter = Duration.seconds(120)
    /// The members that an earlier recorder knew. Their addresses are tried besides the seeds.
    package var formerMembers: [NodeName: ServerAddress] = [:]
    /// Whether addresses, IDs and names are replaced by consistent pseudonyms in the recording.
    package var redacts: Bool
    /// The polling interval for each node's ROLE and INFO.
    package var statusInterval: Duration
    /// The polling interval for each node's configuration.
    package var configurationInterval: Duration
    /// A node that has not replied for this long counts as silent. The recorder keeps waiting for its reply.
    package var silenceAfter: Duration
    /// A connection is closed if a reply takes longer than this.
    package var replyTimeout: Duration
    package var connectTimeout: Duration

    package init(
        interval: Duration = .milliseconds(50), redacts: Bool = false, statusInterval: Duration = .seconds(1),
        configurationInterval: Duration = .seconds(10), silenceAfter: Duration = .seconds(1),
        replyTimeout: Duration = .seconds(5), connectTimeout: Duration = .seconds(1)
    ) {
        self.interval = interval
        self.redacts = redacts
        self.statusInterval = statusInterval
        self.configurationInterval = configurationInterval
        self.silenceAfter = silenceAfter
        self.replyTimeout = replyTimeout
        self.connectTimeout = connectTimeout
    }

    /// The fast interval for a cluster of this size.
    ///
    /// The cost of a round of CLUSTER NODES grows with the square of the server count. A recorder that runs for months
    /// therefore polls more than 50 servers less often: 60 servers every 90 ms, 100 every 250 ms, and 200 or more at
    /// the quiet interval.
    package func interval(forServers count: Int) -> Duration {
        guard let idleInterval, count > 50 else { return interval }
        let rounded = count / 10 * 10
        return max(interval, min(idleInterval, .microseconds(25 * rounded * rounded)))
    }

    package static let shortestInterval = Duration.milliseconds(5)
    package static let longestInterval = Duration.seconds(60)

    /// Reconnection starts at the polling interval, and the delay doubles each time up to this value.
    static let slowestReconnect = Duration.milliseconds(200)
}

extension Duration {
    /// Whole µs.
    var microseconds: Int64 {
        let (seconds, attoseconds) = components
        return seconds * 1_000_000 + attoseconds / 1_000_000_000_000
    }
}
