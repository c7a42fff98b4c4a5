/// The sending half of one end of a TCP connection, with Linux's rules of retransmission: the tail loss probe, RACK and
/// the timeout with its back-off (RFC 8985 and RFC 6298).
///
/// Segments are numbered from 0. In a mask, bit 0 is the first unacknowledged segment. Times are ns.
struct TCPSender {
    /// TCP_INIT_CWND.
    private static let initialWindow = 10
    /// The width of the masks, which limits the unacknowledged segments.
    static let maxWindow = 64

    private let usesNagle: Bool
    /// The time that a packet and its acknowledgement spend on the path.
    private let roundTrip: Int64
    private var estimate: RoundTripEstimate
    /// The counts of segments that the application has written, that were sent, and that were acknowledged in order.
    private(set) var written = 0
    private(set) var sent = 0
    private var acknowledged = 0
    /// The end of the last write that was sent completely. Nagle's algorithm waits until it is acknowledged.
    private var lastSentWrite = 0
    /// Masks of the segments that arrived out of order, that wait to be sent again, and that were sent last.
    private var arrived: UInt64 = 0
    private var lost: UInt64 = 0
    private var lastBurst: UInt64 = 0
    /// The congestion window and the end of slow start, in segments.
    private var window = Double(TCPSender.initialWindow)
    private var threshold = Double(TCPSender.maxWindow)
    /// After a loss, there is no tail loss probe until this many segments are acknowledged.
    private var recoveryEnd = 0
    private var timeouts = 0
    /// When the probe or the timeout is due; `.max` if everything is acknowledged.
    private(set) var timer = Int64.max
    private var isProbeNext = false
    /// The end of the last probe, while it is unknown whether that repaired a loss. No other probe is sent meanwhile
    /// (tlp_high_seq).
    private var probeEnd: Int?

    init(roundTrip: Int64, usesNagle: Bool, after handshake: Handshake? = nil) {
        self.roundTrip = roundTrip
        self.usesNagle = usesNagle
        estimate = RoundTripEstimate(first: roundTrip + (handshake?.apparentDelay ?? 0))
        if handshake?.startsSlowly == true { window = 1 }
    }

    /// The segments that leave together: a mask, and the number of the segment at its bit 0.
    struct Burst {
        var first: Int
        var mask: UInt64
    }

    var isIdle: Bool { acknowledged == written }

    @inline(__always)
    private var inFlight: UInt64 { Self.lowBits(sent - acknowledged) & ~arrived & ~lost }

    private static func lowBits(_ count: Int) -> UInt64 { ~(UInt64.max << count) }

    mutating func write(_ segments: Int) { written += segments }

    /// The lost and new segments for which the window has room; nil if there are none.
    mutating func nextBurst(at time: Int64) -> Burst? {
        var room = Int(window) - inFlight.nonzeroBitCount
        var mask: UInt64 = 0
        while room > 0, lost != 0 {
            mask |= 1 << lost.trailingZeroBitCount
            lost &= lost - 1
            room -= 1
        }
        // Only the last segment of a write is small, and Nagle's algorithm holds back no other.
        let sendable = usesNagle && acknowledged < lastSentWrite ? written - 1 : written
        while room > 0, sent < sendable, sent - acknowledged < Self.maxWindow {
            mask |= 1 << (sent - acknowledged)
            sent += 1
            room -= 1
        }
        guard mask != 0 else { return nil }
        if sent == written { lastSentWrite = sent }
        lastBurst = mask
        if mask & 1 != 0 { restartTimer(at: time) }
        return Burst(first: acknowledged, mask: mask)
    }

    /// Handles the timer. Returns the probe, if it is one; after a timeout, `nextBurst` has the retransmission.
    mutating func expire() -> Burst? {
        let time = timer
        guard isProbeNext else {
            if timeouts == 0 { reduceThreshold() }
            timeouts += 1
            window = 1
            lost = Self.lowBits(sent - acknowledged) & ~arrived
            beginRecovery()
            restartTimer(at: time)
            return nil
        }
        isProbeNext = false
        probeEnd = sent
        timer = KernelTimer.end(of: timeout, setAt: time)
        lastBurst = 1 << (sent - acknowledged - 1)
        return Burst(first: acknowledged, mask: lastBurst)
    }

    mutating func receive(_ acknowledgement: Acknowledgement, at time: Int64) {
        if let end = probeEnd, acknowledgement.next >= (acknowledgement.reportsDuplicate ? end : end + 1) {
            probeEnd = nil
        }
        let advance = acknowledgement.next - acknowledged
        let known = Self.lowBits(advance) | acknowledgement.later << advance
        let news = known & ~arrived
        guard news != 0 else { return }
        arrived = known
        lost &= ~known
        markLosses(before: news)
        let growth = Double(news.nonzeroBitCount)
        window = window < threshold ? min(window + growth, threshold) : window + growth / window
        guard advance > 0 else { return }
        acknowledged += advance
        arrived >>= advance
        lost >>= advance
        lastBurst >>= advance
        estimate.add(time - acknowledgement.echo + roundTrip)
        timeouts = 0
        restartTimer(at: time)
    }

    /// RACK: a segment is lost if one that was sent after it has arrived.
    private mutating func markLosses(before news: UInt64) {
        let sentLater = lastBurst & ~Self.lowBits(Self.maxWindow - (news & lastBurst).leadingZeroBitCount)
        let missing = inFlight & ~sentLater
        guard missing != 0 else { return }
        lost |= missing
        guard acknowledged >= recoveryEnd else { return }
        reduceThreshold()
        window = threshold
        beginRecovery()
    }

    private mutating func beginRecovery() {
        recoveryEnd = sent
        probeEnd = nil
    }

    /// CUBIC keeps 70 % of the window.
    private mutating func reduceThreshold() { threshold = max(2, min(window, Double(Self.maxWindow)) * 0.7) }

    @inline(__always)
    private var timeout: Int64 { min(estimate.timeout << min(timeouts, 16), Retransmission.maxInterval) }

    /// tcp_schedule_loss_probe: the probe for a single segment also waits for a delayed acknowledgement.
    private mutating func restartTimer(at time: Int64) {
        guard sent > acknowledged else {
            timer = .max
            return
        }
        isProbeNext = acknowledged >= recoveryEnd && probeEnd == nil
        let slack: Int64 = sent - acknowledged == 1 ? RoundTripEstimate.minTimeout : .milliseconds(2)
        timer = KernelTimer.end(of: isProbeNext ? min(2 * estimate.smoothed + slack, timeout) : timeout, setAt: time)
    }
}
