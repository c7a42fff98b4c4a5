package import Clients
import ClusterModel
import RedisCluster
package import Statistics
package import SystemModel

/// Runs `LoadSimulation` repeatedly, to estimate the client latency at the busiest master, and the largest load that
/// still meets the user's latency and availability targets (`expectations`).
package struct LoadStudy {
    package let setup: LoadSetup
    package let expectations: Demand.Expectations
    package let seed: UInt64
    /// Independent runs, at least 1.
    package let runCount: Int
    /// The most round trips in a run, which bounds its cost.
    package var maxRoundTrips = 1_000_000.0
    /// The fraction of the saturating load at which the search for the largest load begins; nil searches all loads.
    var expectedUtilization: Double?
    /// The snapshots and rewrites at a multiple of the load; nil keeps those of `setup`.
    private var children: ((Double) -> LoadSetup.Children?)?
    /// Checked before each run. A stopped study has no result.
    private let shouldStop: () -> Bool

    package init(
        _ setup: LoadSetup, expectations: Demand.Expectations, seed: UInt64, runCount: Int,
        shouldStop: @escaping () -> Bool = { false }
    ) {
        self.shouldStop = shouldStop
        self.setup = setup
        self.expectations = expectations
        self.seed = seed
        self.runCount = max(1, runCount)
    }

    /// The study of a cluster under a workload. Higher loads keep its data, but rewrite the AOF more often.
    package init?(
        _ model: CapacityModel, at amounts: Demand, seed: UInt64, runCount: Int,
        shouldStop: @escaping () -> Bool = { false }
    ) {
        guard let setup = model.loadSetup(amounts) else { return nil }
        self.init(setup, expectations: amounts.expectations, seed: seed, runCount: runCount, shouldStop: shouldStop)
        children = { factor in
            var busier: Demand = amounts
            busier.reads.value *= factor
            busier.writes.value *= factor
            return model.loadSetup(busier)?.children
        }
    }

    /// The latency or the failures of one run, whichever is the larger fraction of its target.
    package func use(at factor: Double) -> Double {
        guard let saturatingFactor = setup.saturatingFactor else { return 0 }
        guard factor < saturatingFactor else { return .infinity }
        return use(outcome(factor: factor, runNumber: 0))
    }

    private func use(_ outcome: LoadOutcome) -> Double {
        let failed: Double = failedShare(outcome)
        return max(
            outcome.latency.quantile(expectations.quantile) / 1e9 / expectations.latency,
            failed > 0 ? failed / (1 - expectations.availability) : 0)
    }

    /// Latencies and freezes at one load. Times are ns.
    package struct Answers: Sendable {
        package fileprivate(set) var quantiles: [(name: String, estimate: Estimate)]
        /// The latency at the quantile for which the user has set a target.
        package let expected: Estimate
        /// The fraction of requests that exceed the client timeout.
        package let failed: Estimate
        package let commitsPerSecond: Double
        package let storageBusy: Double
        package let longestFreeze: Double
        /// The number of simulated requests, or of groups if they are pipelined.
        package let requests: Int
        /// Simulated seconds of each run.
        package let seconds: Double
    }

    /// The usual runs of a search stop once its result is known within this fraction.
    private static let precision: Double = 0.03

    package static let quantiles: [(name: String, p: Double)] = [
        ("p50", 0.5), ("p90", 0.9), ("p99", 0.99), ("p999", 0.999),
    ]

    /// The results at `factor` times today's load; nil if the study is stopped or there are no requests.
    package func answers(factor: Double = 1) -> Answers? {
        guard let outcomes = resultsOfRuns({ outcome(of: setup, factor: factor, runNumber: $0) }) else { return nil }
        let requests = outcomes.reduce(0) { $0 + $1.requests }
        guard requests > 0, let failed = Summary(outcomes.map(failedShare)),
            let commits = Summary(outcomes.map(\.commitsPerSecond)), let busy = Summary(outcomes.map(\.storageBusy))
        else { return nil }
        func quantile(_ p: Double) -> Estimate? {
            Summary(outcomes.map { $0.latency.quantile(p) }).map { clampingInterval($0.meanEstimate(), 0, .infinity) }
        }
        var quantiles: [(name: String, estimate: Estimate)] = []
        for (name, p) in Self.quantiles {
            guard let estimate = quantile(p) else { return nil }
            quantiles.append((name, estimate))
        }
        guard let expected = quantile(expectations.quantile) else { return nil }
        return Answers(
            quantiles: quantiles, expected: expected, failed: clampingInterval(failed.meanEstimate(), 0, 1),
            commitsPerSecond: commits.mean,
            storageBusy: busy.mean, longestFreeze: Double(outcomes.map(\.longestFreeze).max() ?? 0), requests: requests,
            seconds: outcomes[0].seconds)
    }

    /// Above half of the saturation, a small error of the thread's speed is a large one of the latency. This extends
    /// each quantile's interval to its values for a thread that is `uncertainty` times as fast, and as slow.
    package func widening(_ central: Answers, forThroughputWithin uncertainty: Double) -> Answers {
        guard let saturatingFactor = setup.saturatingFactor, 2 * uncertainty > saturatingFactor else { return central }
        let faster = outcome(of: setup.withoutUnrelatedServers, factor: 1 / uncertainty, runNumber: 0).latency
        let slower = outcome(of: setup.withoutUnrelatedServers, factor: uncertainty, runNumber: 0).latency
        var widened = central
        widened.quantiles = zip(central.quantiles, Self.quantiles).map { quantile, level in
            let interval = Interval(
                low: min(quantile.estimate.interval.low, faster.quantile(level.p)),
                high: max(quantile.estimate.interval.high, slower.quantile(level.p)))
            return (quantile.name, Estimate(value: quantile.estimate.value, interval: interval))
        }
        return widened
    }

    /// The result of the search for the largest load. Loads are multiples of today's reads and writes.
    package struct LargestLoad {
        /// The mean of the runs, with Student's interval.
        package let factor: Estimate
        let factorOfFirstRun: Double
        /// The latency at the target's quantile for each load that the first run has tried, ns.
        let latencies: [Double: Double]
    }

    /// The largest load that meets the expectations. Each run searches over loads with common random numbers. Nil
    /// without load.
    ///
    /// - Parameter distant: a result that is clearly above this multiple gets fewer and shorter runs.
    package func largestLoad(distant: Double = .infinity) -> LargestLoad? {
        guard let saturatingFactor = setup.saturatingFactor else { return nil }
        var coarse: LoadStudy = self
        coarse.maxRoundTrips = RequestForecast.roundTripsOfShortRun
        let hasLongRuns: Bool = maxRoundTrips > coarse.maxRoundTrips
        if hasLongRuns, use(at: RequestForecast.errorOfShortRun * distant) <= 1 {
            return coarse.largestLoad(distant: distant)
        }
        let loads = LoadScale(highest: saturatingFactor, requests: setup.servers[0].reads + setup.servers[0].writes)
        var latencies: [Double: Double] = [:]
        func search(_ study: LoadStudy, runNumber: Int, near guess: Double?) -> Double {
            loads.limit(near: guess) { factor in
                let outcome: LoadOutcome = study.outcome(factor: factor, runNumber: runNumber)
                if runNumber == 0 { latencies[factor] = outcome.latency.quantile(expectations.quantile) }
                return use(outcome)
            }
        }
        // Only short runs search the whole scale. Each further search begins at the results before it.
        var guess: Double? = expectedUtilization.map { $0 * saturatingFactor }
        if guess == nil, hasLongRuns { guess = search(coarse, runNumber: 0, near: nil) }
        let shortLatencies: [Double: Double] = latencies
        latencies = [:]
        var factors: [Double] = []
        for runNumber in 0..<runCount {
            if shouldStop() { return nil }
            factors.append(search(self, runNumber: runNumber, near: guess))
            guess = Summary(factors)?.mean
            guard runNumber > 0, let mean = Summary(factors)?.meanEstimate() else { continue }
            let isPrecise: Bool = runNumber >= 2 && mean.interval.low > (1 - Self.precision) * mean.value
            if mean.interval.low > distant || isPrecise && runCount <= RequestForecast.usualRuns { break }
        }
        // A short run may miss the slow moments of a long one, so it only continues the curve at either end.
        let (lowest, slowest): (Double, Double) = (latencies.keys.min() ?? 0, latencies.values.max() ?? 0)
        latencies.merge(shortLatencies.filter { $0.key < lowest || $0.value > slowest }) { long, _ in long }
        return Summary(factors).map {
            LargestLoad(
                factor: clampingInterval($0.meanEstimate(), 0, .infinity), factorOfFirstRun: factors[0],
                latencies: latencies)
        }
    }

    /// The search and the runs at today's load have their own noise. Near the limit, those runs decide on which side
    /// of it today's load is, because theirs is the latency that is shown.
    func reconciling(_ largestFactor: Double, with today: Answers) -> Double {
        guard today.expected.value <= expectations.latency * 1e9 else { return min(largestFactor, 0.99) }
        let keepsUp: Bool = today.failed.value <= 1 - expectations.availability && setup.saturatingFactor ?? 0 > 1
        return keepsUp ? max(largestFactor, 1) : largestFactor
    }

    /// The result of each run; nil if the study is stopped.
    private func resultsOfRuns<Result>(_ run: (Int) -> Result) -> [Result]? {
        var results: [Result] = []
        for runNumber in 0..<runCount {
            if shouldStop() { return nil }
            results.append(run(runNumber))
        }
        return results
    }

    /// The fraction of requests that exceed the client timeout.
    private func failedShare(_ outcome: LoadOutcome) -> Double {
        outcome.latency.fraction(above: expectations.timeout * 1e9)
    }

    /// A run that tests a load against the targets. A short one would be too optimistic without the slowest moment.
    private func outcome(factor: Double, runNumber: Int) -> LoadOutcome {
        var tested: LoadSetup = setup.withoutUnrelatedServers
        tested.includesSlowestMoment = true
        return outcome(of: tested, factor: factor, runNumber: runNumber)
    }

    /// One run, with the children and the pauses weighted by the part of the time that they take.
    private func outcome(of setup: LoadSetup, factor: Double, runNumber: Int) -> LoadOutcome {
        func simulate(_ setup: LoadSetup, seconds: Double) -> LoadOutcome {
            LoadRun(setup, factor: factor, seconds: seconds, seed: seed, runNumber: runNumber).outcome
        }
        var setup: LoadSetup = setup
        if factor != 1, let children = children?(factor) { setup.children = children }
        var outcome = simulate(setup, seconds: seconds(factor))
        // A tenth of the requests that may be slow or fail is too little to decide anything.
        let negligible = (1 - max(expectations.quantile, expectations.availability)) / 10
        if setup.sharesResourcesWithChild, setup.children.fraction > negligible {
            var withChild = setup
            withChild.rewriting = 1
            // A queue that builds up beside a child grows only for as long as the child runs.
            let childSeconds = min(seconds(factor) / 2, max(1, setup.children.seconds))
            outcome.latency.mix(
                in: simulate(withChild, seconds: childSeconds).latency, fraction: setup.children.fraction)
        }
        addPauses(of: setup, to: &outcome, factor: factor)
        return outcome
    }

    /// The requests that arrive during a pause, or while its queue drains, wait for any time up to its length.
    private func addPauses(of setup: LoadSetup, to outcome: inout LoadOutcome, factor: Double) {
        let pauses = setup.pauses(factor: factor).filter { $0.perSecond * $0.seconds > 0 }
        guard !pauses.isEmpty, let saturatingFactor = setup.saturatingFactor else { return }
        let pausedFraction = pauses.reduce(0) { $0 + $1.perSecond * $1.seconds }
        let spareFraction = min(1, 1 - factor / saturatingFactor + pausedFraction)
        let ranks: [Double] = (0..<64).map { (Double($0) + 0.5) / 64 }
        for pause in pauses.sorted(by: { $0.seconds < $1.seconds }) {
            var waits = LatencyHistogram()
            for (rank, usualWait) in zip(ranks, outcome.latency.quantiles(ranks)) {
                // A short pause must not replace the longer waits of a queue that exists anyway.
                waits.add(max(rank * pause.seconds * 1e9, usualWait))
            }
            let fraction = pause.perSecond * pause.seconds / max(1e-9, spareFraction)
            outcome.latency.mix(in: waits, fraction: min(1, fraction))
            outcome.longestFreeze = max(outcome.longestFreeze, Int64(min(pause.seconds, 1e9) * 1e9))
        }
    }

    /// The simulated time of a run. It aims at 400,000 round trips, but lasts 20 to 120 s so that it includes slow
    /// fsyncs, as far as `maxRoundTrips` allows.
    private func seconds(_ factor: Double) -> Double {
        let requestsPerSecond = factor * (setup.servers[0].reads + setup.servers[0].writes)
        let roundTripsPerSecond = max(requestsPerSecond / setup.thread.pipelining, 1)
        // Under `always`, all servers may be simulated, and even a short run has many fsyncs.
        let syncsEveryWrite: Bool = setup.storage.appendOnly && setup.storage.appendFsync == .always
        let wanted: Double = syncsEveryWrite ? 400_000 / Double(setup.servers.count) : 400_000
        return min(
            max(wanted / roundTripsPerSecond, LoadSetup.secondsOfWholeRun), 120, maxRoundTrips / roundTripsPerSecond)
    }

    private func clampingInterval(_ estimate: Estimate, _ low: Double, _ high: Double) -> Estimate {
        let interval = Interval(low: max(estimate.interval.low, low), high: min(estimate.interval.high, high))
        return Estimate(value: estimate.value, interval: interval)
    }
}
