/// A limit for retrying. A deadline alone could expire after very few attempts when all threads are busy.
struct RetryLimit {
    private let end: ContinuousClock.Instant
    private var attempts = 0
    private static let minimumAttempts = 20

    init(_ time: Duration) { end = .now + time }

    /// Call after each failed attempt.
    mutating func isOver() -> Bool {
        attempts += 1
        return attempts >= Self.minimumAttempts && ContinuousClock.now > end
    }
}
