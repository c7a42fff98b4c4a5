package import Assessment
import ClusterModel
package import Statistics
package import SystemModel
import Wording

/// The duration of a scenario's rolling restart, drain or worker upgrade.
///
/// `withFullHorizon` lengthens the scenario's horizon (the simulated time) so that the maintenance can finish. The
/// initializers then measure the duration over several runs.
package struct MaintenanceDuration: Sendable {
    package let work: Maintenance
    /// The time in ns from the start until the last pod is Ready, the last server is in sync, or the drained worker is
    /// empty. Infinite for a run in which the maintenance does not finish.
    package let length: Durations

    /// 10 % of the runs are repeated for this measurement, within these bounds.
    private static let runCountBounds = 12...40

    /// Nil if the scenario has no restart or drain, or if interrupted.
    ///
    /// - Parameter forecastRuns: the number of runs in the forecast, which this measurement never exceeds.
    package init?(_ model: SystemModel, _ scenario: Scenario, most forecastRuns: Int, _ effort: Effort) {
        guard let (goal, start) = MaintenanceDuration.goal(model, scenario), !goal.replacesNoPod else { return nil }
        let preferredRuns = max(Self.runCountBounds.lowerBound, min(forecastRuns / 10, Self.runCountBounds.upperBound))
        let count = min(forecastRuns, preferredRuns)
        let runLengths = effort.map(model, scenario, count: count) { simulation, index -> Double in
            var observer = MaintenanceObserver(goal)
            _ = simulation.replicate(index, observedBy: &observer, from: start - 1)
            return observer.doneAt.map { Double($0 - start) } ?? .infinity
        }
        guard let runLengths, let length = Durations(runLengths) else { return nil }
        work = goal.work
        self.length = length
    }

    /// Measures the first rolling restart of servers without Kubernetes. Nil if a scenario has none.
    ///
    /// - Parameter ends: when the restart ended in each run, ns after the fault; nil if it did not end.
    init?(_ scenario: Scenario, restartsEnded ends: [Int64?]) {
        let step = scenario.timeline.first { if case .restartServers = $0.action { true } else { false } }
        guard let start = step?.at else { return nil }
        let lengths: [Double] = ends.map { end in end.map { Double($0 - start) } ?? .infinity }
        guard let length = Durations(lengths) else { return nil }
        work = .rollingRestart
        self.length = length
    }

    /// The scenario's first restart or drain that is not cancelled, and its start time.
    private static func goal(_ model: SystemModel, _ scenario: Scenario) -> (MaintenanceGoal, start: Int64)? {
        guard let deployment = model.kubernetes else { return nil }
        for step in scenario.timeline {
            switch step.action {
            case .rollingRestart(let inTurn):
                let work = inTurn ? Maintenance.restartInTurn : .rollingRestart
                return (MaintenanceGoal(work: work, deployment: deployment), step.at)
            case .upgradeWorkers(let target, _):
                return (MaintenanceGoal(work: .upgrade(workers: target.workers), deployment: deployment), step.at)
            case .drain(let target) where !target.workers.isEmpty && !isCancelled(target.workers, scenario):
                return (MaintenanceGoal(work: .drain(workers: target.workers), deployment: deployment), step.at)
            default: break
            }
        }
        return nil
    }

    /// Whether the scenario uncordons one of the drained workers, which leaves its remaining pods in place.
    private static func isCancelled(_ workers: [String], _ scenario: Scenario) -> Bool {
        scenario.timeline.contains { step in
            guard case .uncordon(let target) = step.action else { return false }
            return workers.contains(where: target.workers.contains)
        }
    }

    /// The scenario with its horizon extended until the maintenance ends or stalls, which takes a few runs to find out.
    /// It also extends a horizon that the user has set, so callers check `setsHorizon(ofScenario:)` first.
    package static func withFullHorizon(_ scenario: Scenario, _ model: SystemModel, _ effort: Effort) -> Scenario {
        guard let (goal, start) = goal(model, scenario) else { return scenario }
        var scenario = scenario
        let pauseBetweenDrains = goal.isUpgrade ? UpgradeProcedure(model).timeBetweenDrains : 0
        let longestTimePerPod = PodReplacementTime(model, goal.deployment).longest + pauseBetweenDrains
        let settlingTime = StandardFaults(model).horizon
        scenario.horizon = max(scenario.horizon, start + Maintenance.horizon(model) + goal.work.waitingTime(model))
        // Double the horizon, up to three times, until it is long enough for each of a few runs.
        for _ in 0..<3 {
            let horizon = scenario.horizon
            let endedByRun = effort.map(model, scenario, count: 4) { simulation, index -> Bool in
                var observer = MaintenanceObserver(goal)
                _ = simulation.replicate(index, observedBy: &observer, from: start - 1)
                if let doneAt = observer.doneAt { return doneAt + settlingTime <= horizon }
                // The maintenance has stalled if nothing changed for as long as one pod can take.
                return horizon - observer.changedAt >= longestTimePerPod
            }
            guard let endedByRun else { break }  // Interrupted.
            if endedByRun.allSatisfy(\.self) { break }
            scenario.horizon *= 2
        }
        // Round up to whole seconds, because results print the horizon.
        scenario.horizon = (scenario.horizon + 999_999_999) / 1_000_000_000 * 1_000_000_000
        return scenario
    }
}

extension Maintenance {
    package var name: String {
        switch self {
        case .rollingRestart: "rolling restart"
        case .restartInTurn: "rolling restart of one StatefulSet after another"
        case .upgrade: "upgrade of all workers"
        case .drain(let workers): "drain of \(Phrase.list(workers))"
        }
    }
}
