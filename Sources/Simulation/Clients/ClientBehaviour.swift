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
    /// Connects in one attempt, each `connectPause` after the other failed.
    var connects = 1
    var connectPause: Int64 = 0
    /// The timeout of one attempt's reply, which also closes the connection; nil if only the whole command has one.
    var answerTimeout: Int64?
    /// The timeout of the whole command, with all its attempts.
    var commandTimeout: Int64?
    /// Attempts of one command, the first included; redirections count.
    var attempts: Int
    /// Between two attempts.
    var backOff = BackOff.none
    /// A command that is told CLUSTERDOWN or LOADING is tried again.
    var retriesRefused = true
    /// The pause before such a retry, in addition to the back-off.
    var refusalPause: Int64 = 0
    /// A command whose connection breaks is tried again.
    var retriesLost = true
    /// It is tried at any master, whose MOVED is followed.
    var retriesAnywhere = false
    var lostConnection = LostConnection.reopened
    /// All commands share one connection, so a blocked command blocks those behind it.
    var isShared = false
    /// Where it may be used, a redirection also corrects the one slot's owner.
    var learnsFromMoved = true
    var refresh = Refresh()

    /// How commands for a disconnected server are handled.
    enum LostConnection: Sendable, Equatable {
        /// Each connects, as a pool does.
        case reopened
        /// They wait while the client itself tries to reconnect, with these pauses.
        case awaited(BackOff)
        /// They ask any other server, and follow its MOVED; what that names is connected to.
        case avoided
        /// As `avoided`, but where MOVED leads to the lost server they wait.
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
        /// After this many failed attempts of one command in a row.
        var afterFailures: Int?
        /// From this attempt to reconnect on; 0 is the loss itself.
        var afterReconnects: Int?
        /// Each time a server has been lost for this long, at the next attempt to reconnect.
        var afterLoss: Int64?
        /// The minimum interval after an event-triggered refresh.
        var spacing: Int64 = 0
        /// A refresh requested too soon is deferred rather than dropped.
        var remembers = false
        /// Done by the next attempt of a command, which waits for it; otherwise in the background.
        var isByCommands = false
        /// All known servers are asked, and all waited for; else one after another until one answers.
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
    var deafHostLimit: Int64?
    var deafServerLimit: Int64?

    /// Presets of one library begin with its name; the name alone means the library's defaults.
    package var library: String {
        ClientBehaviour.libraries.first { name == $0 || name.hasPrefix("\($0)-") } ?? name
    }

    package var isAsItComes: Bool { name == library }

    private static let libraries = presets.map(\.name).filter { name in
        !presets.contains { $0.name != name && name.hasPrefix("\($0.name)-") }
    }

    package static let presets: [ClientBehaviour] =
        lettuce + [jedis] + goRedis + redisPy + [ioredis, nodeRedis, stackExchange, redisson, valkeyGlide]

    package static func preset(named name: String) -> ClientBehaviour? { presets.first { $0.name == name } }
}

/// How a client finds the servers' addresses.
package enum ClientAccess: String, Sendable, CaseIterable {
    /// It knows the servers' addresses, and asks those it knows for the topology.
    case addresses
    /// It knows the Service's port on a node only: each topology comes from a Ready pod at random; MOVED and the
    /// topology name pod addresses, which it can reach.
    case service
}
