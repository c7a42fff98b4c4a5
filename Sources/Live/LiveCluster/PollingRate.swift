import RedisClient

/// The polling rate: optionally slow while the cluster is quiet, and fast as soon as something happens.
struct PollingRate {
    private let options: RecordingOptions
    private let start: Instant
    private var fastInterval: Duration
    private(set) var isAtRest = false
    private var fastUntil: Instant
    private var lastLateAnswer: Instant?

    /// How long polling stays fast after a late answer, and after the first answers, in which everything is new.
    private static let brief = Duration.seconds(3)

    /// On a busy machine some answer is always late, so late answers speed polling up at most this often.
    private static let lateAnswerPause = Duration.seconds(120)

    init(_ options: RecordingOptions, at now: Instant) {
        self.options = options
        start = now
        fastInterval = options.interval
        fastUntil = now + Self.brief
    }

    var interval: Duration { isAtRest ? max(options.idleInterval ?? fastInterval, fastInterval) : fastInterval }

    /// Notes activity. Returns whether the pace changed.
    ///
    /// - Parameter isCertain: false for a late answer, which may mean nothing.
    mutating func noteActivity(at now: Instant, isCertain: Bool = true) -> Bool {
        if !isCertain {
            if let lastLateAnswer, now - lastLateAnswer < Self.lateAnswerPause { return false }
            lastLateAnswer = now
        }
        let isBrief = !isCertain || now - start < Self.brief
        fastUntil = max(fastUntil, now + (isBrief ? Self.brief : options.quietAfter))
        defer { isAtRest = false }
        return isAtRest
    }

    /// Checks the elapsed time. Returns whether the pace changed.
    mutating func observe(at now: Instant) -> Bool {
        guard options.idleInterval != nil, !isAtRest, now >= fastUntil else { return false }
        isAtRest = true
        return true
    }

    /// Adapts the fast rate to the size of the cluster. Returns whether the pace changed.
    mutating func resize(servers: Int) -> Bool {
        let before = interval
        fastInterval = options.interval(forServers: servers)
        return interval != before
    }
}
