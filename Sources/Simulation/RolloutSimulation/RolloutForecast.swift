package import ClusterModel
import DiscreteEvent
import Kubernetes
package import Rollouts
package import SystemModel

/// The cost of a plan, from runs of the same controller that `rehearse apply` uses.
package struct RolloutForecast: Sendable {
    package let plan: RolloutPlan
    /// The cluster with the plan's workers, rules and settings, but with today's placement, roles and revisions.
    package let model: SystemModel
    /// The client libraries to simulate, by preset name. If empty, those that the cluster's applications use.
    package var namedClients: [String] = []

    /// Nil if the plan's duration depends on people or an operator: it repairs servers, adds servers without a
    /// StatefulSet, or leaves the restarts to others.
    ///
    /// - Parameter keepsPods: the changed objects make no pod outdated.
    package init?(_ plan: RolloutPlan, from today: SystemModel, to after: SystemModel, keepsPods: Bool = false) {
        let scales = plan.steps.contains { if case .scale = $0 { true } else { false } }
        let names = (0..<after.shape.nodes).map(after.name(ofProcess:))
        let needsNobodyElse =
            plan.precondition == .healthy && plan.unverifiable == nil && !plan.steps.contains(.awaitRollout)
        let createsItsNewServers = scales || !plan.servers.contains(where: \.isNew)
        guard needsNobodyElse, createsItsNewServers, Set(names) == Set(plan.servers.map(\.name)) else { return nil }

        // Carry today's placement and roles over to the changed model, which may number its servers differently.
        let newNumbers = (0..<today.shape.nodes).compactMap { names.firstIndex(of: today.name(ofProcess: $0)) }
        let current = Situation(workers: Situations(today).likeliest.workers, shape: today.shape)
        var workers = [String?](repeating: nil, count: names.count)
        for (number, worker) in zip(newNumbers, current.workers) { workers[number] = worker }
        let shards = current.shards.map { shard in shard.map { newNumbers[$0] } }
        var model = after.placed(Situation(workers: workers, shards: shards))
        if let deployment = model.kubernetes {
            let workerNames = Set(deployment.objects.nodes.map(\.name))
            guard current.workers.allSatisfy({ $0.map(workerNames.contains) == true }) else { return nil }
            let replacesAll = plan.restartsPods && plan.steps.contains(.applyChange) && !keepsPods
            model.outdatedPods = replacesAll ? today.revisions(forPodsOf: deployment.roster) : today.outdatedPods
            for case .configure(_, let directive, let value, _) in plan.steps {
                model.setOnOutdatedPods(directive, to: value)
            }
        }
        self.init(plan, on: model)
    }

    /// - Parameter model: the changed cluster whose pods still have their old revisions, as in `ClusterChange.model`.
    package init(_ plan: RolloutPlan, on model: SystemModel) {
        // `apply` refuses to begin unless the settings made with CONFIG SET survive a restart. So no directive changes
        // when a simulated server restarts.
        var withRuntimeSettings = model
        withRuntimeSettings.restartDirectives = [:]
        self.plan = plan
        self.model = withRuntimeSettings
    }

    /// Simulates the plan once.
    ///
    /// - Parameter simulation: a simulation of `model` with `RemoteControl.scenario`.
    package func effects(in simulation: ClusterSimulation, run: Int) -> RolloutEffects {
        let driver = SimulatedDriver(plan, in: simulation, run: run)
        let names = plan.servers.map(\.name)
        // The moves of single slots are not simulated, so neither are the clients in a resharding.
        let clients = plan.movesSlots ? nil : RolloutClients(watching: driver.control, run: run, named: namedClients)
        let progress = RolloutProgress(plan, on: driver.observe(names))
        // The real `apply` waits as long as a resync advances. Here the timeout allows for two slow full resyncs
        // instead, because a new pod may first load its own files.
        let patience = RolloutRunner.defaultPatience + 2 * model.environment.process.fullCopy.quantile(0.99) / 1e9
        var runner = RolloutRunner(RolloutController(plan, progress: progress), driver: driver, patience: patience)
        let failure: String? = if case .stopped(let reason) = runner.run() { reason } else { nil }
        let end = driver.snapshot(of: names)
        var effects = RolloutEffects(of: driver.control, failure: failure, clients: clients)
        effects.reshardingSeconds = driver.reshardingSeconds
        effects.shards = end.serversByShard
        for server in end.servers { effects.workers[server.name] = server.pod?.worker }
        return effects
    }
}
