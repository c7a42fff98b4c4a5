package import ClusterModel
import Experiments
import Synchronization
package import SystemModel

/// How much is simulated, on how many threads; counts what has been done.
///
/// What a replication says depends on the model, the scenario, the seed and its number only, and results come in the
/// order of the numbers, so that any number of threads gives the same answer.
package final class Effort: Sendable {
    /// Replications per case.
    package let replications: Int
    package let seed: UInt64
    private let workers: Int
    private let shouldStop: @Sendable () -> Bool
    private let onProgress: @Sendable (Int) -> Void
    private let finished = Atomic<Int>(0)

    /// - Parameters:
    ///   - replications: of each case, at least 1.
    ///   - workers: threads, at least 1.
    ///   - shouldStop: asked before each replication.
    ///   - onProgress: called about ten times a second with the number of replications finished so far.
    package init(
        replications: Int, seed: UInt64, workers: Int, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: @escaping @Sendable (Int) -> Void = { _ in }
    ) {
        self.replications = max(1, replications)
        self.seed = seed
        self.workers = max(1, workers)
        self.shouldStop = shouldStop
        self.onProgress = onProgress
    }

    /// Maps the elements until `body` returns nil, which means that it was interrupted.
    func untilStopped<Element, Result>(_ elements: [Element], _ body: (Element) -> Result?) -> [Result] {
        var results: [Result] = []
        for element in elements {
            guard let result = body(element) else { break }
            results.append(result)
        }
        return results
    }

    /// The outcomes of a case's replications; nil if interrupted.
    package func outcomes(_ model: SystemModel, _ scenario: Scenario, count: Int? = nil) -> [Outcome]? {
        map(model, scenario, count: count) { simulation, index in simulation.replicate(index) }
    }

    /// Like `outcomes`, but if some replications recover just after the horizon, all unfinished ones are run again with
    /// a scenario's usual horizon. A longer horizon does not change the earlier course of a replication.
    func lasting(_ model: SystemModel, _ scenario: Scenario) -> [Outcome]? {
        guard var outcomes = outcomes(model, scenario) else { return nil }
        var longer = scenario
        longer.horizon = model.usualHorizon + (scenario.timeline.last?.at ?? 0)
        let open = outcomes.indices.filter { !outcomes[$0].recovered }
        guard !open.isEmpty, longer.horizon > scenario.horizon else { return outcomes }
        func again(_ numbers: [Int]) -> [Outcome]? {
            map(model, longer, numbers: numbers) { simulation, index in simulation.replicate(index) }
        }
        // A few replications show whether waiting changes anything: most permanent losses stay permanent.
        let looks = SampleSize(model).looks
        guard let first = again(Array(open.prefix(looks))) else { return nil }
        guard first.contains(where: \.recovered) else { return outcomes }
        guard let rest = again(Array(open.dropFirst(looks))) else { return nil }
        for (index, outcome) in zip(open, first + rest) { outcomes[index] = outcome }
        return outcomes
    }

    /// As thorough as this one, up to a number of replications of each case.
    package func limited(to most: Int) -> Effort { with(replications: min(replications, most)) }

    func with(replications: Int) -> Effort {
        let before = finished.load(ordering: .relaxed)
        return Effort(
            replications: replications, seed: seed, workers: workers, shouldStop: shouldStop,
            onProgress: { [onProgress] in onProgress(before + $0) })
    }

    /// The result of `body` for each replication, in order; nil if interrupted.
    ///
    /// - Parameter body: runs the replication of that number on the simulation, and nothing else.
    package func map<Result: Sendable>(
        _ model: SystemModel, _ scenario: Scenario, count: Int? = nil,
        _ body: @escaping @Sendable (ClusterSimulation, Int) -> Result
    ) -> [Result]? {
        map(model, scenario, numbers: Array(0..<max(1, count ?? replications)), body)
    }

    /// The same for the given replication numbers.
    package func map<Result: Sendable>(
        _ model: SystemModel, _ scenario: Scenario, numbers: [Int],
        _ body: @escaping @Sendable (ClusterSimulation, Int) -> Result
    ) -> [Result]? {
        let before = finished.load(ordering: .relaxed)
        let results = Replications.map(
            0..<numbers.count, workers: workers, shouldStop: shouldStop, onProgress: { onProgress(before + $0) },
            means: { [seed] in ClusterSimulation(model: model, scenario: scenario, seed: seed) },
            body: { body($0, numbers[$1]) })
        finished.wrappingAdd(results.count, ordering: .relaxed)
        return results.count == numbers.count ? results : nil
    }
}
