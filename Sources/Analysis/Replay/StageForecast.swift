import ClusterModel
import Parallelism
import RedisCluster
package import SystemModel

/// When a scenario's stages are reached, as a recorder would see them, for any choice of victims.
package struct StageForecast: Sendable {
    private let predictions: [Prediction]

    package init(model: SystemModel, scenario: Scenario, polling: Polling, options: ReplayOptions) {
        let seed = options.seed
        let timeline = scenario.timeline
        let warmUps = SharedWarmUps()
        let runs = ThreadPool(size: options.jobs).map(0..<options.runCount, shouldStop: options.shouldStop) {
            ClusterSimulation(model: model, scenario: scenario, seed: seed, warmUps: warmUps)
        } body: { simulation, index -> [Int64?] in
            _ = simulation.watch(index, askedEvery: polling.views)
            let unknown = NodeName(high: 0, middle: 0, low: 0)
            let names = simulation.watch.beginning.map { $0.myself ?? unknown }
            let seen = ReplaySimulation.seen(simulation, index, names: names, polling: polling)
            // The targets of operator commands remain observers.
            let faults = zip(timeline, simulation.watch.targets).filter { step, _ in step.action.kind != .order }
            let victims = Set(faults.flatMap { _, targets in targets })
            return Stage.allCases.map { $0.time(in: seen, victims: victims)?.before }
        }
        predictions = Stage.allCases.indices.map { stage in
            Prediction(times: runs.compactMap { $0[stage] }, runCount: runs.count)
        }
    }

    package subscript(_ stage: Stage) -> Prediction { predictions[stage.rawValue] }
}
