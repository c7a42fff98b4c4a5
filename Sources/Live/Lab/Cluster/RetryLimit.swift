/// A limit for retrying. A deadline alone could expire after very few attempts when all threads are busy.
struct RetryLimit {
    private let end: ContinuousClock.Instant
    private var looks = 0

    init(_ time: Duration) { end = .now + time }

    /// Call after each failed attempt.
    mutating func isOver() -> Bool {
        looks += 1
        return looks >= 20 && ContinuousClock.now > end
    }
}
