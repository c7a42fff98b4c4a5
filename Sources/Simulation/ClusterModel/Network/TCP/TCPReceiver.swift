/// The state of the receiver that every packet reports.
struct Acknowledgement {
    /// The first segment that has not arrived.
    var next = 0
    /// The later segments that have arrived (SACK). Bit 0 is segment `next`.
    var later: UInt64 = 0
    /// When the packet was sent whose timestamp is echoed, ns.
    var echo: Int64 = 0
    /// It answers a segment that had arrived before (D-SACK).
    var reportsDuplicate = false
}

/// The receiving half of one end of a TCP connection. Segments are numbered from 0, and times are ns.
struct TCPReceiver {
    /// Linux's TCP_DELACK_MIN: how long a receiver waits for data that can carry its acknowledgement.
    static let acknowledgementDelay: Int64 = .milliseconds(40)

    private(set) var state = Acknowledgement()
    /// When the delayed acknowledgement is due; `.max` if none is owed.
    private(set) var timer = Int64.max

    /// Returns whether the segment is acknowledged at once: all are, except a single one in order
    /// (__tcp_ack_snd_check).
    mutating func accept(_ segment: Int, at time: Int64) -> Bool {
        if segment == state.next || segment == state.next - 1 { state.echo = time }
        state.reportsDuplicate = segment < state.next
        guard segment >= state.next else { return true }
        let isUrgent = segment > state.next || state.later != 0 || timer != .max
        state.later |= 1 << (segment - state.next)
        let inOrder = (~state.later).trailingZeroBitCount
        state.next += inOrder
        state.later >>= inOrder
        timer = min(timer, time + Self.acknowledgementDelay)
        return isUrgent
    }

    /// A packet without data updates the timestamp only if nothing before it is missing (tcp_replace_ts_recent).
    mutating func acceptEmptyPacket(after segments: Int, at time: Int64) {
        if segments == state.next { state.echo = time }
    }

    /// The acknowledgement for a packet that leaves now.
    mutating func acknowledge() -> Acknowledgement {
        timer = .max
        defer { state.reportsDuplicate = false }
        return state
    }
}
