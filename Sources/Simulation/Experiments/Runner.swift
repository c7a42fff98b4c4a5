package import ClusterModel
package import SystemModel

/// Replications of one scenario on several threads.
///
/// Each worker owns one simulation; what a replication finds goes to its number's row. A replication depends on the
/// model, the scenario, the seed and its number only, so the table is the same for any number of workers.
package struct Runner: Sendable {
    private let model: SystemModel
    private let scenario: Scenario
    private let seed: UInt64
    /// The number of the replication in a table's first row.
    private let first: Int
    private let onEnd: OnEnd?

    /// Looks at a replication that has just ended, and changes nothing; called by the workers.
    package typealias OnEnd = @Sendable (_ simulation: ClusterSimulation, _ outcome: Outcome) -> Void

    package init(model: SystemModel, scenario: Scenario, seed: UInt64, first: Int = 0, onEnd: OnEnd? = nil) {
        self.model = model
        self.scenario = scenario
        self.seed = seed
        self.first = first
        self.onEnd = onEnd
    }

    /// Runs `count` replications from the first on, or fewer if `shouldStop` turned true: then the table holds those
    /// that came first, without a gap, because a worker finishes what it has taken.
    ///
    /// - Parameters:
    ///   - count: at least 1.
    ///   - workers: threads, at least 1; no more than `count` are started.
    ///   - shouldStop: asked by every worker before each replication.
    ///   - onProgress: called on the calling thread about ten times a second with the number of finished replications.
    package func run(
        replications count: Int, workers: Int, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: (Int) -> Void = { _ in }
    ) -> OutcomeTable {
        let table = OutcomeTable(capacity: count)
        extend(table, to: count, workers: workers, shouldStop: shouldStop, onProgress: onProgress)
        return table
    }

    /// Runs the replications that a table lacks up to `count`, which must fit it; otherwise as `run`.
    package func extend(
        _ table: OutcomeTable, to count: Int, workers: Int, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: (Int) -> Void = { _ in }
    ) {
        guard count > table.count else { return }
        let (known, offset) = (table.count, first)
        let done = Replications.forEach(
            known..<count, workers: workers, shouldStop: shouldStop, onProgress: { onProgress(known + $0) },
            means: {
                let simulation = ClusterSimulation(model: model, scenario: scenario, seed: seed)
                simulation.recorder.keepsServing = onEnd != nil
                return simulation
            },
            body: { simulation, index in
                let outcome = simulation.replicate(offset + index)
                table.set(index, outcome)
                table.set(index, simulation.shardCounts)
                onEnd?(simulation, outcome)
            })
        table.close(count: known + done)
    }
}
