import Kubernetes
package import SystemModel

/// Built-in scenarios that every model has without a scenario file.
package struct StandardFaults: Sendable {
    package let model: SystemModel
    /// The workers that have or could get a server. With manifests, those that no pod of the set could run on are
    /// excluded.
    package let workers: [String]

    package init(_ model: SystemModel) {
        self.model = model
        workers =
            switch model.deployment {
            case .processes(let deployment): deployment.hosts
            case .kubernetes(let deployment): deployment.usableWorkers
            }
    }

    /// Workers that can be lost with servers on them: a cordoned worker keeps its pods.
    package var occupied: [String] {
        guard let deployment = model.kubernetes, let placement = deployment.placement else { return workers }
        let held = Set(placement.compactMap(\.self)).union(workers)
        return deployment.objects.nodes.map(\.name).filter(held.contains)
    }

    /// Zones and other fault domains that contain several workers.
    package var domains: [FaultDomain] { model.faultDomains }

    /// The length of a run, ns: 30 s plus eight node timeouts. Dead servers are replaced within seconds, and failed
    /// elections are repeated after four node timeouts, so a cluster that is still down then will not recover by
    /// itself.
    package var horizon: Int64 { 30_000_000_000 + 8 * model.longestNodeTimeout * 1_000_000 }

    package var isKubernetes: Bool { model.kubernetes != nil }

    package func name(of process: Int) -> String { model.name(ofProcess: process) }

    // MARK: Scenarios

    package func scenario(
        _ name: String, _ question: String, _ steps: [Scenario.Step], horizon: Int64? = nil
    ) -> Scenario {
        Scenario(
            name: name, question: question, parameters: [], timeline: steps, horizon: horizon ?? self.horizon)
    }

    package func scenario(_ name: String, _ action: Action, horizon: Int64? = nil) -> Scenario {
        scenario(name, name, [Scenario.Step(at: 0, action: action)], horizon: horizon)
    }

    /// A pod is deleted or, without Kubernetes, a server is killed permanently.
    package func lose(_ target: Target, named name: String) -> Scenario {
        if isKubernetes {
            return scenario("delete \(name)", .deletePod(target, graceSeconds: nil), horizon: 2 * horizon)
        }
        return scenario("kill \(name)", .kill(target, restartAfter: nil, newAddress: false))
    }

    /// A master stops responding. A deleted pod would be recreated instead, whether or not a replica is promoted.
    package var unresponsiveMaster: Scenario {
        let master = Target.masters(count: 1)
        return isKubernetes
            ? scenario("a master hangs", .freeze(master, duration: nil)) : lose(master, named: "a master")
    }

    /// A worker loses power permanently.
    package func crash(_ worker: String) -> Scenario {
        scenario("lose \(worker)", .crashNode(.node(worker), duration: nil))
    }

}

extension SystemModel {
    /// The model with a write load: an idle server hardly touches its files, and loses nothing.
    package var underLoad: SystemModel {
        environment.load > 0 ? self : configured { $0.environment.load = SystemModel.defaultLoad }
    }

    package func configured(_ change: (inout SystemModel) -> Void) -> SystemModel {
        var model = self
        change(&model)
        return model
    }
}
