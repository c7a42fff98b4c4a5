package import Capacity
import Clients
import Statistics
import SystemModel

/// Judges a changed or a new cluster by the latency target, with as few simulated runs as that takes.
///
/// One run with the planned workload decides a clear case. Any other gets the same forecast as in `--fail-on full`.
package struct LatencyCheck {
    /// How far a cluster meets the target.
    struct Reach {
        /// The multiple of the planned requests.
        var factor: Double
        /// Nil if growth does not end it.
        var months: Double?
    }

    private let seed: UInt64
    private let runCount: Int
    private let shouldStop: () -> Bool

    /// The fraction by which the highest traffic may differ between two seeds.
    static let noise: Double = 0.1
    /// A case is clear if one run with more than the margin stays below this fraction of the targets.
    private static let clearUse: Double = 0.7
    /// A single run may be lucky, so only this fraction of its load counts as met.
    private static let trust: Double = 0.95
    private static let bisections: Int = 4
    /// The length of the runs that only measure the distance to the target, once it is clearly met or missed.
    private static let coarseRoundTrips: Double = 250_000

    package init(seed: UInt64, runCount: Int = RequestForecast.usualRuns, shouldStop: @escaping () -> Bool = { false })
    {
        self.seed = seed
        self.runCount = runCount
        self.shouldStop = shouldStop
    }

    /// The most requests per second for a master, if the cluster misses the target with its workload and the margin.
    package func exceededBound(of model: CapacityModel) -> Double? {
        let needed: Double = 1 + model.demand.headroom
        let factor: Double = reach(of: model, at: model.demand, in: 0, upTo: Reach(factor: needed, months: 0)).factor
        return factor < needed ? factor * model.busiestRequests(model.demand) : nil
    }

    /// - Parameters:
    ///   - amounts: the planned workload, which is that of the next `months`.
    ///   - other: the reach of the other limits. Beyond it, the factor may be given as infinite.
    func reach(of model: CapacityModel, at amounts: Demand, in months: Double, upTo other: Reach) -> Reach {
        guard var planned = study(of: model, at: amounts), let saturating = planned.setup.saturatingFactor else {
            return Reach(factor: .infinity)
        }
        var passing: Double = (1 + max(amounts.headroom, Self.noise)) / Self.trust
        guard planned.use(at: passing) <= Self.clearUse else {
            // A clear miss is not worth more runs.
            let lower: Double = (1 + amounts.headroom) * (1 - 2 * Self.noise)
            guard planned.use(at: lower) > 1 else { return forecast(of: model, at: amounts, in: months) }
            return Reach(factor: min(lower, coarseStudy(of: model, at: amounts)?.largestLoad()?.factor.value ?? 0))
        }
        planned.maxRoundTrips = Self.coarseRoundTrips
        let end: Double? = RequestForecast.lastMonth(
            of: model.demand, in: months...max(months, other.months ?? .infinity)
        ) {
            coarseStudy(of: model, at: $0)?.use(at: 1 / Self.trust) ?? 0 <= 1
        }
        var failing: Double = min(saturating, other.factor / Self.trust)
        if failing <= passing || planned.use(at: failing) <= 1 { return Reach(factor: .infinity, months: end) }
        for _ in 0..<Self.bisections {
            let middle: Double = (passing + failing) / 2
            if planned.use(at: middle) <= 1 { passing = middle } else { failing = middle }
        }
        return Reach(factor: max(1 + amounts.headroom, Self.trust * passing), months: end)
    }

    /// Whether a short run misses the target by far.
    func clearlyMisses(_ model: CapacityModel, at amounts: Demand) -> Bool {
        coarseStudy(of: model, at: amounts)?.use(at: 1) ?? 0 > 2
    }

    /// Whether a short run meets the target with the margin.
    func roughlyMeets(_ model: CapacityModel, at amounts: Demand) -> Bool {
        coarseStudy(of: model, at: amounts)?.use(at: 1 + amounts.headroom) ?? 0 <= 1
    }

    /// The latency target as a limit of a cluster; nil if one run meets it clearly for these months, with the margin.
    func limit(of model: CapacityModel, within months: Double) -> LimitForecast? {
        let amounts: Demand = model.demand.largest(within: months)
        let passing: Double = (1 + max(amounts.headroom, Self.noise)) / Self.trust
        guard study(of: model, at: amounts)?.use(at: passing) ?? 0 > Self.clearUse else { return nil }
        return RequestForecast(model, seed: seed, effort: .runs(runCount, months: months), shouldStop: shouldStop)?
            .limit
    }

    private func study(of model: CapacityModel, at amounts: Demand) -> LoadStudy? {
        LoadStudy(model, at: amounts, seed: seed, runCount: 1, shouldStop: shouldStop)
    }

    private func coarseStudy(of model: CapacityModel, at amounts: Demand) -> LoadStudy? {
        var study: LoadStudy? = study(of: model, at: amounts)
        study?.maxRoundTrips = Self.coarseRoundTrips
        return study
    }

    private func forecast(of model: CapacityModel, at amounts: Demand, in months: Double) -> Reach {
        func factorOfOneRun() -> Double { study(of: model, at: amounts)?.largestLoad()?.factor.value ?? 0 }
        guard
            let forecast = RequestForecast(
                model, seed: seed, effort: .runs(runCount, months: months), shouldStop: shouldStop)
        else { return Reach(factor: factorOfOneRun()) }
        var factor: Double = forecast.highestTraffic / amounts.requests
        if forecast.isReachedEarly, months > 0 { factor = min(factor, factorOfOneRun()) }
        if forecast.limit.isReached(within: months) { factor = min(factor, 0.99) }
        return Reach(factor: factor, months: forecast.limit.months)
    }
}
