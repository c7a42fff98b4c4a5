/// Count, mean, variance and range of a stream of observations, by Welford's recurrence: one pass, no cancellation.
public struct Tally: Sendable, Equatable {
    public private(set) var count = 0
    /// 0 before the first observation.
    public private(set) var mean = 0.0
    /// Infinity before the first observation.
    public private(set) var minimum = Double.infinity
    /// Minus infinity before the first observation.
    public private(set) var maximum = -Double.infinity
    private var squares = 0.0

    public init() {}

    public mutating func add(_ value: Double) {
        count += 1
        let delta = value - mean
        mean += delta / Double(count)
        squares += delta * (value - mean)
        minimum = min(minimum, value)
        maximum = max(maximum, value)
    }

    /// The unbiased sample variance; 0 below two observations.
    public var variance: Double { count < 2 ? 0 : squares / Double(count - 1) }

    public var standardDeviation: Double { variance.squareRoot() }
}
