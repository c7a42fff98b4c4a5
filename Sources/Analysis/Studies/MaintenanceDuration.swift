package import Assessment
import ClusterModel
package import Statistics
package import SystemModel

/// How long the rolling restart or the drain of a scenario takes, and for how long it has to be watched.
package struct MaintenanceDuration: Sendable {
    package let work: Maintenance
    /// From its beginning until a restart's last pod is Ready again, or its last server in sync, or until the drained
    /// worker is empty; ns.
    package let length: Durations

    /// 10 % of the runs are repeated for this measurement, within these bounds.
    private static let pilotRuns = 12...40

    /// Nil if the scenario has no restart or drain, or if interrupted.
    ///
    /// - Parameter most: the forecast's runs.
    package init?(_ model: SystemModel, _ scenario: Scenario, most: Int, _ effort: Effort) {
        guard let (goal, start) = MaintenanceDuration.goal(model, scenario), !goal.replacesNoPod else { return nil }
        let count = min(most, max(Self.pilotRuns.lowerBound, min(most / 10, Self.pilotRuns.upperBound)))
        let found = effort.map(model, scenario, count: count) { simulation, index -> Double in
            var watch = MaintenanceObserver(goal)
            _ = simulation.replicate(index, observedBy: &watch, from: start - 1)
            return watch.doneAt.map { Double($0 - start) } ?? .infinity
        }
        guard let found, let length = Durations(found) else { return nil }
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

    /// The worker is uncordoned, so pods that were not yet evicted stay.
    private static func isCancelled(_ workers: [String], _ scenario: Scenario) -> Bool {
        scenario.timeline.contains { step in
            guard case .uncordon(let target) = step.action else { return false }
            return workers.contains(where: target.workers.contains)
        }
    }

    /// The scenario with its horizon extended until the maintenance ends or stalls, unless it sets a horizon itself.
    package static func withFullHorizon(_ scenario: Scenario, _ model: SystemModel, _ effort: Effort) -> Scenario {
        guard let (goal, start) = goal(model, scenario) else { return scenario }
        var scenario = scenario
        let waiting = goal.isUpgrade ? UpgradeProcedure(model).timeBetweenDrains : 0
        let longestTurn = PodReplacementTime(model, goal.deployment).longest + waiting
        let settling = StandardFaults(model).horizon
        scenario.horizon = max(scenario.horizon, start + Maintenance.horizon(model) + goal.work.waitingTime(model))
        // Double the horizon, up to three times, until it is long enough for each of a few runs.
        for _ in 0..<3 {
            let horizon = scenario.horizon
            let areOver = effort.map(model, scenario, count: 4) { simulation, index -> Bool in
                var watch = MaintenanceObserver(goal)
                _ = simulation.replicate(index, observedBy: &watch, from: start - 1)
                if let doneAt = watch.doneAt { return doneAt + settling <= horizon }
                // The maintenance has stalled if nothing changed for as long as one pod can take.
                return horizon - watch.changedAt >= longestTurn
            }
            if areOver?.allSatisfy(\.self) ?? true { break }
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
        case .drain(let workers): "drain of \(EndStateReader.list(workers))"
        }
    }
}
