package import ClusterModel
import Parallelism
import Synchronization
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
    private let pool: ThreadPool
    private let shouldStop: @Sendable () -> Bool
    private let onProgress: @Sendable (Int) -> Void
    /// Shared by all copies, so that progress never runs backwards.
    private let counters = Counters()

    private final class Counters: Sendable {
        let runs = Atomic(0)
        let events = Atomic(0)
    }

    /// The amount of simulation. Unlike its duration, it is the same on every machine.
    package struct Work: Sendable, Equatable {
        package var runs: Int
        /// Messages, timers and steps of Kubernetes.
        package var events: Int

        package init(runs: Int = 0, events: Int = 0) { (self.runs, self.events) = (runs, events) }
    }

    /// The work of this effort and its copies so far.
    package var work: Work {
        Work(runs: counters.runs.load(ordering: .relaxed), events: counters.events.load(ordering: .relaxed))
    }

    /// - Parameters:
    ///   - runCount: the runs per scenario, at least 1.
    ///   - threads: threads, at least 1.
    ///   - shouldStop: asked before each run.
    ///   - onProgress: called with the number of runs finished so far, on the thread that started them.
    package init(
        runCount: Int, isFixed: Bool = true, seed: UInt64, threads: Int,
        shouldStop: @escaping @Sendable () -> Bool = { false }, onProgress: @escaping @Sendable (Int) -> Void = { _ in }
    ) {
        self.runCount = max(1, runCount)
        self.isFixed = isFixed
        self.seed = seed
        pool = ThreadPool(size: threads)
        self.shouldStop = shouldStop
        self.onProgress = onProgress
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
        let watch = SettlingObserver(scenario, stallTimeout: scenario.horizon - lastStep, waitsForKubernetes: true)
        var longer = scenario
        longer.horizon = max(scenario.horizon, lastStep + model.standardHorizon)
        return map(model, longer, count: count) { simulation, run in
            var watch = watch
            return simulation.replicate(run, observedBy: &watch, from: 0)
        }
    }

    /// Like `outcomes`, but if some runs recover just after the horizon, all unfinished ones are run again with a
    /// scenario's usual horizon. A longer horizon does not change the earlier course of a run.
    package func lasting(_ model: SystemModel, _ scenario: Scenario) -> [Outcome]? {
        guard var outcomes = outcomes(model, scenario) else { return nil }
        var longer = scenario
        longer.horizon = model.standardHorizon + (scenario.timeline.last?.at ?? 0)
        let unrecovered = outcomes.indices.filter { !outcomes[$0].recovered }
        guard !unrecovered.isEmpty, longer.horizon > scenario.horizon else { return outcomes }
        func rerun(_ numbers: [Int]) -> [Outcome]? {
            map(model, longer, numbers: numbers) { simulation, index in simulation.replicate(index) }
        }
        // A few runs show whether waiting changes anything: most permanent losses stay permanent.
        let pilotRuns = SampleSize(model).pilotRuns
        guard let first = rerun(Array(unrecovered.prefix(pilotRuns))) else { return nil }
        guard first.contains(where: \.recovered) else { return outcomes }
        guard let rest = rerun(Array(unrecovered.dropFirst(pilotRuns))) else { return nil }
        for (index, outcome) in zip(unrecovered, first + rest) { outcomes[index] = outcome }
        return outcomes
    }

    /// A copy with at most this many runs per scenario.
    package func limited(to most: Int) -> Effort { with(runCount: min(runCount, most)) }

    /// A copy that stops sampling once a result is precise enough.
    package func adaptive(upTo most: Int) -> Effort {
        var effort = with(runCount: most)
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

    package struct Job: Sendable {
        /// An index into the scenarios.
        package let scenario: Int
        package let run: Int

        package init(scenario: Int, run: Int) { (self.scenario, self.run) = (scenario, run) }
    }

    /// The result of `body` for runs of several scenarios, in the order of the jobs; nil if interrupted.
    package func map<Result: Sendable>(
        _ model: SystemModel, _ scenarios: [Scenario], jobs: [Job],
        _ body: @escaping @Sendable (ClusterSimulation, Int) -> Result
    ) -> [Result]? {
        // Jobs of one scenario run together, so that a thread reuses its simulation.
        let order = jobs.indices.sorted { (jobs[$0].scenario, $0) < (jobs[$1].scenario, $1) }
        let results = pool.map(
            0..<jobs.count, shouldStop: shouldStop, onProgress: { _ in onProgress(work.runs) },
            context: { LastSimulation() },
            body: { [seed, counters] last, index in
                let job = jobs[order[index]]
                let simulation = last.simulation(of: job.scenario) {
                    ClusterSimulation(model: model, scenario: scenarios[job.scenario], seed: seed)
                }
                let eventsBefore = simulation.eventsDispatched
                let result = body(simulation, job.run)
                counters.events.add(simulation.eventsDispatched - eventsBefore, ordering: .relaxed)
                counters.runs.add(1, ordering: .relaxed)
                return result
            })
        onProgress(work.runs)
        guard results.count == jobs.count else { return nil }
        return zip(order, results).sorted { $0.0 < $1.0 }.map(\.1)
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
