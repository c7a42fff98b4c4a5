import Glibc

/// How the CPU time of a server's event loop divides, apart from the time inside its commands.
///
/// The unit is the time to read one request from a socket and to write its reply. A measurement of a cluster gives the
/// length of that unit, and these ratios are taken to be the same everywhere. Each is the median of what
/// `Tests/System/Sizing/event_loop_costs.py` measures with Redis 7.2, Redis 8.8 and Valkey 9.1.
package enum EventLoopCosts {
    /// One turn of the loop: waking up, polling the sockets, and the work before it sleeps again. This is its cost
    /// after 100 µs of idle time, as on a server at about a tenth of its throughput.
    package static let turn = 1.8
    /// Mean idle times in seconds, each with the cost of the turn that follows. The cost grows with the idle time,
    /// probably because the core's caches get cold.
    private static let turnsAfterIdle: [(idle: Double, cost: Double)] = [
        (30e-6, 1.3), (100e-6, turn), (300e-6, 2.8), (1e-3, 4.1), (3e-3, 5.3),
    ]
    /// The same for the time inside a command, as a multiple of its time on a busy core.
    private static let commandsAfterIdle: [(idle: Double, cost: Double)] = [
        (10e-6, 1), (100e-6, 1.1), (300e-6, 1.2), (1e-3, 1.37), (3e-3, 1.6),
    ]
    /// Writing to a socket without reading from it, as for a subscriber: one of the unit's two system calls.
    package static let push: Double = 0.5
    /// Parsing and dispatching one command, which `INFO commandstats` does not count.
    package static let dispatch = 0.07
    /// The fraction of the thread's CPU time that `eventloop_duration_sum` includes if each turn has one request.
    package static let fractionInsideTurns = 0.74
    /// The coefficient of variation of a thread's speed from one `speedWindow` to the next, on a virtual machine.
    package static let speedVariation = 0.26
    /// In ns.
    package static let speedWindow: Int64 = 100_000_000
    /// A server reads at most this many bytes from a client in one turn (server.h, PROTO_IOBUF_LEN).
    package static let bytesPerRead = 16_384.0

    // `Tests/System/Sizing/connection_costs.py` measures the next four, with Redis 7.2, Redis 8.8 and Valkey 9.0.

    /// Accepting and closing a connection, including one turn and the read that finds it closed.
    package static let connection: Double = 4.6
    /// The same with a full TLS handshake and an RSA key of 2048 bits.
    package static let tlsConnection: Double = 220
    /// A small request and its reply over TLS.
    package static let tlsRequest: Double = 2
    /// The seconds that TLS adds for each byte.
    package static let tlsByteTime: Double = 0.84e-9

    /// The cost of a turn after this mean idle time.
    package static func turn(afterIdle seconds: Double) -> Double { cost(afterIdle: seconds, in: turnsAfterIdle) }

    /// The factor by which a short command is slower after this mean idle time.
    package static func commandSlowdown(afterIdle seconds: Double) -> Double {
        cost(afterIdle: seconds, in: commandsAfterIdle)
    }

    /// Interpolates on a logarithmic scale of the idle time.
    private static func cost(afterIdle seconds: Double, in table: [(idle: Double, cost: Double)]) -> Double {
        for (shorter, longer) in zip(table, table.dropFirst()) where seconds < longer.idle {
            let position = log(max(1, seconds / shorter.idle)) / log(longer.idle / shorter.idle)
            return shorter.cost + position * (longer.cost - shorter.cost)
        }
        return table[table.count - 1].cost
    }
}
