import Glibc
package import SystemModel

/// The hit rate of a cache with some amount of memory, under the measured traffic.
package struct HitRateForecast: Sendable, Equatable {
    /// Nil if only the range is known.
    package let hitRate: Double?
    package let range: ClosedRange<Double>
    /// Nil if `hitRate` is.
    package let missesPerSecond: Double?

    /// Amounts of memory that differ by less than this fraction count as the same.
    private static let tolerance: Double = 0.001

    /// - Parameter memory: the sum of the masters' `maxmemory`.
    package init(_ curve: HitRateCurve, memory: Double) {
        let today = HitRateCurve.Point(
            memory: curve.memory, hitRate: curve.measured, low: curve.measured, high: curve.measured)
        let points =
            curve.points.filter { $0.memory < today.memory } + [today]
            + curve.points.filter { $0.memory > today.memory }
        let smaller = points.last { $0.memory <= memory * (1 + Self.tolerance) }
        let larger = points.first { $0.memory >= memory * (1 - Self.tolerance) }
        let low: Double
        let high: Double
        if let smaller, let larger {
            let span = log(larger.memory / smaller.memory)
            let weight = span > 0 ? log(memory / smaller.memory) / span : 0
            hitRate = smaller.hitRate + weight * (larger.hitRate - smaller.hitRate)
            low = smaller.low + weight * (larger.low - smaller.low)
            high = smaller.high + weight * (larger.high - smaller.high)
        } else {
            low = smaller?.low ?? 0
            high = larger?.high ?? curve.ceiling
            // A cache that evicts nothing gains nothing from more memory, whatever its policy.
            hitRate = high - low < Self.tolerance ? low : nil
        }
        range = min(low, high)...max(low, high)
        missesPerSecond = hitRate.map { (1 - $0) * curve.lookups }
    }
}

extension CapacityModel {
    /// Nil without a measurement of these servers' eviction policy.
    ///
    /// - Parameter factor: the multiple of their `maxmemory`.
    package func hitRate(atMemory factor: Double = 1) -> HitRateForecast? {
        guard let curve = demand.hitRate, curve.policy == directives.maxMemoryPolicy else { return nil }
        let memory = directives.maxMemory > 0 ? factor * directives.maxMemory * Double(shardShares.count) : .infinity
        return HitRateForecast(curve, memory: memory)
    }
}
