package import RedisClient
package import RedisCluster

/// How a live cluster is watched.
package struct RecordingOptions: Sendable {
    /// Between two polls of one node's CLUSTER NODES and CLUSTER INFO; 5 ms at least.
    package var interval: Duration
    /// The interval while the cluster is quiet; nil always uses `interval`.
    package var restInterval: Duration?
    /// Nothing has happened for this long when the cluster is at rest.
    package var calmAfter = Duration.seconds(120)
    /// The members that an earlier recorder knew. Their addresses are tried besides the seeds.
    package var formerMembers: [NodeName: ServerAddress] = [:]
    /// Addresses, ids and names are replaced in the recording, consistently.
    package var redacts: Bool
    /// Between two polls of one node's ROLE and INFO.
    package var statusInterval: Duration
    /// Between two polls of one node's configuration.
    package var configurationInterval: Duration
    /// A node that has not answered for this long counts as silent. Its answer is still waited for.
    package var silenceAfter: Duration
    /// A connection whose answer takes longer is given up.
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
    /// A round of CLUSTER NODES costs the square of the server count. A recorder that runs for months therefore polls
    /// more than 50 servers less often: 60 every 90 ms, 100 every 250 ms, and 200 or more at the resting interval.
    package func interval(forServers count: Int) -> Duration {
        guard let restInterval, count > 50 else { return interval }
        let rounded = count / 10 * 10
        return max(interval, min(restInterval, .microseconds(25 * rounded * rounded)))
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
