/// How a client library handles a cluster: when it refreshes the topology, how it retries, how long it waits.
///
/// Times are ns. Presets have the libraries' own defaults, as their sources say; `source` names them.
package struct ClientBehaviour: Sendable, Equatable {
    package var name: String
    package var summary: String
    package var source: String
    /// A comparison with the real library; nil if it was not measured.
    package var measured: ClientMeasurement? { ClientMeasurement.preset(named: name) }

    /// The timeout of a connect.
    var connectTimeout: Int64
    /// The number of connects in one attempt, each `connectPause` after the previous one failed.
    var connects = 1
    var connectPause: Int64 = 0
    /// The timeout of one attempt's reply, which also closes the connection; nil if only the whole command has one.
    var answerTimeout: Int64?
    /// The timeout of the whole command, with all its attempts.
    var commandTimeout: Int64?
    /// Attempts of one command, the first included; redirections count.
    var attempts: Int
    /// The pause between attempts.
    var backOff = BackOff.none
    /// A command that gets CLUSTERDOWN or LOADING is retried.
    var retriesRefused = true
    /// The pause before such a retry, in addition to the back-off.
    var refusalPause: Int64 = 0
    /// A command whose connection breaks is tried again.
    var retriesLost = true
    /// A retry goes to any master, and follows its MOVED.
    var retriesAnywhere = false
    var lostConnection = LostConnection.reopened
    /// All commands share one connection, so a blocked command blocks those behind it.
    var isShared = false
    /// If a redirection may be used, it also updates the owner of that one slot.
    var learnsFromMoved = true
    var refresh = Refresh()

    /// How commands for a disconnected server are handled.
    enum LostConnection: Sendable, Equatable {
        /// Each command opens a connection, as with a pool.
        case reopened
        /// Commands wait while the client reconnects with this back-off.
        case awaited(BackOff)
        /// Commands go to any other server, follow its MOVED and connect to the server that it names.
        case avoided
        /// Like `avoided`, but commands wait if MOVED names the lost server.
        case avoidedOnce(BackOff)
    }

    /// When the client refreshes the topology, and which servers it asks.
    struct Refresh: Sendable, Equatable {
        /// The interval of periodic refreshes; nil for none.
        var period: Int64?
        /// The period restarts with every refresh.
        var countsFromLast = false
        var onMoved = false
        var onRefusal = false
        /// Refreshes after this many consecutive failed attempts of one command.
        var afterFailures: Int?
        /// Refreshes from this reconnect attempt on; 0 means when the connection is lost.
        var afterReconnects: Int?
        /// Refreshes at the next reconnect attempt each time that a server has been unreachable for this long.
        var afterLoss: Int64?
        /// The minimum interval after an event-triggered refresh.
        var spacing: Int64 = 0
        /// A refresh requested too soon is deferred rather than dropped.
        var remembers = false
        /// A command's next attempt performs the refresh and waits for it. If false, refreshes run in the background.
        var isInline = false
        /// The client queries all known servers and waits for all. If false, it tries one at a time until one answers.
        var asksAll = false
        /// Servers that just failed are asked last.
        var avoidsFailed = false
        /// The connect and reply timeouts of a topology query.
        var connectTimeout: Int64
        var answerTimeout: Int64
        /// The delay after which commands that wait for a server no longer in the topology are given up; nil for never.
        var endsWaitsAfter: Int64?

        init(connectTimeout: Int64 = 5_000_000_000, answerTimeout: Int64 = 5_000_000_000) {
            self.connectTimeout = connectTimeout
            self.answerTimeout = answerTimeout
        }
    }

    /// How long a connection may go unanswered before it is closed: if not even the host answers (TCP_USER_TIMEOUT),
    /// and in any case.
    var silentHostTimeout: Int64?
    var silentServerTimeout: Int64?

    /// Presets of one library begin with its name; the name alone means the library's defaults.
    package var library: String {
        ClientBehaviour.libraries.first { name == $0 || name.hasPrefix("\($0)-") } ?? name
    }

    package var hasDefaultSettings: Bool { name == library }

    private static let libraries = presets.map(\.name).filter { name in
        !presets.contains { $0.name != name && name.hasPrefix("\($0.name)-") }
    }

    package static let presets: [ClientBehaviour] =
        lettuce + [jedis] + goRedis + redisPy
        + [ioredis, ioredisWithTimeout, nodeRedis, stackExchange, redisson, valkeyGlide]

    package static func preset(named name: String) -> ClientBehaviour? { presets.first { $0.name == name } }
}

/// How a client finds the servers' addresses.
package enum ClientAccess: String, Sendable, CaseIterable {
    /// The client knows the servers' addresses, and queries them for the topology.
    case addresses
    /// The client knows only the Service's node port, so each topology comes from a random Ready pod. MOVED and the
    /// topology contain pod addresses, which the client can reach.
    case service
}
