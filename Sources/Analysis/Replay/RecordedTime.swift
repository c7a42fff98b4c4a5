import Recording

extension Int64 {
    /// Whether this ping or pong time of CLUSTER NODES, in ms, is set, and small enough to be converted to µs.
    var isValidTimestamp: Bool { self > 0 && self < Int64.max / 2000 }

    /// The difference between two recorded times, µs, clamped to ±2^43 (100 days) so that converting to ns can't
    /// overflow.
    package func microsecondsLater(than other: Int64) -> Int64 {
        let (difference, overflows) = subtractingReportingOverflow(other)
        let limit: Int64 = 1 << 43
        if overflows { return self < other ? -limit : limit }
        return Swift.min(Swift.max(difference, -limit), limit)
    }
}

extension ObservedInterval {
    var middle: Int64 { after + before.microsecondsLater(than: after) / 2 }

    /// This interval in ns after the fault. The fault's time is an interval too, which widens the result.
    func since(_ fault: ObservedInterval) -> ViewChangeTime {
        let latest = before.microsecondsLater(than: fault.after) * 1000
        return (min(after.microsecondsLater(than: fault.before) * 1000, latest), latest)
    }
}
