import ClusterModel
import Parallelism
package import Recording
package import RedisCluster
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

/// Compares a growing recording with its forecast.
package struct LiveComparison: Sendable {
    private var recording: Recording
    private let base: SystemModel
    private var reportedStages: Set<Int> = []
    /// The actions so far; nil before the cluster is known.
    package private(set) var implied: ImpliedScenario?
    /// The masters that own slots when the recording begins.
    package private(set) var masters: [NodeName] = []

    /// A stage that a live cluster has reached.
    package struct Reached: Sendable {
        package let stage: Stage
        /// ns after the fault.
        package let after: Int64
        package let before: Int64
    }

    package init(header: Recording.Header, base: SystemModel) {
        recording = Recording(header: header)
        self.base = base
    }

    /// Returns the stages newly reached with these entries, in order. Excludes last-observer stages, because another
    /// observer may follow.
    package mutating func take(_ entries: [Recording.Entry]) -> [Reached] {
        recording.entries += entries
        // Offsets come all the time, and change nothing here.
        guard entries.contains(where: \.affectsStages), let cluster = try? Reconstruction(recording, base: base) else {
            return []
        }
        masters = Array(cluster.names.prefix(cluster.model.shape.masters))
        let implied = ImpliedScenario(
            recording, names: cluster.names, model: cluster.model, nodeTimeout: cluster.nodeTimeoutSource)
        self.implied = implied
        guard let fault = implied.fault else { return [] }
        let seen = RecordedViewChanges.of(recording, names: cluster.names, fault: fault)
        let victims = Set(implied.steps.filter { $0.action.makesUnavailable }.flatMap(\.targets))
        var reached: [Reached] = []
        for stage in Stage.allCases where !stage.isLast && !reportedStages.contains(stage.rawValue) {
            guard let time = stage.time(in: seen, victims: victims) else { continue }
            reportedStages.insert(stage.rawValue)
            reached.append(Reached(stage: stage, after: time.after, before: time.before))
        }
        return reached
    }

    /// The servers as they were first seen.
    package var servers: [ObservedServer] {
        var known = Set<NodeName>()
        return recording.entries.compactMap { if case .server(let server) = $0 { server } else { nil } }
            .filter { known.insert($0.id).inserted }
    }
}

extension Recording.Entry {
    fileprivate var affectsStages: Bool {
        if case .status(let status) = self { return status.fields.contains { $0.name == "cluster_state" } }
        return true
    }
}
