import Glibc

/// How the CPU time of a server's event loop divides, apart from the time inside its commands.
///
/// The unit is the time to read one request from a socket and to write its reply. A measurement of a cluster gives the
/// length of that unit, and these ratios are taken to be the same everywhere. Each is the median of what
/// `Tests/Sizing/event_loop_costs.py` measures with Redis 7.2, Redis 8.8 and Valkey 9.1.
package enum EventLoopCosts {
    /// One turn of the loop: waking up, polling the sockets, and the work before it sleeps again. This is its cost
    /// after 100 µs of idle time, as on a server at about a tenth of its throughput.
    package static let turn = 1.8
    /// Mean idle times in seconds, each with the cost of the turn that follows. The cost grows with the idle time,
    /// probably because the core's caches get cold. It goes on growing after the last entry, but counting on that would
    /// overrate servers whose cores wake up faster.
    private static let turnsAfterIdle: [(idle: Double, cost: Double)] = [(30e-6, 1.3), (100e-6, turn), (300e-6, 2.8)]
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

    /// The cost of a turn, interpolated on a logarithmic scale of the mean idle time before it.
    package static func turn(afterIdle seconds: Double) -> Double {
        for (shorter, longer) in zip(turnsAfterIdle, turnsAfterIdle.dropFirst()) where seconds < longer.idle {
            let position = log(max(1, seconds / shorter.idle)) / log(longer.idle / shorter.idle)
            return shorter.cost + position * (longer.cost - shorter.cost)
        }
        return turnsAfterIdle[turnsAfterIdle.count - 1].cost
    }
}
