package import Assessment
package import ClusterModel
import Experiments
import Survival
import Synchronization
package import SystemModel

/// Details of a forecast's runs that the table of outcomes lacks, recorded as each run ends.
///
/// Repeating the runs for this would double the time of a large cluster's forecast, which takes minutes.
package final class RunEndDetails: Sendable {
    private let model: SystemModel
    private let reader: EndStateReader
    private let scenario: Scenario
    private let workers: Int
    private let observations = Mutex(Observations())

    /// Only this many runs, the first ones, are recorded.
    private static let maxRecordedRuns = 200

    /// By run.
    private struct Observations {
        var ends: [Int: End] = [:]
        /// The remaining problems of the first runs that end with one.
        var remains: [Int: String?] = [:]
    }

    private struct End {
        var seen: FinalStates.Seen
        var unserved: [Range<Int64>]
        var restartsEnded: Int64?
        var replicationLag: Int64
        var situations: (first: Situation, last: Situation?)
    }

    package init(_ model: SystemModel, _ scenario: Scenario) {
        self.model = model
        self.scenario = scenario
        reader = EndStateReader(model)
        workers = FinalStates.workerNames(model).count
    }

    /// Records a finished run. Called from several threads.
    ///
    /// - Parameter simulation: one that `keepsServing`.
    package func note(_ simulation: ClusterSimulation, _ outcome: Outcome) {
        let index = outcome.runNumber
        if index < RunEndDetails.maxRecordedRuns {
            let end = End(
                seen: FinalStates.Seen(simulation, workers: workers),
                unserved: ExampleRun.unserved(in: simulation), restartsEnded: simulation.restartsEnded,
                replicationLag: outcome.longestReplicationLag,
                situations: (simulation.firstSituation, simulation.lastSituation))
            observations.withLock { $0.ends[index] = end }
        }
        guard !outcome.recovered || !outcome.missing.isEmpty else { return }
        // Runs finish out of order: later ones must not displace earlier ones.
        let earlierProblems = observations.withLock { $0.remains.keys.count { $0 < index } }
        guard earlierProblems < EndState.inspectedRuns else { return }
        let sentence = reader.sentence(simulation, outcome)
        observations.withLock { $0.remains[index] = sentence }
    }

    /// Forgets the runs that had finished beyond an interrupted one, as the table of outcomes does.
    package func keepFirst(_ count: Int) {
        observations.withLock { known in
            known.ends = known.ends.filter { $0.key < count }
            known.remains = known.remains.filter { $0.key < count }
        }
    }

    /// Nil if nothing is wrong at the end.
    package var remains: EndState? {
        let found = observations.withLock { $0.remains }
        return EndState(found.sorted { $0.key < $1.key }.prefix(EndState.inspectedRuns).map(\.value))
    }

    package var endings: FinalStates? { FinalStates(ends.map(\.seen), model) }

    /// The longest replication lag of each recorded run, ns.
    package var replicationLags: [Int64] { ends.map(\.replicationLag) }

    package var drift: Drift? { Drift(ends.map(\.situations), in: ClusterState(model)) }

    /// How long the first rolling restart of servers without Kubernetes took.
    package var restart: MaintenanceDuration? {
        MaintenanceDuration(scenario, restartsEnded: ends.map(\.restartsEnded))
    }

    /// Nil if it was not recorded.
    package func unserved(in runNumber: Int) -> [Range<Int64>]? {
        observations.withLock { $0.ends[runNumber]?.unserved }
    }

    private var ends: [End] { observations.withLock { $0.ends }.sorted { $0.key < $1.key }.map(\.value) }
}
