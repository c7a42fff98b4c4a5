package import ClusterModel
import Kubernetes
package import Rollouts
package import SystemModel

/// The cost of a plan, from runs of the same controller that `rehearse apply` uses.
package struct RolloutForecast: Sendable {
    package let plan: RolloutPlan
    /// The cluster with the plan's workers, rules and settings, but with today's placement, roles and preStop hooks.
    package let model: SystemModel

    /// Nil if the plan's duration depends on people or an operator: it repairs servers, adds servers without a
    /// StatefulSet, or leaves the restarts to others.
    package init?(_ plan: RolloutPlan, from today: SystemModel, to after: SystemModel) {
        let scales = plan.steps.contains { if case .scale = $0 { true } else { false } }
        let names = (0..<after.shape.nodes).map(after.name(ofProcess:))
        guard plan.precondition == .healthy, plan.unverifiable == nil, !plan.steps.contains(.awaitRollout),
            scales || !plan.servers.contains(where: \.isNew), Set(names) == Set(plan.servers.map(\.name))
        else { return nil }
        let numbers = (0..<today.shape.nodes).compactMap { names.firstIndex(of: today.name(ofProcess: $0)) }
        let now = Situation(workers: Situations(today).likeliest.workers, shape: today.shape)
        var workers = [String?](repeating: nil, count: names.count)
        for (number, worker) in zip(numbers, now.workers) { workers[number] = worker }
        var model = after.placed(Situation(workers: workers, shards: now.shards.map { $0.map { numbers[$0] } }))
        if var deployment = model.kubernetes, let old = today.kubernetes {
            let known = Set(deployment.objects.nodes.map(\.name))
            guard now.workers.allSatisfy({ $0.map(known.contains) == true }) else { return nil }
            if old.stops.count == deployment.stops.count { deployment.stops = old.stops }
            model.deployment = .kubernetes(deployment)
        }
        (self.plan, self.model) = (plan, model)
    }

    /// - Parameter simulation: of `model` and `RemoteControl.scenario`.
    package func cost(in simulation: ClusterSimulation, run: Int) -> RolloutCost {
        let driver = SimulatedDriver(plan, in: simulation, run: run)
        let progress = RolloutProgress(plan, on: driver.observe(plan.servers.map(\.name)))
        var runner = RolloutRunner(RolloutController(plan, progress: progress), driver: driver)
        let failure: String? = if case .stopped(let reason) = runner.run() { reason } else { nil }
        let outcome = driver.control.finish()
        return RolloutCost(
            seconds: driver.now, downtime: Double(outcome.anySlotUnserved) / 1e9,
            losesKeys: outcome.missing.contains(.keys), failure: failure)
    }
}

extension RolloutCost {
    /// Nil without runs.
    package init?(ofRuns runs: [RolloutCost]) {
        guard let downtime = runs.map(\.downtime).max() else { return nil }
        self.init(
            seconds: runs.map(\.seconds).sorted()[runs.count / 2].rounded(),
            downtime: (downtime * 1000).rounded() / 1000, losesKeys: runs.contains(where: \.losesKeys),
            failure: runs.compactMap(\.failure).first)
    }
}
