import Assessment
import ClusterModel
import Statistics
import Survival
import SystemModel
import Wording

/// The ways in which the runs of an event end. A median hides them if they differ, as with random victims.
struct EventEndings {
    private struct Ending: Equatable {
        /// Nil if writes resume.
        var obstacle: Outcome.Obstacle?
        var losesKeys: Bool
    }

    /// The most frequent first.
    private var groups: [(ending: Ending, runs: [FaultRun])] = []

    init(_ runs: [FaultRun]) {
        for run in runs {
            let outcome: Outcome = run.outcome
            let ending = Ending(
                obstacle: outcome.unservedAtHorizon ? outcome.obstacle : nil, losesKeys: outcome.missing.contains(.keys)
            )
            let index: Int = groups.firstIndex { $0.ending == ending } ?? groups.count
            if index == groups.count { groups.append((ending, [])) }
            groups[index].runs.append(run)
        }
        groups.sort { $0.runs.count > $1.runs.count }
    }

    /// A sentence for each ending, with its probability; nil if all runs end alike.
    var text: String? {
        guard groups.count > 1 else { return nil }
        let total: Int = groups.map(\.runs.count).reduce(0, +)
        let sentences: [String] = groups.map { ending, runs in
            let fraction: String = Phrase.use(Double(runs.count) / Double(total))
            let cause: String = isExplainedByVictims(runs) ? " two victims share a shard, and" : ""
            return "In \(fraction) of runs,\(cause) \(Self.clause(ending, runs))."
        }
        return sentences.joined(separator: " ")
    }

    private static func clause(_ ending: Ending, _ runs: [FaultRun]) -> String {
        let keys: String = ending.losesKeys ? ", and keys are lost" : ""
        if let obstacle = ending.obstacle { return "writes never resume (\(obstacle.rawValue))\(keys)" }
        let median: Double = Durations(runs.map(\.downtime))?.p50.value ?? 0
        return (median > 0 ? "writes stop for \(Phrase.workingTime(median))" : "writes go on") + keys
    }

    /// Two victims share a shard in all of these runs, but not in all runs.
    private func isExplainedByVictims(_ runs: [FaultRun]) -> Bool {
        func hitsShardTwice(_ run: FaultRun) -> Bool {
            run.situations.first.shards.contains { $0.count(where: run.outcome.victims.contains) > 1 }
        }
        return runs.allSatisfy(hitsShardTwice) && !groups.flatMap(\.runs).allSatisfy(hitsShardTwice)
    }
}
