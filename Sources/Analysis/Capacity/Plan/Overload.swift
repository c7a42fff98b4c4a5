package import SystemModel

/// A hard limit that a cluster's workload exceeds. With one, no event counts as survived.
package struct Overload: Sendable, Equatable {
    package let limit: LimitUse
    /// The size of the dataset is unknown, and the limit is exceeded with as much data as `maxmemory` allows.
    package let isAssumed: Bool

    /// The cluster fails, and is not merely in doubt.
    package var isCertain: Bool { limit.isFatal && !isAssumed }

    /// Nil if the workload fits, or if the model has none.
    package init?(_ model: SystemModel) {
        guard let workload = model.workload else { return nil }
        let limits: [LimitUse]?
        if workload.isSizeKnown {
            limits = CapacityModel(model)?.limits(workload.demand)
        } else {
            guard let workloadModel = WorkloadModel(model), let fullest = workloadModel.fullest else { return nil }
            limits = workloadModel.limitsOfAssumedDataset(at: fullest)
        }
        guard let worst = limits?.worstViolation else { return nil }
        limit = worst
        isAssumed = !workload.isSizeKnown
    }
}
