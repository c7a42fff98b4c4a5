/// A connect that has succeeded over a path that loses packets, and what its losses leave behind. Times are ns.
struct Handshake {
    let end: Int64
    /// The time since the first SYN arrived. Every answer echoes that SYN's timestamp, so the opener takes this for a
    /// round trip. After one lost answer, its first timeout is 3 s instead of 0.2 s, as measured on Linux 7.3.
    let apparentDelay: Int64
    /// Two SYNs or more were lost, so the opener begins with a window of one segment (tcp_init_transfer).
    let startsSlowly: Bool

    /// Nil if the connect does not succeed by the deadline. The acceptor answers each SYN, and also repeats its answer
    /// by a timer of its own.
    init?(at start: Int64, until deadline: Int64, syns: Retransmission, over path: LossyConnection.Path) {
        var nextSyn = start
        var synCount = 0
        var firstArrival: Int64?
        var nextAnswer = Int64.max
        while min(nextSyn, nextAnswer) <= deadline {
            let time = min(nextSyn, nextAnswer)
            var answers = time == nextAnswer
            if time == nextSyn {
                if path(.opener, false, time) { answers = true }
                synCount += 1
                nextSyn = syns.attempt(after: time + 1, since: start)
            }
            guard answers else { continue }
            let since = firstArrival ?? time
            firstArrival = since
            if path(.acceptor, false, time) {
                end = time
                apparentDelay = time - since
                startsSlowly = synCount > 2 && since > start
                return
            }
            nextAnswer = Retransmission.forConnects(linear: 0).attempt(after: time + 1, since: since)
        }
        return nil
    }
}
