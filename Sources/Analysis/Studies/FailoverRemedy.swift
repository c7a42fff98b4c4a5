package import Assessment
import ClusterModel
import RedisCluster
import Runbook
import Statistics
package import SystemModel
import Wording

/// The manual failover that moves the masters away from a half-broken network, if the cluster does not do so itself.
///
/// A plain CLUSTER FAILOVER loses no writes, but the replica must catch up with its master within 5 s. FORCE needs only
/// the votes of a majority of the masters. Each is simulated, and the first that works in the runs is advised.
package enum FailoverRemedy: Sendable {
    case command(Intervention)
    /// A master behind the fault has no replica elsewhere.
    case noReplica
    /// The replicas are not elected, or the downtime goes on.
    case noEffect

    /// Nobody reacts to a shorter fault, ns.
    private static let shortestFault: Int64 = 10_000_000_000

    /// A run without the remedy.
    private struct Baseline: Sendable {
        let outcome: Outcome
        /// For each master behind the fault, a replica elsewhere; nil if it has none.
        let successors: [Int?]
    }

    /// Nil if the scenario has other steps, if it hits no master, or if the given runs have no downtime.
    ///
    /// - Parameter runs: the numbers of the runs without a failover.
    package static func find(_ model: SystemModel, _ scenario: Scenario, runs: [Int], _ effort: Effort)
        throws(Interrupted) -> FailoverRemedy?
    {
        let isGrey: Bool = scenario.timeline.allSatisfy { $0.at == 0 && $0.action.packetDrop?.isGrey == true }
        let duration: Int64 = scenario.timeline.map { $0.action.duration ?? .max }.min() ?? 0
        guard isGrey, duration >= shortestFault, !runs.isEmpty else { return nil }
        let numbers = Array(runs.prefix(SampleSize(model).comparisons))
        let simulated: [Baseline]? = effort.map(model, scenario, numbers: numbers) { simulation, run in
            let outcome: Outcome = simulation.replicate(run)
            let shards: [[Int]] = simulation.firstSituation.shards.filter { outcome.victims.contains($0[0]) }
            return Baseline(outcome: outcome, successors: shards.map { $0.first { !outcome.victims.contains($0) } })
        }
        guard let simulated else { throw Interrupted() }
        let troubled: [Baseline] = simulated.filter { !$0.successors.isEmpty && $0.outcome.anySlotOutage > 0 }
        guard !troubled.isEmpty else { return nil }
        let baselines: [Baseline] = troubled.filter { !$0.successors.contains(nil) }
        guard !baselines.isEmpty else { return .noReplica }
        let trial = Trial(
            model: model, scenario: scenario, baselines: baselines, at: min(RepairSearch.delay, duration / 4))
        for mode in [FailoverMode.plain, .force] {
            if let intervention = try trial.intervention(mode, effort) { return .command(intervention) }
        }
        return .noEffect
    }

    private struct Trial {
        let model: SystemModel
        let scenario: Scenario
        let baselines: [Baseline]
        /// When the operator acts, ns after the fault.
        let at: Int64

        /// Nil unless the command works: the plain one in every run, and FORCE, which can be repeated, in some.
        /// Together, those runs must have less downtime than without it.
        func intervention(_ mode: FailoverMode, _ effort: Effort) throws(Interrupted) -> Intervention? {
            let scenarios: [Scenario] = baselines.map { baseline in
                var withRemedy: Scenario = scenario
                let replicas = Target.union(baseline.successors.compactMap(\.self).map(Target.process))
                withRemedy.timeline.append(Scenario.Step(at: at, action: .failover(replicas, mode)))
                withRemedy.horizon += at
                return withRemedy
            }
            let jobs: [Effort.Job] = baselines.indices.map {
                Effort.Job(scenario: $0, run: baselines[$0].outcome.runNumber)
            }
            let simulated: [Outcome]? = effort.map(model, scenarios, jobs: jobs) { $0.replicate($1) }
            guard let outcomes = simulated else { throw Interrupted() }
            let pairs: [(Outcome, Baseline)] = zip(outcomes, baselines).filter(helps)
            let successes: [Outcome] = pairs.map(\.0)
            let saved: Double = pairs.reduce(0) { $0 + $1.1.outcome.anySlotOutage - $1.0.anySlotOutage }
            guard saved > 0, mode == .force || successes.count == outcomes.count,
                let outage = Durations(successes.map(\.anySlotOutage)),
                let share = Share(successes.count, of: outcomes.count)
            else { return nil }
            let command: String = mode == .plain ? "CLUSTER FAILOVER" : "CLUSTER FAILOVER FORCE"
            let instructions = instructions(for: command)
            return Intervention(
                title: "Run \(command) on \(instructions.replicas)", commands: instructions.commands,
                risk: risk(of: mode), at: at, recovered: share, outage: outage, setting: nil)
        }

        /// Every master is replaced, and little downtime is added to that before the command.
        private func helps(_ outcome: Outcome, _ baseline: Baseline) -> Bool {
            let failoverTime: Int64 = 2 * model.conf.nodeTimeout * 1_000_000
            return outcome.promotions >= baseline.successors.count && outcome.anySlotOutage <= Double(at + failoverTime)
        }

        private func instructions(for command: String) -> (replicas: String, commands: [String]) {
            let successors: [Int?] = baselines[0].successors
            guard Situations(model).isKnown, baselines.allSatisfy({ $0.successors == successors }) else {
                return (
                    "a replica of each affected master",
                    ["# find the replicas in CLUSTER NODES, and run on each:", "\(RedisCLI(model).program) \(command)"]
                )
            }
            let replicas: [Int] = successors.compactMap(\.self)
            let shell = ServerShell(model)
            var commands: [String] = replicas.map { shell.redis($0, command) }
            let areRolesAssumed: Bool = model.evidence.roles.source == .assumed
            if areRolesAssumed {
                commands.insert("# roles are assumed: first check in CLUSTER NODES whose replica each is", at: 0)
            }
            let names: String =
                replicas.count > 3 ? "\(replicas.count) replicas" : Phrase.list(replicas.map(model.name(ofProcess:)))
            return (names, commands)
        }

        private func risk(of mode: FailoverMode) -> String {
            mode == .plain
                ? "It loses no writes. If the replica can't catch up within 5 s, nothing happens: then add FORCE."
                : "Risk: writes that the replica has not received are lost. Without FORCE, the command waits for them, "
                    + "and may time out."
        }
    }
}
