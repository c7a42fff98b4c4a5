package import ClusterModel
import Parallelism
import Synchronization
package import SystemModel

/// Runs of one scenario on several threads.
///
/// Each thread owns one simulation, and writes each run's outcome to that run's row. A run depends only on the model,
/// the scenario, the seed and its number, so the table is the same for any thread count.
package struct Runner: Sendable {
    private let model: SystemModel
    private let scenario: Scenario
    private let seed: UInt64
    /// The number of the run in a table's first row.
    private let first: Int
    private let onEnd: OnEnd?
    package var warmUps = SharedWarmUps()
    /// Called with the number of events of each finished run, on the simulation threads.
    package var countRun: @Sendable (Int) -> Void = { _ in }

    /// Inspects a run that has just ended, without changing anything. Called on the simulation threads.
    package typealias OnEnd = @Sendable (_ simulation: ClusterSimulation, _ outcome: Outcome) -> Void

    package init(model: SystemModel, scenario: Scenario, seed: UInt64, first: Int = 0, onEnd: OnEnd? = nil) {
        self.model = model
        self.scenario = scenario
        self.seed = seed
        self.first = first
        self.onEnd = onEnd
    }

    /// Simulates `count` runs from the first on. If `shouldStop` becomes true, the table holds the runs
    /// before the first unfinished one.
    ///
    /// - Parameters:
    ///   - count: at least 1.
    ///   - threads: threads, at least 1; no more than `count` are started.
    ///   - shouldStop: checked by every thread before and during each run.
    ///   - onProgress: called on the calling thread about ten times a second with the number of finished runs.
    package func run(
        runCount count: Int, threads: Int, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: (Int) -> Void = { _ in }
    ) -> OutcomeTable {
        let table = OutcomeTable(capacity: count)
        extend(table, to: count, threads: threads, shouldStop: shouldStop, onProgress: onProgress)
        return table
    }

    /// Adds runs to a table up to `count`, which must not exceed its capacity. Otherwise like `run`.
    package func extend(
        _ table: OutcomeTable, to count: Int, threads: Int, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: (Int) -> Void = { _ in }
    ) {
        guard count > table.count else { return }
        let existingRows = table.count
        let offset = first
        // The lowest row whose run was interrupted. The table ends before it, so that it has no gaps.
        let firstAbandoned = Atomic(count)
        let addedRows = ThreadPool(size: threads).forEach(
            existingRows..<count, shouldStop: shouldStop, onProgress: { onProgress(existingRows + $0) },
            context: {
                let simulation = ClusterSimulation(model: model, scenario: scenario, seed: seed, warmUps: warmUps)
                simulation.recorder.keepsServing = onEnd != nil
                simulation.shouldStop = shouldStop
                return simulation
            },
            body: { simulation, index in
                let eventsBefore = simulation.eventsDispatched
                let outcome = simulation.replicate(offset + index)
                guard !simulation.isAbandoned else {
                    firstAbandoned.min(index, ordering: .relaxed)
                    return
                }
                countRun(simulation.eventsDispatched - eventsBefore)
                table.set(index, outcome)
                table.set(index, simulation.shardCounts)
                onEnd?(simulation, outcome)
            })
        table.close(count: min(existingRows + addedRows, firstAbandoned.load(ordering: .relaxed)))
    }
}
