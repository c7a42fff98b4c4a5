import RedisCluster
package import SystemModel

extension RecordingReplay {
    /// Enough to show the effect of a difference. No verdict depends on these runs.
    private static let runsOfModel: Int = 200

    /// The forecast for the recorded faults with the model's own version, directives, shards and replicas. Nil if the
    /// faults can't be repeated on its servers, or after an interruption.
    package func forecast(asWrittenIn written: SystemModel, options: ReplayOptions) -> StageForecast? {
        guard let (model, faults) = faults(in: written) else { return nil }
        var brief = options
        brief.runCount = min(options.runCount, Self.runsOfModel)
        let forecast = StageForecast(model: model, scenario: faults, polling: simulation.polling, options: brief)
        return options.shouldStop() ? nil : forecast
    }

    /// The recorded faults, on the recorded hosts with the model's own settings and shape.
    func faults(in written: SystemModel) -> (model: SystemModel, scenario: Scenario)? {
        guard isRepeatable, !scenario.steps.isEmpty else { return nil }
        var model = reconstruction.model
        var timeline = simulation.scenario.timeline
        // If the model has other shards or replicas, move the faults to its servers, and those onto the recorded hosts.
        if written.replicaCounts.sorted() != model.replicaCounts.sorted() {
            let actions = scenario.steps.compactMap { action(of: $0, in: written.shape) }
            guard actions.count == timeline.count, case .processes(var hosts) = model.deployment else { return nil }
            timeline = zip(timeline, actions).map { step, action in Scenario.Step(at: step.at, action: action) }
            let placement = hosts.placement
            hosts.placement = (0..<written.shape.nodes).map { placement[$0 % placement.count] }
            model.deployment = .processes(hosts)
            model.shape = written.shape
            model.initialState = InitialClusterState()
            model.servers = ServerRecords()
        }
        model.conf = written.conf
        model.conf.clusterEnabled = true
        model.engine = written.engine
        for server in 0..<model.shape.nodes { model.servers[server].directives = written.servers[server].directives }
        // A longer node timeout takes the failover past the end of the recording.
        let horizon = simulation.scenario.horizon + 3 * model.longestNodeTimeout * 1_000_000
        let faults = Scenario(name: "recorded", question: "", parameters: [], timeline: timeline, horizon: horizon)
        return (model, faults)
    }

    /// The same fault on servers with the same roles in a cluster of another shape; nil if there is none.
    private func action(of step: ImpliedScenario.Step, in shape: ClusterShape) -> Action? {
        func counterpart(of server: Int) -> Int? {
            guard let master = reconstruction.model.shape.master(of: server) else { return server % shape.masters }
            return shape.replicas(of: master % shape.masters).first
        }
        guard Set(victims.compactMap(counterpart)).count == victims.count else { return nil }
        let target = Target.servers(step.targets.compactMap(counterpart))
        switch step.action {
        case .kill(_, let delay, let moves): return .kill(target, restartAfter: delay, newAddress: moves)
        case .terminate(_, let delay, let moves): return .terminate(target, restartAfter: delay, newAddress: moves)
        case .freeze(_, let duration): return .freeze(target, duration: duration)
        default: return nil
        }
    }
}
