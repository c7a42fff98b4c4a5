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

    /// Latencies and freezes at one load. Times are ns.
    package struct Answers: Sendable {
        package let quantiles: [(name: String, estimate: Estimate)]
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

    package static let quantiles: [(name: String, p: Double)] = [
        ("p50", 0.5), ("p90", 0.9), ("p99", 0.99), ("p999", 0.999),
    ]

    /// The results at `factor` times today's load; nil if the study is stopped or there are no requests.
    package func answers(factor: Double = 1) -> Answers? {
        guard let outcomes = resultsOfRuns({ outcome(factor: factor, runNumber: $0) }) else { return nil }
        let requests = outcomes.reduce(0) { $0 + $1.latency.count }
        guard requests > 0, let failed = Summary(outcomes.map(\.failedShare)),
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

    /// The largest multiple of today's reads and writes that meets the expectations. Each run searches over loads with
    /// common random numbers, and the result is the mean of the runs with Student's interval. Nil without load.
    package func largestFactor() -> Estimate? {
        let requestUtilisation = setup.utilisation(factor: 1) - setup.housekeeping
        guard requestUtilisation > 0 else { return nil }
        // The search ends 20 % above the load that saturates the thread.
        let loads = LoadScale(highest: 1.2 * (1 - min(setup.housekeeping, 0.99)) / requestUtilisation)
        // Runs differ little, so each search starts from the previous result.
        var lastPassingStep: Int?
        let factors: [Double]? = resultsOfRuns { runNumber in
            lastPassingStep = loads.last(near: lastPassingStep) {
                meetsExpectations(outcome(factor: $0, runNumber: runNumber))
            }
            return lastPassingStep.map(loads.between) ?? 0
        }
        return factors.flatMap(Summary.init).map { clampingInterval($0.meanEstimate(), 0, .infinity) }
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

    private func meetsExpectations(_ outcome: LoadOutcome) -> Bool {
        outcome.latency.quantile(expectations.quantile) <= expectations.latency * 1e9
            && outcome.failedShare <= 1 - expectations.availability
    }

    private func outcome(factor: Double, runNumber: Int) -> LoadOutcome {
        var simulation = LoadSimulation(
            setup, factor: factor, seconds: seconds(factor), timeout: expectations.timeout, seed: seed,
            runNumber: runNumber)
        return simulation.run()
    }

    /// The simulated time of a run. It aims at 400,000 round trips, but lasts 20 to 120 s so that it includes slow
    /// fsyncs. To bound the cost, it never has more than 2.5 million round trips.
    private func seconds(_ factor: Double) -> Double {
        let roundTripsPerSecond = max(factor * (setup.servers[0].reads + setup.servers[0].writes) / setup.pipelining, 1)
        return min(max(400_000 / roundTripsPerSecond, 20), 120, 2_500_000 / roundTripsPerSecond)
    }

    private func clampingInterval(_ estimate: Estimate, _ low: Double, _ high: Double) -> Estimate {
        let interval = Interval(low: max(estimate.interval.low, low), high: min(estimate.interval.high, high))
        return Estimate(value: estimate.value, interval: interval)
    }
}
