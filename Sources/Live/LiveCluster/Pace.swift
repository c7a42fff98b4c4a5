import RedisClient

/// The polling rate: optionally slow while the cluster is quiet, and fast as soon as something happens.
struct Pace {
    let brisk: Duration
    /// The interval at rest; nil always polls at the fast rate.
    let rest: Duration?
    /// How long the cluster must be quiet before polling slows down.
    let calm: Duration
    private(set) var isAtRest = false
    private var stirred: Instant

    init(_ options: RecordingOptions, at now: Instant) {
        brisk = options.interval
        rest = options.restInterval.map { max($0, options.interval) }
        calm = options.calmAfter
        stirred = now
    }

    var interval: Duration { isAtRest ? rest ?? brisk : brisk }

    /// Notes activity. Returns whether the pace changed.
    mutating func stir(at now: Instant) -> Bool {
        stirred = now
        defer { isAtRest = false }
        return isAtRest
    }

    /// Checks the elapsed time. Returns whether the pace changed.
    mutating func look(at now: Instant) -> Bool {
        guard rest != nil, !isAtRest, now - stirred >= calm else { return false }
        isAtRest = true
        return true
    }
}
