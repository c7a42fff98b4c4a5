/// A random key's replies to OBJECT IDLETIME and PTTL.
package struct IdleKey: Sendable, Equatable {
    /// Whole seconds since the key was last read or written.
    var idle: Double
    /// Seconds until it expires; nil without a TTL.
    var secondsLeft: Double?

    package init(idle: Double, secondsLeft: Double?) {
        self.idle = idle
        self.secondsLeft = secondsLeft
    }
}

/// The distribution of the idle times of the keys that a server may evict.
struct IdleTimes {
    /// Ascending.
    private let seconds: [Double]
    /// The idle times of the tenth of the expiring keys that expire first.
    private let beforeExpiry: [Double]
    /// The mean time until a key expires; nil unless at least 90 % of the keys do.
    let meanSecondsLeft: Double?

    /// With fewer keys, the forecast would be mostly noise.
    static let fewestKeys: Int = 300

    init?(_ keys: [IdleKey]) {
        guard keys.count >= Self.fewestKeys else { return nil }
        seconds = keys.map(\.idle).sorted()
        let expiring = keys.compactMap { key in key.secondsLeft.map { (left: $0, idle: key.idle) } }
        beforeExpiry = expiring.sorted { $0 < $1 }.prefix((expiring.count + 9) / 10).map(\.idle)
        let totalSecondsLeft = expiring.reduce(0) { $0 + $1.left }
        meanSecondsLeft = expiring.count * 10 >= keys.count * 9 ? totalSecondsLeft / Double(expiring.count) : nil
    }

    var count: Double { Double(seconds.count) }

    /// Keys with the same whole number of seconds are spread evenly over that second.
    func quantile(_ fraction: Double) -> Double {
        let rank = fraction * count
        let value = seconds[min(Int(rank), seconds.count - 1)]
        let below = seconds.count { $0 < value }
        let equal = seconds.count { $0 == value }
        return value + (rank - Double(below)) / Double(equal)
    }

    /// The fraction of the expiring keys that have been idle for less than `limit` when they expire.
    func fractionExpiring(idleBelow limit: Double) -> Double {
        guard !beforeExpiry.isEmpty else { return 0 }
        return beforeExpiry.reduce(0) { $0 + min(1, max(0, limit - $1)) } / Double(beforeExpiry.count)
    }
}
