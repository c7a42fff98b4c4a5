import Capacity
import Statistics
import SystemModel

/// Judges an option by the latency target, with as few simulated runs as that takes.
///
/// One run at the planned load decides a clear case. Otherwise the option gets the same search as in `--fail-on full`.
struct LatencyCheck {
    enum Verdict {
        /// The option, whose duration and margin now end where it misses the target.
        case met(SizeOption)
        /// The most requests per second at which a master meets it, if they were searched for.
        case missed(requests: Double?)
    }

    /// Nil without requests.
    let todaysLimit: LimitForecast?
    private let seed: UInt64
    private let runCount: Int
    private let shouldStop: () -> Bool

    /// A case is clear if one run with this much more load stays below this fraction of the targets.
    private static let clear = (load: 1.1, fraction: 0.7)
    /// A single run may be lucky, so only this fraction of its load counts as met.
    private static let trust = 0.95
    private static let bisections = 4

    init(_ plan: CapacityPlan, shouldStop: @escaping () -> Bool) {
        todaysLimit = plan.limits.first { $0.limit.name == LimitUse.latencyName }
        seed = plan.seed
        runCount = plan.runCount
        self.shouldStop = shouldStop
    }

    /// - Parameter findsBound: whether a miss should say which load would have passed.
    func judge(_ option: SizeOption, at amounts: Demand, findsBound: Bool) -> Verdict {
        let demand = option.model.demand
        guard let todaysLimit, demand.requests > 0, let setup = option.model.loadSetup(demand),
            let saturating = setup.saturatingFactor
        else { return .met(option) }
        // All loads are multiples of today's requests.
        let planned = amounts.requests / demand.requests
        let needed = planned * (1 + amounts.headroom)
        func study(runs: Int) -> LoadStudy {
            LoadStudy(setup, expectations: demand.expectations, seed: seed, runCount: runs, shouldStop: shouldStop)
        }
        // The larger of the latency and the failures, as a fraction of what is allowed.
        func use(at load: Double) -> Double {
            guard load < saturating, let answers = study(runs: 1).answers(factor: load) else { return .infinity }
            let target = demand.expectations
            let failures = answers.failed.value > 0 ? answers.failed.value / (1 - target.availability) : 0
            return max(answers.expected.value / 1e9 / target.latency, failures)
        }
        var passing = max(needed, planned * Self.clear.load)
        let first = use(at: passing)
        if first > 1, !findsBound { return .missed(requests: nil) }
        guard first <= Self.clear.fraction, todaysLimit.factor > 0 else {
            let largest = study(runs: runCount).largestFactor()?.value ?? 0
            guard largest <= needed else { return .met(option.ending(at: largest, planned: planned)) }
            return .missed(requests: findsBound ? 0.98 * largest * option.model.busiestRequests(demand) : nil)
        }
        // Beyond this load, another limit is reached anyway.
        let atEnd = option.months.map { demand.largest(within: $0).requests / demand.requests }
        let otherLimit = max(planned * option.factor, atEnd ?? (demand.grows ? .infinity : 0))
        var failing = min(saturating, otherLimit / Self.trust)
        if failing <= passing || use(at: failing) <= 1 { return .met(option) }
        for _ in 0..<Self.bisections {
            let middle = (passing + failing) / 2
            if use(at: middle) <= 1 { passing = middle } else { failing = middle }
        }
        return .met(option.ending(at: max(needed, Self.trust * passing), planned: planned))
    }
}

extension Demand {
    var requests: Double { reads.value + writes.value }
}

extension SizeOption {
    /// - Parameters:
    ///   - load: the multiple of today's requests up to which the option meets the latency target.
    ///   - planned: the multiple that it is sized for.
    fileprivate func ending(at load: Double, planned: Double) -> SizeOption {
        let demand = model.demand
        let end = LimitForecast.firstMonth { demand.after(months: $0).requests > load * demand.requests }
        return SizeOption(
            change: change, model: model, isReadBack: isReadBack, months: [months, end].compactMap(\.self).min(),
            factor: min(factor, load / planned))
    }
}
