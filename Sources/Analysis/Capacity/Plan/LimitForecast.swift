package import Statistics
import SystemModel

/// A limit, and how far away it is.
package struct LimitForecast: Sendable {
    package let limit: LimitUse
    /// The multiple of today's keys, reads and writes that reaches it; infinite beyond a million.
    package let factor: Double
    /// The confidence interval of the factor, for limits found by simulation.
    package let factorInterval: Interval?
    /// Months at the stated growth; 0 if it is reached already, nil if it is not within 50 years.
    package let months: Double?

    /// The remaining capacity as a fraction of today's workload: 0.5 allows 50 % more. It is negative if the limit is
    /// exceeded.
    package var headroom: Double { factor - 1 }
    package var isExceeded: Bool { factor < 1 }

    private static let longest = 600.0
    private static let largestFactor = 1e6

    /// Every limit that formulas can compute.
    package static func all(of model: CapacityModel) -> [LimitForecast] {
        CapacityModel.LimitGroup.allCases.flatMap { group in
            model.limits(model.demand, group).map { LimitForecast($0, of: model, in: group) }
        }
    }

    /// The names of the limits that today's workload exceeds. This is far quicker than finding each limit's distance.
    package static func exceeded(in model: CapacityModel) -> [String] {
        CapacityModel.LimitGroup.allCases.flatMap { model.limits(model.demand, $0) }.filter { $0.ratio > 1 }.map(\.name)
    }

    /// A limit computed by a formula.
    private init(_ limit: LimitUse, of model: CapacityModel, in group: CapacityModel.LimitGroup) {
        self.limit = limit
        factorInterval = nil
        func exceeds(_ amounts: Demand) -> Bool {
            model.limits(amounts, group).first { $0.name == limit.name }.map { $0.ratio > 1 } ?? false
        }
        factor =
            Self.crossing(from: 1e-6, to: Self.largestFactor, onScale: .logarithmic) {
                exceeds(model.demand.scaled(by: $0))
            } ?? .infinity
        months = Self.crossing(from: 0, to: Self.longest, onScale: .linear) { exceeds(model.demand.after(months: $0)) }
    }

    /// A limit found by a simulation that scaled reads and writes.
    init(_ limit: LimitUse, factor: Estimate, of demand: Demand) {
        self.limit = limit
        self.factor = factor.value
        factorInterval = factor.interval
        let today = demand.reads.value + demand.writes.value
        months = Self.crossing(from: 0, to: Self.longest, onScale: .linear) { months in
            let later = demand.after(months: months)
            return later.reads.value + later.writes.value > today * factor.value
        }
    }

    private enum Scale { case linear, logarithmic }

    /// The point at which a condition becomes true. Returns `low` if it already holds there, even if a shrinking
    /// workload ends it later, and nil if it does not hold at `high`.
    private static func crossing(
        from low: Double, to high: Double, onScale scale: Scale, _ holds: (Double) -> Bool
    ) -> Double? {
        guard !holds(low) else { return low }
        guard holds(high) else { return nil }
        var (low, high) = (low, high)
        for _ in 0..<50 {
            let middle = scale == .linear ? (low + high) / 2 : (low * high).squareRoot()
            if holds(middle) { high = middle } else { low = middle }
        }
        return high
    }
}
