/// Linux's timers of whole jiffies: HZ is 250 in Debian's kernels.
enum KernelTimer {
    /// ns.
    private static let jiffy: Int64 = .milliseconds(4)

    /// When a timer set at `time` with `delay` fires, in ns: never early, and on a step of the timer wheel.
    ///
    /// The wheel has levels, each with steps eight times as long as the one before (calc_wheel_index). So a timer of
    /// one second takes up to 32 ms longer, and one that is re-armed whenever it fires takes 1.024 s: on Linux 6.18,
    /// unanswered SYNs were sent again 1.017, 2.042, 3.065 and 4.089 s after the first, on average.
    static func end(of delay: Int64, setAt time: Int64) -> Int64 {
        let now = time / jiffy
        let expiry = now + (delay + jiffy - 1) / jiffy
        var stepBits: Int64 = 0
        var levelRange: Int64 = 63
        while expiry - now >= levelRange {
            stepBits += 3
            levelRange *= 8
        }
        let nextStep = (expiry >> stepBits) + 1
        return (nextStep << stepBits) * jiffy
    }
}

/// When TCP tries again.
struct Retransmission {
    /// The time until the first retry, ns.
    var first: Int64
    /// The number of further intervals as long as the first. After these each is twice the one before, up to two
    /// minutes (TCP_RTO_MAX).
    var linear = 0

    static let maxInterval: Int64 = .seconds(120)

    /// Linux: the first retransmission timeout is 200 ms (tcp_rto_min) plus the path's own time, in jiffies. Measured
    /// between two namespaces, on average: 0.208, 0.634, 1.467, 3.131, 6.53, 13.2 and 26.5 s after the first packet.
    static let forData = Retransmission(first: .milliseconds(204))

    /// For a single segment, such as a client's request, the tail loss probe comes first, and takes as long. Measured:
    /// 0.208, 0.415, 0.831, 1.66, 3.33, 6.69, 13.3 and 26.7 s.
    static let forRequests = Retransmission(first: .milliseconds(204), linear: 1)

    /// For an NFS server the round-trip time includes its commits. Measured: 1.6, 3.4, 6.9, 14, 28 and 56 s.
    static let forNFSRequests = Retransmission(first: .milliseconds(214))

    /// When an NFS client's requests next get through, at or after `time`, if none has since `start`.
    ///
    /// The client drops its connection when nothing has been acknowledged for three minutes (TCP_USER_TIMEOUT: `timeo`
    /// of 60 s × (`retrans` of 2 + 1)), and reconnects; each try lasts as long as Linux repeats SYNs.
    static func requests(after time: Int64, since start: Int64) -> Int64 {
        let givenUp = start + .seconds(180)
        let sentAgain = forNFSRequests.attempt(after: time, since: start)
        guard sentAgain > givenUp else { return sentAgain }
        guard time > givenUp else { return givenUp }
        let failedConnects = (time - givenUp) / connectTimeout
        let connectStart = givenUp + failedConnects * connectTimeout
        return min(forConnects(linear: 0).attempt(after: time, since: connectStart), connectStart + connectTimeout)
    }

    /// Six repetitions of a SYN (tcp_syn_retries), ns.
    static let connectTimeout: Int64 = .seconds(127)

    /// A lost SYN is resent after one second (TCP_TIMEOUT_INIT), and a few more times at that interval
    /// (tcp_retransmit_timer).
    static func forConnects(linear: Int) -> Retransmission { Retransmission(first: .seconds(1), linear: linear) }

    /// The first attempt at or after `time` of a series that began at `start`.
    func attempt(after time: Int64, since start: Int64) -> Int64 {
        let maxInterval = Retransmission.maxInterval
        var at = start
        var gap = first
        var linearLeft = linear
        while at < time, gap < maxInterval {
            at = KernelTimer.end(of: gap, setAt: at)
            if linearLeft > 0 { linearLeft -= 1 } else { gap = min(gap * 2, maxInterval) }
        }
        if at < time {
            // From here on all intervals are the same, and `time` may be beyond every horizon.
            let interval = KernelTimer.end(of: maxInterval, setAt: at) - at
            at += (time - at + interval - 1) / interval * interval
        }
        return at
    }
}
