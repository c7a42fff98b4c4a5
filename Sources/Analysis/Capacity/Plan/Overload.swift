package import SystemModel

/// A hard limit that a cluster's workload exceeds. With one, no event counts as survived.
package struct Overload: Sendable, Equatable {
    package let limit: LimitUse
    /// The size of the dataset is unknown, and the limit is exceeded with as much data as `maxmemory` allows.
    package let isAssumed: Bool
    /// Enough writes exceed the limit, however few keys there are.
    package let needsNoData: Bool

    /// The limit holds at the favourable end of the assumptions behind it.
    package let mayFit: Bool

    /// The cluster fails, and is not merely in doubt.
    package var isCertain: Bool { limit.isFatal && !isAssumed && !mayFit }

    /// Nil if the workload fits, or if the model has none.
    package init?(_ model: SystemModel) {
        guard let workload = model.workload else { return nil }
        let limits: [LimitUse]?
        var certain: [LimitUse]?
        var withoutData: LimitUse?
        if workload.isSizeKnown {
            let capacity: CapacityModel? = CapacityModel(model)
            limits = capacity?.limits(workload.demand)
            certain = capacity?.violatedAtBothEnds(limits ?? [])
        } else {
            guard let workloadModel = WorkloadModel(model) else { return nil }
            withoutData = workloadModel.volumeThatNoDataFits
            limits = withoutData.map { [$0] } ?? workloadModel.fullest.map(workloadModel.limitsOfAssumedDataset)
        }
        guard let worst = limits?.worstViolation else { return nil }
        limit = certain?.worstViolation ?? worst
        mayFit = certain?.isEmpty == true
        isAssumed = !workload.isSizeKnown
        needsNoData = withoutData != nil
    }
}

extension CapacityModel {
    fileprivate func violatedAtBothEnds(_ limits: [LimitUse]) -> [LimitUse] {
        let violated: [LimitUse] = limits.filter(\.isViolated)
        func isEstimated(_ limit: LimitUse) -> Bool {
            [.thread, .workerCPU].contains(limit.name) || assumedLink(behind: limit.name) != nil
                || (Self.limitsOfForks.contains(limit.name) && measuredSpread != nil)
        }
        guard violated.contains(where: isEstimated), mayHaveUndecidedLimits else { return violated }
        let best: CapacityModel = replacingDemand(by: favourableDemand)
        let remaining: [LimitUse] = best.limits(best.demand).filter(\.isViolated)
        return violated.compactMap { limit in
            guard isEstimated(limit) else { return limit }
            guard let atBest = remaining.first(where: { $0.name == limit.name }) else { return nil }
            return atBest.isFatal == limit.isFatal ? limit : atBest
        }
    }
}
