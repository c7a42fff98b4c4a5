import Clients
import Statistics
package import SystemModel

/// The forecast of the requests at the busiest master. It is the only source of the latency limit.
package struct RequestForecast: Sendable {
    package enum Effort: Sendable {
        /// One short run for each load but today's. If that is too coarse to decide, the usual runs follow.
        case quick
        /// This many long runs, or fewer if the limit is far beyond the workload of the next `months`.
        case runs(Int, months: Double)
    }

    /// The default of `capacity --runs`.
    package static let usualRuns: Int = 8

    /// The busiest thread's load as a fraction of the load that saturates it.
    package let threadLoad: Double
    /// The quantile of the latency target, in seconds at the server's socket; infinite if the thread is overloaded.
    package let latency: Double
    /// The reads and writes per second of the whole cluster up to which the target is met with today's data.
    package let highestTraffic: Double
    /// The latency target as one of the cluster's limits.
    package let limit: LimitForecast
    /// Growing data or connections make the cluster miss the target before it has `highestTraffic`.
    package let isReachedEarly: Bool
    /// The latency at the target's quantile for the multiples of today's requests that were simulated, lowest first.
    package let latencyByLoad: [(factor: Double, nanoseconds: Double)]
    /// The results under today's load.
    let answers: LoadStudy.Answers
    /// `highestTraffic` as a fraction of the traffic that saturates the thread.
    private let utilization: Double

    package var meetsTarget: Bool { !limit.isExceeded }
    /// If so, something other than the thread causes the latency.
    var missesTargetBelowHalfLoad: Bool { utilization < 0.5 }

    static let roundTripsOfShortRun: Double = 150_000
    /// The factor by which a short run may misjudge the highest traffic.
    static let errorOfShortRun: Double = 1.3
    /// The effect of growing data on the latency is followed for this long.
    private static let maxMonths: Double = 120

    /// Nil without requests, or if it is stopped.
    ///
    /// - Parameters:
    ///   - rival: the multiple of today's requests at which the first other limit is reached.
    ///   - similar: the forecast of a similar cluster, from whose result the search for the highest traffic begins.
    ///     That takes two loads in place of nine if the change does not affect the requests.
    package init?(
        _ model: CapacityModel, seed: UInt64, effort: Effort = .quick, rival: Double = 1,
        near similar: RequestForecast? = nil, shouldStop: @escaping () -> Bool = { false }
    ) {
        let demand: Demand = model.demand
        var runs: Int?
        var distant: Double = .infinity
        if case .runs(let count, let months) = effort {
            runs = count
            distant = max(rival, 4 * demand.largest(within: max(12, months)).requests / demand.requests)
        }
        func study(at amounts: Demand, isShort: Bool = false) -> LoadStudy? {
            var study = LoadStudy(model, at: amounts, seed: seed, runCount: runs ?? 1, shouldStop: shouldStop)
            if runs == nil || isShort { study?.maxRoundTrips = Self.roundTripsOfShortRun }
            study?.expectedUtilization = similar?.utilization
            return study
        }
        guard let today = study(at: demand), let saturatingFactor = today.setup.saturatingFactor,
            let thread = model.limits(demand, .server).first(where: { $0.name == .thread }),
            // This latency is shown, so its runs are never the short ones.
            let answers = LoadStudy(model, at: demand, seed: seed, runCount: runs ?? 1, shouldStop: shouldStop)?
                .answers(),
            let found = today.largestLoad(distant: distant)
        else { return nil }
        let factor: Double = today.reconciling(found.factor.value, with: answers)
        let isClose: Bool = [1, rival].contains { max($0, factor) < Self.errorOfShortRun * min($0, factor) }
        if runs == nil, isClose,
            let exact = Self(
                model, seed: seed, effort: .runs(Self.usualRuns, months: 0), rival: rival, shouldStop: shouldStop)
        {
            self = exact
            return
        }
        let highest: Double = factor * demand.requests
        let byTraffic: Double? = LimitForecast.firstMonth { demand.after(months: $0).requests > highest }
        // The first run repeats below, so its own deviation from the mean must not count as an effect of the data.
        let met: Double = found.factorOfFirstRun
        let isDistant: Bool = factor > Self.errorOfShortRun * distant
        let early: Double? = Self.lastMonth(of: demand, in: 0...(byTraffic ?? .infinity)) {
            study(at: $0, isShort: isDistant)?.use(at: 0.95 * min(1, met / factor)) ?? 0 <= 1
        }
        let range: Interval =
            runs == nil && factor > CapacityModel.mostUncertainty
            ? model.range(around: factor)
            : model.latencyRange(around: factor, seed: seed, shouldStop: shouldStop)
        limit = LimitForecast(
            limit: LimitUse(latency: answers, of: demand), factor: factor,
            factorInterval: range,
            months: early ?? byTraffic)
        isReachedEarly = early != nil
        threadLoad = thread.ratio
        latency = thread.ratio < 1 ? answers.expected.value / 1e9 : .infinity
        highestTraffic = highest
        utilization = factor / saturatingFactor
        latencyByLoad = found.latencies.merging([1: answers.expected.value]) { $1 }.sorted { $0.key < $1.key }.map {
            ($0.key, $0.value)
        }
        self.answers = runs == nil ? answers : today.widening(answers, forThroughputWithin: model.uncertainty(at: 1))
    }

    /// The months for which a growing workload passes a test, to within 5 %; nil if it still does at the range's end.
    package static func lastMonth(of demand: Demand, in range: ClosedRange<Double>, passes: (Demand) -> Bool) -> Double?
    {
        var (low, high): (Double, Double) = (range.lowerBound, min(range.upperBound, maxMonths))
        guard demand.grows, high > low, !passes(demand.after(months: high)) else { return nil }
        while high - low > max(0.2, 0.05 * low) {
            let middle: Double = (low + high) / 2
            if passes(demand.after(months: middle)) { low = middle } else { high = middle }
        }
        return low > 0 ? low : high / 2
    }
}

extension Demand {
    /// The reads and writes per second.
    package var requests: Double { reads.value + writes.value }
}
