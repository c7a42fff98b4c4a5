import RedisClient

/// The polling rate: optionally slow while the cluster is quiet, and fast as soon as something happens.
struct PollingRate {
    private let options: RecordingOptions
    private let start: Instant
    private var fastInterval: Duration
    /// The cluster is quiet, so it is polled at the slow rate.
    private(set) var isAtRest = false
    private var fastUntil: Instant
    private var lastLateAnswer: Instant?

    /// How long polling stays fast after a late answer, and after the first answers, in which everything is new.
    private static let shortBurst = Duration.seconds(3)

    /// On a busy machine some answer is always late, so late answers speed polling up at most this often.
    private static let lateAnswerPause = Duration.seconds(120)

    init(_ options: RecordingOptions, at now: Instant) {
        self.options = options
        start = now
        fastInterval = options.interval
        fastUntil = now + Self.shortBurst
    }

    var interval: Duration {
        guard isAtRest, let idleInterval = options.idleInterval else { return fastInterval }
        return max(idleInterval, fastInterval)
    }

    /// Notes activity. Returns whether the polling interval changed.
    ///
    /// - Parameter isCertain: false for a late answer, which may mean nothing.
    mutating func noteActivity(at now: Instant, isCertain: Bool = true) -> Bool {
        if !isCertain {
            if let lastLateAnswer, now - lastLateAnswer < Self.lateAnswerPause { return false }
            lastLateAnswer = now
        }
        let isBrief = !isCertain || now - start < Self.shortBurst
        fastUntil = max(fastUntil, now + (isBrief ? Self.shortBurst : options.quietAfter))
        let wasAtRest = isAtRest
        isAtRest = false
        return wasAtRest
    }

    /// Slows down if the fast period is over. Returns whether the polling interval changed.
    mutating func observe(at now: Instant) -> Bool {
        guard options.idleInterval != nil, !isAtRest, now >= fastUntil else { return false }
        isAtRest = true
        return true
    }

    /// Adapts the fast rate to the size of the cluster. Returns whether the polling interval changed.
    mutating func resize(servers: Int) -> Bool {
        let before = interval
        fastInterval = options.interval(forServers: servers)
        return interval != before
    }
}
