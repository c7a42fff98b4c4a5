import Assessment
import Capacity
import ClusterModel
import Statistics
package import Survival
import SystemModel

/// An event that is worse after an order, with today's workload.
package struct EventRegression {
    package enum Effect: Equatable {
        case stopsRecovering
        /// The number of workers with which it would not; nil if none was found.
        case leavesPodPending(unlessWorkers: Int?)
        /// The median downtimes, ns.
        case slower(before: Double, after: Double)
    }

    package let kind: FaultKind
    package let effect: Effect

    /// Simulates an option with other shards or workers. Larger pods in the same places behave like today's, except in
    /// a drain that finds no room for them.
    ///
    /// - Parameter strandsPods: a drain leaves a pod Pending, although it does not today.
    static func all(of option: SizeOption, comparedWith today: Assessment, strandsPods: Bool) throws(Interrupted)
        -> [EventRegression]
    {
        let size = SampleSize(option.model.model)
        let movesPods: Bool = option.change.sizes[.shards] != nil || option.change.sizes[.workers] != nil
        guard option.isReadBack, !size.isHuge, movesPods || strandsPods else { return [] }
        let changed: Assessment = today.assessing(option.model.model)
        var regressions: [EventRegression] = []
        var kinds: [FaultKind] = size.isLarge ? [.loseWorker, .drain] : FaultKind.allCases
        if !movesPods { kinds = kinds.filter { $0 == .drain || $0 == .upgradeWorkers } }
        // Servers that can't load their data are no baseline for a restart.
        if let model = CapacityModel(today.model), LimitForecast.all(of: model).lacksMostMemory {
            kinds = strandsPods ? [.loseWorker, .drain] : [.loseWorker]
        }
        for kind in kinds where kind.isExpected(in: today.model) {
            // Each run of such an event has a failover of every shard.
            let runs: Int = kind.visitsEveryPod ? size.pilotRuns : size.comparisons
            // A Pending pod that blocks a drain is a new harm, whatever else goes wrong in today's.
            if strandsPods, kind == .drain,
                try changed.results(of: kind, runs: runs, coversClasses: false).flatMap(\.runs).contains(where: {
                    $0.hangs && $0.outcome.missing.contains(.pod)
                })
            {
                regressions.append(EventRegression(kind: kind, effect: .stopsRecovering))
                continue
            }
            _ = try today.results(of: kind, runs: runs, coversClasses: false)
            let before: [FaultResult] = today.knownResults(of: kind)
            guard let old = before.map(\.downtime.p50.value).max(), old.isFinite else { continue }
            let after: [FaultResult] = try changed.results(of: kind, runs: runs, coversClasses: false)
            let new: Double = after.map(\.downtime.p50.value).max() ?? 0
            if before.allSatisfy({ $0.runs.harm == nil }), after.contains(where: { $0.runs.harm != nil }) {
                regressions.append(EventRegression(kind: kind, effect: .stopsRecovering))
            } else if new.isFinite, new > max(1.25 * old, old + 1e9) {
                regressions.append(EventRegression(kind: kind, effect: .slower(before: old, after: new)))
            }
        }
        return regressions
    }
}

extension SizeOption {
    package var isHarmful: Bool { regressions.contains { $0.effect == .stopsRecovering } }
}

extension OptionCheck {
    func regressions(of option: SizeOption, comparedWith events: Assessment) throws(Interrupted) -> [EventRegression] {
        try EventRegression.all(
            of: option, comparedWith: events, strandsPods: option.isReadBack && strandsPods(option.model))
    }

    /// The fewest workers with which a drain leaves no pod of an option Pending; nil if none are found.
    mutating func workersForDrains(of option: SizeOption) -> Int? {
        let most: Int = mostWorkers(for: option.model)
        var count = Int(option.model.sizes[.workers] ?? 1)
        while count < most {
            count = min(most, count + max(1, count / 12))
            var change: SizeChange = option.change
            change.sizes[.workers] = Double(count)
            if let roomier = passing(change), !strandsPods(roomier.model) { return count }
        }
        return nil
    }

    /// The option on the fewest workers with which every event recovers; nil if one for each server is not enough.
    mutating func spreading(_ option: SizeOption, comparedWith events: Assessment) throws(Interrupted) -> SizeOption? {
        var harmful = Int(option.model.sizes[.workers] ?? 1)
        // A pod that stays Pending can block a drain, so room for it is tried first.
        let roomy: Int? = strandsPods(option.model) ? workersForDrains(of: option) : nil
        let most: Int = max(option.model.site.servers.count, roomy ?? 0)
        var count: Int = roomy ?? most
        var best: SizeOption?
        while count > harmful {
            var change: SizeChange = option.change
            change.sizes[.workers] = Double(count)
            var spread: SizeOption? = passing(change).map {
                SizeOption(
                    change: change, model: $0.model, isReadBack: $0.isReadBack, months: option.months,
                    factor: option.factor)
            }
            if let candidate = spread {
                spread?.regressions = try regressions(of: candidate, comparedWith: events)
            }
            if spread?.isHarmful == false { best = spread } else { harmful = count }
            count = best?.change.sizes[.workers].map { (harmful + Int($0)) / 2 } ?? most
        }
        best?.protectedEvents = option.regressions.filter { $0.effect == .stopsRecovering }.map(\.kind)
        return best
    }
}
