/// Linux's estimate of a connection's round-trip time, and the timeout that follows from it (tcp_rtt_estimator). Times
/// are ns.
///
/// An acknowledgement that arrives only with a retransmission looks like a long round trip. So under heavy loss the
/// timeout grows far beyond its minimum, even before it is doubled.
struct RoundTripEstimate {
    /// tcp_rto_min.
    static let minTimeout: Int64 = .milliseconds(200)

    private(set) var smoothed: Int64
    /// Four times the mean deviation (mdev).
    private var deviation: Int64
    /// Follows the deviation up at once, and down slowly (rttvar).
    private var margin: Int64

    init(first sample: Int64) {
        smoothed = sample
        deviation = 2 * sample
        margin = max(deviation, Self.minTimeout)
    }

    var timeout: Int64 { smoothed + margin }

    mutating func add(_ sample: Int64) {
        let error = sample - smoothed
        smoothed += error / 8
        let change = abs(error) - deviation / 4
        // A sample below the estimate hardly raises the deviation.
        deviation += error < 0 && change > 0 ? change / 8 : change
        let target = max(deviation, Self.minTimeout)
        margin = target > margin ? target : margin - (margin - target) / 4
    }
}
