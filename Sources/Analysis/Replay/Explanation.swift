import DiscreteEvent
import RedisCluster
import SystemModel

/// An alternative model that fits the recordings better, and so may explain a disagreement.
package struct Explanation: Sendable {
    /// A clause that follows "it would fit better if".
    package let clause: String
    /// The fraction by which it lowers the misfit, the mean distance between the recorded and the simulated times.
    package let gain: Double

    /// A smaller gain is not significant.
    static let minGain = 0.25
    private static let runCount = 100
    private static let maxRecordings = 5
    /// The number of best changes for the first recording that are also tried on the others.
    private static let finalists = 4

    /// The change that fits best; nil if none fits much better. All are tried on the first recording, and those that
    /// fit it best on some more.
    ///
    /// - Parameter shouldStop: checked before each run; the result is nil if it stops the search.
    package static func best(
        for replays: [RecordingReplay], jobs: Int, shouldStop: @escaping @Sendable () -> Bool = { false }
    ) -> Explanation? {
        let usableReplays = Array(replays.filter(\.scenario.obstacles.isEmpty).prefix(maxRecordings))
        let originalMisfit = usableReplays.reduce(0) { $0 + $1.misfit }
        guard originalMisfit > 0, let firstReplay = usableReplays.first else { return nil }
        func misfit(_ replay: RecordingReplay, _ change: Change) -> Double {
            replay.misfit(with: change, runCount: runCount, jobs: jobs, shouldStop: shouldStop)
        }
        let screened = changes(firstReplay, usableReplays).enumerated().map { order, change in
            (order: order, change: change, misfit: misfit(firstReplay, change))
        }
        let promising = screened.sorted { ($0.misfit, $0.order) < ($1.misfit, $1.order) }.prefix(finalists)
        var best: Explanation?
        for (_, change, misfitOfFirst) in promising {
            let others = usableReplays.dropFirst()
            let changedMisfit = others.reduce(misfitOfFirst) { sum, replay in sum + misfit(replay, change) }
            let gain = 1 - changedMisfit / originalMisfit
            if gain >= minGain, gain > (best?.gain ?? 0) { best = Explanation(clause: change.clause, gain: gain) }
        }
        // After a stop, a fit from few or no runs would be chance.
        return shouldStop() ? nil : best
    }

    /// One hypothesis to test: an edit of the simulation, and the clause that describes it.
    struct Change {
        let clause: String
        let apply: (inout ReplaySimulation) -> Void
    }

    private static func changes(_ firstReplay: RecordingReplay, _ replays: [RecordingReplay]) -> [Change] {
        timeoutChanges(firstReplay, replays) + storageChanges(firstReplay) + otherFaults(firstReplay)
            + engineChanges(firstReplay)
            + [
                Change(clause: "the servers waited 10 times as long for the CPU") { simulation in
                    let process = simulation.model.environment.process
                    simulation.model.environment.process.wakeUp = process.wakeUp.times(10)
                    simulation.model.environment.process.tickCost = process.tickCost.times(10)
                    simulation.model.environment.process.packetCost = process.packetCost.times(10)
                    simulation.model.environment.process.connectCost = process.connectCost.times(10)
                },
                Change(clause: "servers took 5 times as long to start") { simulation in
                    let startUp = simulation.model.environment.process.startUp
                    simulation.model.environment.process.startUp = startUp.times(5)
                },
                Change(clause: "the network were 50 times slower") { simulation in
                    let network = simulation.model.environment.network
                    simulation.model.environment.network.withinHost = network.withinHost.times(50)
                    simulation.model.environment.network.betweenHosts = network.betweenHosts.times(50)
                },
            ]
    }

    /// Candidate timeouts: half, double, and the one that the first PFAIL implies.
    private static func timeoutChanges(_ firstReplay: RecordingReplay, _ replays: [RecordingReplay]) -> [Change] {
        let timeout = firstReplay.reconstruction.model.conf.nodeTimeout
        var candidates = [timeout / 2, timeout * 2]
        // For each recording, the observed time to the first PFAIL divided by the predicted one.
        let ratios = replays.compactMap { replay -> Double? in
            let stage = replay.stages[Stage.firstSuspected.rawValue]
            guard let after = stage.after, let before = stage.before, let median = stage.prediction.quantile(0.5),
                median > 0
            else { return nil }
            return Double(after / 2 + before / 2) / Double(median)
        }.sorted()
        if !ratios.isEmpty {
            let ratio = ratios[ratios.count / 2]
            // Skip an implausible ratio, and one within 5 % of the model's timeout. Round the result to 100 ms.
            if ratio > 0.01, ratio < 100, (ratio - 1).magnitude > 0.05 {
                candidates.append(max(1, Int64((Double(timeout) * ratio / 100).rounded()) * 100))
            }
        }
        return candidates.filter { $0 > 0 && $0 != timeout }.map { candidate in
            Change(clause: "cluster-node-timeout were \(candidate) ms rather than \(timeout) ms") {
                $0.model.conf.nodeTimeout = candidate
            }
        }
    }

    private static func storageChanges(_ firstReplay: RecordingReplay) -> [Change] {
        let environment = firstReplay.reconstruction.model.environment
        let factors = [
            (20.0, "20 times slower"), (5, "5 times slower"), (0.2, "5 times faster"), (0.05, "20 times faster"),
        ]
        return factors.map { factor, phrase in
            Change(clause: "storage were \(phrase) than the environment says") { simulation in
                simulation.model.environment.disk.save = environment.disk.save.times(factor)
                simulation.model.environment.disk.sync = environment.disk.sync.times(factor)
                simulation.model.environment.nfs.commit = environment.nfs.commit.times(factor)
                simulation.model.environment.nfs.service = environment.nfs.service.times(factor)
                simulation.model.environment.nfs.rtt = environment.nfs.rtt.times(factor)
            }
        }
    }

    /// Other faults on the same nodes at the same time.
    private static func otherFaults(_ firstReplay: RecordingReplay) -> [Change] {
        let actions = firstReplay.scenario.steps.map(\.action)
        var changes: [Change] = []
        if actions.contains(where: \.endsProcess) {
            changes.append(
                Change(clause: "a link had been cut, or a server frozen, rather than killed") { simulation in
                    simulation.scenario = simulation.scenario.replacing { action in
                        switch action {
                        case .kill(let target, let duration, _), .terminate(let target, let duration, _):
                            .freeze(target, duration: duration)
                        default: action
                        }
                    }
                })
        }
        if actions.contains(where: { $0.impact == .silent }) {
            changes.append(
                Change(clause: "a server had been killed rather than frozen or cut off") { simulation in
                    simulation.scenario = simulation.scenario.replacing { action in
                        switch action {
                        case .freeze(let target, let duration):
                            .kill(target, restartAfter: duration, newAddress: false)
                        case .partition(let groups, let duration) where !groups.isEmpty:
                            .kill(groups[0], restartAfter: duration, newAddress: false)
                        default: action
                        }
                    }
                })
        }
        return changes
    }

    private static func engineChanges(_ firstReplay: RecordingReplay) -> [Change] {
        Engine.allCases.filter { $0 != firstReplay.reconstruction.model.engine }.map { engine in
            Change(clause: "the servers followed the rules of \(engine.rawValue)") { $0.model.engine = engine }
        }
    }
}

extension Scenario {
    fileprivate func replacing(_ change: (Action) -> Action) -> Scenario {
        var scenario = self
        for index in scenario.timeline.indices {
            scenario.timeline[index].action = change(scenario.timeline[index].action)
        }
        return scenario
    }
}

extension Distribution {
    /// The scaled distribution, or the original if scaling would go out of range.
    fileprivate func times(_ factor: Double) -> Distribution { (try? scaled(by: factor)) ?? self }
}

extension RecordingReplay {
    /// The misfit of this recording if it is simulated again with a change; infinite if stopped before the first run.
    fileprivate func misfit(
        with change: Explanation.Change, runCount: Int, jobs: Int, shouldStop: @escaping @Sendable () -> Bool
    ) -> Double {
        var changed = simulation
        change.apply(&changed)
        let runs = changed.run(runCount: runCount, jobs: jobs, shouldStop: shouldStop)
        guard !runs.isEmpty else { return .infinity }
        return Predictions(runs.map(\.seen), victims: Set(victims)).misfit(of: seen, horizon: horizon)
    }
}
