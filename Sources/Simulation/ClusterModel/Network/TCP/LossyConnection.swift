/// A TCP connection whose packets are lost one by one. The bus, replication and clients all use it.
///
/// A packet arrives at once or never, because a path's delay is short beside TCP's timers. So only timers take time,
/// and the caller adds the delay to what has arrived. Times are ns.
struct LossyConnection {
    /// The payload of a full segment: Ethernet's 1500 bytes without the headers of IP and TCP.
    static let segmentBytes = 1448

    enum End: Int {
        case opener, acceptor

        var other: End { self == .opener ? .acceptor : .opener }
    }

    /// Decides whether a packet that an end sends at a time arrives.
    typealias Path = (_ from: End, _ hasData: Bool, _ time: Int64) -> Bool

    private struct Socket {
        var sender: TCPSender
        var receiver = TCPReceiver()
    }

    /// By `End`.
    private var sockets: InlineArray<2, Socket>

    /// - Parameter handshake: nil for a connection that was opened without losses.
    init(roundTrip: Int64, openerUsesNagle: Bool = false, after handshake: Handshake? = nil) {
        sockets = [
            Socket(sender: TCPSender(roundTrip: roundTrip, usesNagle: openerUsesNagle, after: handshake)),
            Socket(sender: TCPSender(roundTrip: roundTrip, usesNagle: false)),
        ]
    }

    private subscript(_ end: End) -> Socket {
        @inline(__always) _read { yield sockets[end.rawValue] }
        @inline(__always) _modify { yield &sockets[end.rawValue] }
    }

    static func segments(forBytes bytes: Int) -> Int { max(1, (bytes + segmentBytes - 1) / segmentBytes) }

    /// When the next timer of either end expires; `.max` if none is set.
    var nextTimer: Int64 {
        min(
            self[.opener].sender.timer, self[.opener].receiver.timer, self[.acceptor].sender.timer,
            self[.acceptor].receiver.timer)
    }

    /// Everything that was written is acknowledged.
    var isIdle: Bool { self[.opener].sender.isIdle && self[.acceptor].sender.isIdle }

    /// Whether an end has segments that it has never sent. Further writes would be appended to them.
    func hasUnsentData(_ end: End) -> Bool { self[end].sender.sent < self[end].sender.written }

    /// How many segments of an end have arrived in order.
    func delivered(from end: End) -> Int { self[end.other].receiver.state.next }

    /// Returns the value that `delivered` has once these segments have arrived.
    @discardableResult
    mutating func write(_ segments: Int, from end: End, at time: Int64, over path: Path) -> Int {
        advance(to: time, over: path)
        self[end].sender.write(segments)
        flush(at: time, over: path)
        return self[end].sender.written
    }

    /// Handles the timers up to and including `time`.
    mutating func advance(to time: Int64, over path: Path) {
        while nextTimer <= time {
            let now = nextTimer
            expireTimers(of: .opener, at: now, over: path)
            expireTimers(of: .acceptor, at: now, over: path)
        }
    }

    /// Sends a small request and its reply. Returns when the reply arrives; nil if that is after the deadline.
    mutating func exchange(at start: Int64, until deadline: Int64, over path: Path) -> Int64? {
        transfer(from: .opener, at: start, until: deadline, over: path).flatMap {
            transfer(from: .acceptor, at: $0, until: deadline, over: path)
        }
    }

    private mutating func transfer(from end: End, at start: Int64, until deadline: Int64, over path: Path) -> Int64? {
        let total = write(1, from: end, at: start, over: path)
        var time = start
        while delivered(from: end) < total {
            time = nextTimer
            guard time <= deadline else { return nil }
            advance(to: time, over: path)
        }
        return time
    }

    private mutating func expireTimers(of end: End, at time: Int64, over path: Path) {
        if self[end].receiver.timer == time, let acknowledgement = sendEmptyPacket(from: end, at: time, over: path) {
            self[end.other].sender.receive(acknowledgement, at: time)
        }
        if self[end].sender.timer == time, let probe = self[end].sender.expire() {
            send(probe, from: end, at: time, over: path)
        }
        flush(at: time, over: path)
    }

    /// Sends until neither window has room. Each acknowledgement may make room for more.
    private mutating func flush(at time: Int64, over path: Path) {
        while true {
            if let burst = self[.opener].sender.nextBurst(at: time) {
                send(burst, from: .opener, at: time, over: path)
            } else if let burst = self[.acceptor].sender.nextBurst(at: time) {
                send(burst, from: .acceptor, at: time, over: path)
            } else {
                return
            }
        }
    }

    private mutating func send(_ burst: TCPSender.Burst, from end: End, at time: Int64, over path: Path) {
        let carried = self[end].receiver.acknowledge()
        var answer: Acknowledgement?
        var rest = burst.mask
        while rest != 0 {
            let segment = burst.first + rest.trailingZeroBitCount
            rest &= rest - 1
            guard path(end, true, time) else { continue }
            self[end.other].sender.receive(carried, at: time)
            guard self[end.other].receiver.accept(segment, at: time) else { continue }
            answer = sendEmptyPacket(from: end.other, at: time, over: path) ?? answer
        }
        if let answer { self[end].sender.receive(answer, at: time) }
    }

    /// Returns the packet's acknowledgement; nil if the packet is lost.
    private mutating func sendEmptyPacket(from end: End, at time: Int64, over path: Path) -> Acknowledgement? {
        let acknowledgement = self[end].receiver.acknowledge()
        guard path(end, false, time) else { return nil }
        let segments = self[end].sender.sent
        self[end.other].receiver.acceptEmptyPacket(after: segments, at: time)
        return acknowledgement
    }
}
