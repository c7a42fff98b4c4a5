package import ClusterModel
import Quantities
package import Statistics
package import Survival
package import SystemModel

/// The verdict and the simulated durations of faults that have the same result.
///
/// It has at least one fault and one run, and `downtime` and `aftermath` summarise exactly those runs.
package struct FaultResult: Sendable {
    /// Never empty.
    package let faults: [Fault]
    package let verdict: Verdict
    /// Never empty.
    package let runs: [FaultRun]
    /// The time in which some slot refuses writes; for maintenance, summed over all its steps.
    package let downtime: Durations
    package let aftermath: Aftermath
    /// The worst run with as much data as fits, if the size is unknown and such a run changes the verdict.
    package internal(set) var failureIfFull: FaultRun?
    /// Some runs were added because they end badly, so `runs` overstates how often that happens.
    package internal(set) var hasChosenRuns: Bool = false

    /// Nil without runs.
    init?(_ faults: [Fault], _ verdict: Verdict, _ runs: [FaultRun]) {
        guard let downtime = Durations(runs.map(\.downtime)),
            let aftermath = Aftermath(
                runs.map(\.outcome), hasRecovered: runs.map(\.isRecovered), isFinal: runs.map(\.isFinal))
        else { return nil }
        precondition(!faults.isEmpty, "runs without a fault")
        self.faults = faults
        self.verdict = verdict
        self.runs = runs
        self.downtime = downtime
        self.aftermath = aftermath
    }

    package var kind: FaultKind { faults[0].kind }

    /// In most runs, writes don't resume by themselves.
    package var isDown: Bool { !downtime.p50.value.isFinite }

    /// The fraction of runs in which writes don't resume by themselves.
    package var endless: Double { Double(downtime.unended) / Double(downtime.count) }

    /// No run of a drain or a rolling restart finished.
    package var hangs: Bool { runs.allSatisfy(\.hangs) }

    /// The most shards that a run leaves without any of their keys.
    package var emptiedShards: Int { runs.map { Int($0.outcome[.shardsEmptied]) }.max() ?? 0 }

    /// The mean number of acknowledged writes that a run loses, rounded.
    package var lostWrites: Double {
        (runs.map(\.outcome.writesLost).reduce(0, +) / Double(max(1, runs.count))).rounded()
    }

    package var resyncFailure: ResyncFailure? { runs.lazy.compactMap(\.resyncFailure).first }

    /// The most frequent reason why a run did not recover.
    package var obstacle: Outcome.Obstacle? { Outcome.Obstacle.mostFrequent(in: runs.map(\.outcome)) }

    /// The time until every server is back in sync, from the runs that show it.
    package var timeToRestore: Durations? {
        Durations(runs.filter(\.isFinal).map { $0.restoredAt.map(Double.init) ?? .infinity })
    }

    /// The median of `timeToRestore`, ns; nil if it is infinite.
    package var restoredAfter: Double? { timeToRestore.flatMap { $0.p50.value.isFinite ? $0.p50.value : nil } }
}

extension Outcome.Obstacle {
    /// Nil if every run recovered.
    package static func mostFrequent(in outcomes: [Outcome]) -> Outcome.Obstacle? {
        let counts = allCases.filter { $0 != .none }.map { obstacle in
            (obstacle: obstacle, count: outcomes.count { !$0.recovered && $0.obstacle == obstacle })
        }
        return counts.filter { $0.count > 0 }.max { $0.count < $1.count }?.obstacle
    }
}

extension [FaultRun] {
    /// The most serious harm in any run.
    package var harm: Harm? {
        let found = Set(compactMap(\.harm))
        return Harm.allCases.first(where: found.contains)
    }

    var result: SimulatedResult {
        if let harm { return .failed(harm) }
        return contains(where: \.isUnfinished) ? .unfinished : .passed
    }
}

extension [FaultResult] {
    /// The result with the worst verdict, then the longest downtime.
    package var worst: FaultResult? {
        func rank(_ result: FaultResult) -> (severity: Int, endless: Double, p99: Double, p50: Double) {
            (result.verdict.severity, result.endless, result.downtime.p99.value, result.downtime.p50.value)
        }
        return self.max { rank($0) < rank($1) }
    }
}
