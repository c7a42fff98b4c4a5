package import ClusterModel
import Parallelism
package import SystemModel

/// How much is simulated, and on how many threads.
///
/// A run depends only on the model, the scenario, the seed and its number, and results come in the order of the
/// numbers, so any number of threads gives the same answer.
package struct Effort: Sendable {
    /// Runs per scenario.
    package private(set) var runCount: Int
    /// The user asked for this number of runs, so sampling does not stop earlier.
    package private(set) var isFixed: Bool
    package let seed: UInt64
    private let pool: SimulationPool
    private let shouldStop: @Sendable () -> Bool
    private let onProgress: @Sendable (Int) -> Void

    /// - Parameters:
    ///   - runCount: the runs per scenario, at least 1.
    ///   - shouldStop: asked before and during each run.
    ///   - onProgress: called about ten times a second with the number of runs that the pool has finished.
    package init(
        runCount: Int, isFixed: Bool = true, seed: UInt64, pool: SimulationPool,
        shouldStop: @escaping @Sendable () -> Bool = { false }, onProgress: @escaping @Sendable (Int) -> Void = { _ in }
    ) {
        self.runCount = max(1, runCount)
        self.isFixed = isFixed
        self.seed = seed
        self.pool = pool
        self.shouldStop = shouldStop
        self.onProgress = onProgress
    }

    /// An effort with threads of its own.
    package init(
        runCount: Int, isFixed: Bool = true, seed: UInt64, threads: Int,
        shouldStop: @escaping @Sendable () -> Bool = { false }, onProgress: @escaping @Sendable (Int) -> Void = { _ in }
    ) {
        self.init(
            runCount: runCount, isFixed: isFixed, seed: seed, pool: SimulationPool(threads: threads),
            shouldStop: shouldStop, onProgress: onProgress)
    }

    package var isInterrupted: Bool { shouldStop() }

    /// The outcomes of a scenario's runs; nil if interrupted.
    package func outcomes(_ model: SystemModel, _ scenario: Scenario, count: Int? = nil) -> [Outcome]? {
        map(model, scenario, count: count) { simulation, index in simulation.replicate(index) }
    }

    /// Like `outcomes`, but each run ends when the cluster has settled. It goes on past the scenario's horizon while
    /// Kubernetes may still restart a server. The scenario must not restart servers outside Kubernetes.
    package func settledOutcomes(_ model: SystemModel, _ scenario: Scenario, count: Int? = nil) -> [Outcome]? {
        let lastStep = scenario.timeline.last?.at ?? 0
        let observer = SettlingObserver(scenario, stallTimeout: scenario.horizon - lastStep, waitsForKubernetes: true)
        var extendedScenario = scenario
        extendedScenario.horizon = max(scenario.horizon, lastStep + model.standardHorizon)
        return map(model, extendedScenario, count: count) { simulation, run in
            var observer = observer
            return simulation.replicate(run, observedBy: &observer, from: 0)
        }
    }

    /// Like `outcomes`, but tells slow recoveries from permanent failures. Runs that have not recovered by the horizon
    /// (the scenario's simulated duration) are repeated with the model's standard horizon, if that is longer.
    package func lasting(_ model: SystemModel, _ scenario: Scenario) -> [Outcome]? {
        guard var outcomes = outcomes(model, scenario) else { return nil }
        var extendedScenario = scenario
        extendedScenario.horizon = model.standardHorizon + (scenario.timeline.last?.at ?? 0)
        let unrecovered = outcomes.indices.filter { !outcomes[$0].recovered }
        guard !unrecovered.isEmpty, extendedScenario.horizon > scenario.horizon else { return outcomes }
        func rerun(_ numbers: [Int]) -> [Outcome]? {
            map(model, extendedScenario, numbers: numbers) { simulation, index in simulation.replicate(index) }
        }
        // A few runs show whether waiting changes anything: most permanent losses stay permanent.
        let pilotRuns = SampleSize(model).pilotRuns
        guard let pilotOutcomes = rerun(Array(unrecovered.prefix(pilotRuns))) else { return nil }
        guard pilotOutcomes.contains(where: \.recovered) else { return outcomes }
        guard let otherOutcomes = rerun(Array(unrecovered.dropFirst(pilotRuns))) else { return nil }
        for (index, outcome) in zip(unrecovered, pilotOutcomes + otherOutcomes) { outcomes[index] = outcome }
        return outcomes
    }

    /// A copy with at most this many runs per scenario.
    package func limited(to maxRuns: Int) -> Effort { with(runCount: min(runCount, maxRuns)) }

    /// A copy that stops sampling once a result is precise enough.
    package func adaptive(upTo maxRuns: Int) -> Effort {
        var effort = with(runCount: maxRuns)
        effort.isFixed = false
        return effort
    }

    package func with(runCount: Int) -> Effort {
        var effort = self
        effort.runCount = max(1, runCount)
        return effort
    }

    /// The result of `body` for each run, in order; nil if interrupted.
    ///
    /// - Parameter body: must simulate the run with that number, and nothing else.
    package func map<Result: Sendable>(
        _ model: SystemModel, _ scenario: Scenario, count: Int? = nil,
        _ body: @escaping @Sendable (ClusterSimulation, Int) -> Result
    ) -> [Result]? {
        map(model, scenario, numbers: Array(0..<max(1, count ?? runCount)), body)
    }

    /// The result of `body` for each of the given run numbers; nil if interrupted.
    package func map<Result: Sendable>(
        _ model: SystemModel, _ scenario: Scenario, numbers: [Int],
        _ body: @escaping @Sendable (ClusterSimulation, Int) -> Result
    ) -> [Result]? {
        map(model, [scenario], jobs: numbers.map { Job(scenario: 0, run: $0) }, body)
    }

    /// The results of independent pieces of work, which run side by side and may simulate in parallel themselves. A
    /// piece that is interrupted, or that has not begun by then, has no result.
    package func finishedResults<Input: Sendable, Result: Sendable>(
        of inputs: [Input], _ body: @escaping @Sendable (Input) throws -> Result
    ) -> [Result?] {
        let results = pool.threads.map(
            inputs.indices, shouldStop: shouldStop, onProgress: { _ in onProgress(pool.work.runs) }, context: {},
            body: { _, index in try? body(inputs[index]) })
        return results + Array(repeating: nil, count: inputs.count - results.count)
    }

    /// Like `finishedResults`, but all results or none.
    ///
    /// - Parameter body: throws only if it is interrupted.
    package func concurrently<Input: Sendable, Result: Sendable>(
        _ inputs: [Input], _ body: @escaping @Sendable (Input) throws -> Result
    ) throws(Interrupted) -> [Result] {
        let results = finishedResults(of: inputs, body).compactMap(\.self)
        guard results.count == inputs.count else { throw Interrupted() }
        return results
    }

    package struct Job: Sendable {
        /// An index into the scenarios.
        package let scenario: Int
        package let run: Int

        package init(scenario: Int, run: Int) {
            self.scenario = scenario
            self.run = run
        }
    }

    /// The result of `body` for runs of several scenarios, in the order of the jobs; nil if interrupted.
    package func map<Result: Sendable>(
        _ model: SystemModel, _ scenarios: [Scenario], jobs: [Job],
        _ body: @escaping @Sendable (ClusterSimulation, Int) -> Result
    ) -> [Result]? {
        // Jobs of one scenario run together, so that a thread reuses its simulation.
        let jobOrder = jobs.indices.sorted { (jobs[$0].scenario, $0) < (jobs[$1].scenario, $1) }
        let results = pool.threads.map(
            0..<jobs.count, shouldStop: shouldStop, onProgress: { _ in onProgress(pool.work.runs) },
            context: { LastSimulation() },
            body: { [seed, pool, shouldStop] threadCache, index -> Result? in
                let job = jobs[jobOrder[index]]
                let simulation = threadCache.simulation(of: job.scenario) {
                    ClusterSimulation(
                        model: model, scenario: scenarios[job.scenario], seed: seed, warmUps: pool.warmUps)
                }
                simulation.skipsIdleGossip = pool.skipsIdleGossip
                simulation.shouldStop = shouldStop
                let eventsBefore = simulation.eventsDispatched
                let result = body(simulation, job.run)
                if simulation.isAbandoned { return nil }
                pool.countRun(events: simulation.eventsDispatched - eventsBefore)
                return result
            }
        ).compactMap(\.self)
        onProgress(pool.work.runs)
        guard results.count == jobs.count else { return nil }
        let resultsWithJobs = zip(jobOrder, results).map { (jobIndex: $0, result: $1) }
        return resultsWithJobs.sorted { $0.jobIndex < $1.jobIndex }.map(\.result)
    }
}

/// The simulation that a thread used last.
private final class LastSimulation {
    private var last: (scenario: Int, simulation: ClusterSimulation)?

    func simulation(of scenario: Int, make: () -> ClusterSimulation) -> ClusterSimulation {
        if let last, last.scenario == scenario { return last.simulation }
        // A large cluster's simulation takes much memory, so the old one is freed first.
        last = nil
        let simulation = make()
        last = (scenario, simulation)
        return simulation
    }
}

extension Effort {
    private enum Either<First: Sendable, Second: Sendable> {
        case first(First)
        case second(Second)
    }

    /// Runs two tasks side by side. The result of one that was interrupted is nil.
    package func finishedResults<First: Sendable, Second: Sendable>(
        of first: @escaping @Sendable () throws -> First, and second: @escaping @Sendable () throws -> Second
    ) -> (First?, Second?) {
        let parts: [Either<First, Second>?] = finishedResults(of: [0, 1]) {
            $0 == 0 ? .first(try first()) : .second(try second())
        }
        var results: (First?, Second?)
        for case let part? in parts {
            switch part {
            case .first(let value): results.0 = value
            case .second(let value): results.1 = value
            }
        }
        return results
    }
}
