import Capacity
import Documents
import Indirection
import Sizing
import Statistics
import SystemModel

/// Sizes the cluster again for slower and for faster growth. Those orders are for a budget, so unlike the recommended
/// one they are not checked against the events.
struct GrowthCases {
    @Indirect private(set) var basis: OrderBasis
    /// The planning period.
    let months: Double
    let start: CivilDate?

    let shouldStop: @Sendable () -> Bool
    /// Reads the cluster with further words for `--set`.
    let read: ([String]) throws -> SystemModel

    private var demand: Demand { basis.plan.model.demand }

    /// Empty without a planning period, or if nothing grows.
    func all(besides expected: Purchase) -> [GrowthCase] {
        guard months > 0, demand.grows else { return [] }
        return [sized(.low, at: .low), result(.expected, of: expected, basis.plan), sized(.high, at: .high)].compactMap(
            \.self)
    }

    private func sized(_ name: GrowthCase.Name, at end: HistoryOutlook.End) -> GrowthCase? {
        let pace: Double = end == .low ? UsageTrend.growthRange.lowerBound : UsageTrend.growthRange.upperBound
        let goal: Demand = basis.plan.history?.amounts(after: months, at: end) ?? demand.after(months: pace * months)
        let plan = CapacityPlan(
            basis.plan.model.replacingDemand(by: demand.growing(to: goal, in: months)), seed: basis.plan.seed,
            runCount: basis.plan.runCount, months: months, isBrief: true, shouldStop: shouldStop)
        let purchase: Purchase? = Purchase.decide(
            plan, months: months, isDecided: false, events: nil, shouldStop: shouldStop
        ) {
            [basis, read, months] words in
            var model: SystemModel = basis.applied(to: try read(words))
            if let own = model.workload?.demand { model.workload?.demand = own.growing(to: goal, in: months) }
            return model
        }
        return purchase.map { result(name, of: $0, plan) }
    }

    private func result(_ name: GrowthCase.Name, of purchase: Purchase, _ plan: CapacityPlan) -> GrowthCase {
        let text = OrderText(
            purchase: purchase, plan: plan, months: months, isDecided: true, omitsLimits: basis.doubts != nil,
            start: start,
            failingEvents: [], breakingPoints: [])
        let first: LimitForecast? = plan.limits.byDate.first { $0.limit.kind != .eviction && $0.months != nil }
        let outcome: CapacityOrder.Outcome = text.order.outcome
        let shards: OrderPart? = purchase.order?.schedule.flatMap(\.parts).last { $0.kind == .shards }
        return GrowthCase(
            growth: name, limit: first?.limit.subject.text, months: first?.months?.rounded(decimals: 3),
            outcome: outcome,
            cure: outcome == .needed ? text.cures.first : nil,
            limitOfShards: outcome == .needed ? shards?.limits.first?.subject.text : nil)
    }
}

extension Demand {
    /// The same amounts today, which grow in the same way as before, but so that they reach those of `goal`.
    fileprivate func growing(to goal: Demand, in months: Double) -> Demand {
        var changed: Demand = self
        for path in [\Demand.keys, \.newKeys, \.reads, \.writes, \.connections] {
            changed[keyPath: path].aim(at: goal[keyPath: path].value, in: months)
        }
        return changed
    }
}
