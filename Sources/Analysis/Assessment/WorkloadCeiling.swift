package import Capacity
import Parallelism

/// The first hard limit that a growing workload reaches. No breaking point lies beyond it.
struct WorkloadCeiling: Sendable {
    let limit: LimitUse
    /// The multiple of today's workload.
    let factor: Double
    /// The time until the stated growth reaches any hard limit.
    let months: Double?

    /// Nil if no hard limit is ever reached.
    init?(_ limits: [LimitForecast]) {
        let hard = limits.filter { $0.limit.kind == .hard }
        guard let first = hard.min(by: { $0.factor < $1.factor }), first.factor.isFinite else { return nil }
        limit = first.limit
        factor = first.factor
        months = hard.compactMap(\.months).min()
    }
}

extension Assessment {
    var ceiling: WorkloadCeiling? {
        knownCeiling.value { CapacityModel(model).flatMap { WorkloadCeiling(LimitForecast.all(of: $0)) } }
    }

    /// Takes the limits from a caller that has computed them already, or knows more of them.
    package func using(_ limits: [LimitForecast]) -> Assessment {
        _ = knownCeiling.value { WorkloadCeiling(limits) }
        return self
    }
}
