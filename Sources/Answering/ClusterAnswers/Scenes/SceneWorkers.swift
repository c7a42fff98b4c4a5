import Documents
import Kubernetes
import SystemModel

/// The servers' workers or hosts: their names and zones, and when the scenario takes one down.
struct SceneWorkers {
    struct Outage {
        let worker: Int
        /// ns after the fault.
        let from: Int64
        /// Nil if the loss is permanent.
        let until: Int64?
        let state: SceneChange.MachineState
    }

    let names: [String]
    private let zones: [String: FaultDomain]

    init(_ deployment: Deployment) {
        let domains: [FaultDomain]
        switch deployment {
        case .processes(let deployment):
            names = deployment.hosts
            domains = deployment.domains
        case .kubernetes(let deployment):
            names = deployment.objects.nodes.map(\.name)
            domains = deployment.faultDomains
        }
        // Use only the first kind of domain: racks and others follow zones, and divide the same workers.
        let faultDomains = domains.filter { $0.key == domains.first?.key }
        zones = Dictionary(
            faultDomains.flatMap { domain in domain.workers.map { ($0, domain) } },
            uniquingKeysWith: { first, _ in first })
    }

    func name(_ worker: Int) -> String? { names.indices.contains(worker) ? names[worker] : nil }

    func zone(_ worker: Int) -> FaultDomain? { name(worker).flatMap { zones[$0] } }

    /// The downtimes of the workers or hosts that have servers at the time.
    ///
    /// - Parameters:
    ///   - targets: the servers that each step hit.
    ///   - worker: returns the worker or host of a server at a given time.
    static func outages(
        in scenario: Scenario, targets: [[Int]], worker: (_ server: Int, _ time: Int64) -> Int
    ) -> [Outage] {
        zip(scenario.timeline, targets).flatMap { step, servers -> [Outage] in
            guard step.action.kind == .workerFault else { return [] }
            let state: SceneChange.MachineState = step.action.impact == .poweredOff ? .off : .cutOff
            let duration = step.action.duration
            return Set(servers.map { worker($0, step.at) }).sorted().map { worker in
                Outage(worker: worker, from: step.at, until: duration.map { step.at + $0 }, state: state)
            }
        }
    }
}
