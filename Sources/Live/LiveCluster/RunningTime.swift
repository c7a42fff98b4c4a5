import RedisClient

/// A clock that pauses while the recorder itself does not run, because it is stopped, short of CPU, or behind with its
/// queue. A server counts as silent only by this clock, because its reply may be waiting unread.
struct RunningTime {
    /// The clock must be read at least this often.
    static let beat = Duration.milliseconds(100)
    /// A longer gap between two readings counts as this long.
    private static let longestGap = Duration.milliseconds(150)

    private var lastReading: Instant
    private var elapsed = Duration.zero

    init(at now: Instant) { lastReading = now }

    mutating func read(at now: Instant) -> Duration {
        elapsed += min(max(now - lastReading, .zero), Self.longestGap)
        lastReading = max(now, lastReading)
        return elapsed
    }
}
