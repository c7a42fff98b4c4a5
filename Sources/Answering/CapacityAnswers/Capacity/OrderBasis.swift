import Capacity
import ClusterAnswers
import Indirection
import Sizing
import SystemModel

/// The cluster as an order sees it: with its undecided limits at their favourable end, so that only the known ones
/// call for a purchase.
struct OrderBasis {
    @Indirect private(set) var plan: CapacityPlan
    /// The limits that are left out; nil if none that would get an order is undecided.
    @Indirect private(set) var doubts: DoubtText?
    private let outlook: Double

    init(_ estimated: CapacityPlan, months: Double, shouldStop: @escaping () -> Bool) {
        outlook = max(months, Purchase.outlook)
        // If nothing is reached in the planning period, an order looks further ahead.
        let period: Double = estimated.limits.contains { $0.isReached(within: months) } ? months : outlook
        let text = DoubtText(estimated, months: period)
        let undecided: UndecidedLimits = text.undecided
        guard
            undecided.dropsStrayCalls
                || estimated.limits.contains(where: {
                    undecided.names.contains($0.limit.name) && $0.isReached(within: period)
                }
                )
        else {
            plan = estimated
            doubts = nil
            return
        }
        doubts = text
        plan = CapacityPlan(
            estimated.model.replacingDemand(by: undecided.favourable(estimated.model.demand)), seed: estimated.seed,
            runCount: estimated.runCount, months: months, isBrief: true, shouldStop: shouldStop)
    }

    /// A changed cluster on the same basis.
    func applied(to model: SystemModel) -> SystemModel {
        guard let doubts, let demand = model.workload?.demand else { return model }
        var changed: SystemModel = model
        changed.workload?.demand = doubts.undecided.favourable(demand)
        return changed
    }

    /// Drops advice that holds at only one end: a later order for an undecided limit, or too small a cluster.
    func confirmed(_ purchase: Purchase) -> Purchase {
        switch purchase {
        case .later:
            guard let first = plan.limits.mostUrgent, doubts?.undecided.names.contains(first.limit.name) == true
            else { return purchase }
        case .nothingNeeded(let smaller?):
            if smaller.model.holdsAtPessimisticEnd(smaller.model.demand.largest(within: outlook)) { return purchase }
        default: return purchase
        }
        return .nothingNeeded(smaller: nil)
    }
}
