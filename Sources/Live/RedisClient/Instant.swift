import Dispatch
import Glibc

/// An instant of the monotonic clock (CLOCK_MONOTONIC), which replies, timers and recordings use.
package struct Instant: Sendable, Comparable {
    package var nanoseconds: Int64

    package init(nanoseconds: Int64) { self.nanoseconds = nanoseconds }

    package static var now: Instant {
        var time = timespec()
        clock_gettime(CLOCK_MONOTONIC, &time)
        return Instant(nanoseconds: Int64(time.tv_sec) * 1_000_000_000 + Int64(time.tv_nsec))
    }

    package static let distantPast = Instant(nanoseconds: 0)

    package static func < (one: Instant, other: Instant) -> Bool { one.nanoseconds < other.nanoseconds }

    package static func + (instant: Instant, duration: Duration) -> Instant {
        Instant(nanoseconds: instant.nanoseconds + duration.nanoseconds)
    }

    package static func - (later: Instant, earlier: Instant) -> Duration {
        .nanoseconds(later.nanoseconds - earlier.nanoseconds)
    }

    /// Dispatch's uptime is the same clock.
    var dispatchTime: DispatchTime { DispatchTime(uptimeNanoseconds: UInt64(max(1, nanoseconds))) }
}

extension Duration {
    /// Whole ns, limited to about three centuries.
    package var nanoseconds: Int64 {
        let (seconds, attoseconds) = components
        let limited = min(max(seconds, -9_000_000_000), 9_000_000_000)
        return limited * 1_000_000_000 + attoseconds / 1_000_000_000
    }
}
