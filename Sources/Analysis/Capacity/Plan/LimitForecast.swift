package import Statistics
import SystemModel

/// A limit, and how far away it is.
package struct LimitForecast: Sendable {
    package let limit: LimitUse
    /// The multiple of today's keys, reads and writes that reaches it; infinite beyond a million.
    package let factor: Double
    /// The range in which the factor may lie, for the limits of throughput and latency.
    package let factorInterval: Interval?
    /// Months at the stated growth; 0 if it is reached already, nil if it is not within 50 years.
    package let months: Double?

    /// The remaining capacity as a fraction of today's workload: 0.5 allows 50 % more. It is negative if the limit is
    /// exceeded.
    package var headroom: Double { factor - 1 }
    package var isExceeded: Bool { factor < 1 }

    private static let maxMonths = 600.0
    private static let largestFactor = 1e6
    private static let precision = 1 + 1e-9

    /// Every limit that formulas can compute.
    package static func all(
        of model: CapacityModel, in groups: [CapacityModel.LimitGroup] = CapacityModel.LimitGroup.allCases
    ) -> [LimitForecast] {
        groups.flatMap { group in
            model.limits(model.demand, group).map { LimitForecast($0, of: model, in: group) }
        }
    }

    /// A limit computed by a formula.
    private init(_ limit: LimitUse, of model: CapacityModel, in group: CapacityModel.LimitGroup) {
        self.limit = limit
        func exceeds(_ amounts: Demand) -> Bool {
            model.limits(amounts, group).first { $0.name == limit.name }.map { $0.ratio > 1 } ?? false
        }
        factor =
            Bisection.first(in: 1e-6...Self.largestFactor, within: Self.precision) {
                exceeds(model.demand.scaled(by: $0))
            } ?? .infinity
        let uncertainty = model.throughputUncertainty
        let hasRange = limit.name == LimitUse.threadName && factor.isFinite
        factorInterval = hasRange ? Interval(low: factor / uncertainty, high: factor * uncertainty) : nil
        months = Self.firstMonth { exceeds(model.demand.after(months: $0)) }
    }

    /// A limit found by a simulation that scaled reads and writes.
    init(_ limit: LimitUse, factor: Estimate, of demand: Demand) {
        self.limit = limit
        self.factor = factor.value
        factorInterval = factor.interval
        let today = demand.reads.value + demand.writes.value
        months = Self.firstMonth { months in
            let later = demand.after(months: months)
            return later.reads.value + later.writes.value > today * factor.value
        }
    }

    /// The first month in which a condition holds; 0 if it does today, even if a shrinking workload ends it later.
    package static func firstMonth(where holds: (Double) -> Bool) -> Double? {
        // The bisection is geometric and can't start at 0, so the months are shifted by one.
        Bisection.first(in: 1...(maxMonths + 1), within: precision) { holds($0 - 1) }.map { $0 - 1 }
    }
}
