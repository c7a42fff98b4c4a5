/// A cache's measured hit rate, and its forecast for other amounts of memory under the same traffic.
///
/// Rates are fractions of the lookups, 0 ... 1. Memory is the sum of the masters' `maxmemory`, in bytes.
package struct HitRateCurve: Sendable, Equatable {
    package struct Point: Sendable, Equatable {
        package var memory: Double
        package var hitRate: Double
        /// The range that the measurement leaves open.
        package var low: Double
        package var high: Double

        package init(memory: Double, hitRate: Double, low: Double, high: Double) {
            self.memory = memory
            self.hitRate = hitRate
            self.low = low
            self.high = high
        }
    }

    /// The `maxmemory-policy` during the measurement.
    package var policy: String
    /// The memory during the measurement.
    package var memory: Double
    /// Hits and misses per second.
    package var lookups: Double
    package var measured: Double
    /// The hit rate that no amount of memory exceeds.
    package var ceiling: Double
    /// Ascending by memory. Empty if only the counters could be used, as with LFU.
    package var points: [Point] = []
    /// Sentences on the limits of this measurement.
    package var notes: [String] = []

    package init(policy: String, memory: Double, lookups: Double, measured: Double, ceiling: Double) {
        self.policy = policy
        self.memory = memory
        self.lookups = lookups
        self.measured = measured
        self.ceiling = ceiling
    }
}
