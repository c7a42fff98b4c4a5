/// The growth that a measurement has seen.
extension Demand {
    private static let secondsPerMonth: Double = 30.436_875 * 86_400

    private var growthByAccumulation: Growth { .linear(perMonth: accumulatingKeys * Self.secondsPerMonth) }

    /// The keys grow as they did during a measurement, because the user has stated no growth.
    package var hasMeasuredGrowth: Bool { accumulatingKeys > 0 && keys.growth == growthByAccumulation }

    /// Sets the rate at which keys accumulate, and their growth unless that is stated.
    package mutating func accumulateKeys(at rate: Double) {
        if hasMeasuredGrowth { keys.growth = .none }
        accumulatingKeys = rate
        if rate > 0, keys.growth == .none { keys.growth = growthByAccumulation }
    }
}
