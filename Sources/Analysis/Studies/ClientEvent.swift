import Assessment
import Clients
import ClusterModel
package import Survival
package import SystemModel

/// An event in which clients are simulated.
package struct ClientEvent: Sendable {
    /// The planned events that the gate `clients` judges.
    package static let plannedKinds: [FaultKind] = [.deletePod, .drain, .rollingRestart]

    package let scenario: Scenario
    /// The maintenance after which a run may end early; nil if it lasts until the horizon.
    let goal: MaintenanceGoal?

    package init(_ scenario: Scenario) {
        self.scenario = scenario
        goal = nil
    }

    /// - Parameter fault: one of `plannedKinds`.
    package init(_ fault: Fault, in model: SystemModel) {
        let standard = StandardFaults(model)
        let work = fault.maintenance
        goal = work.flatMap { work in standard.model.kubernetes.map { MaintenanceGoal(work: work, deployment: $0) } }
        let duration = work == nil ? 2 * standard.horizon : Maintenance.longestHorizon(model)
        scenario = standard.scenario(of: fault, horizon: duration + ClientObserver.patience)
    }

    /// Pods are stopped on purpose, so the time since the start says little about the downtime.
    package var isPlanned: Bool {
        scenario.timeline.contains { step in
            switch step.action {
            case .deletePod, .drain, .rollingRestart, .upgradeWorkers: true
            default: false
            }
        }
    }
}

/// Follows the clients, and ends a run once the maintenance is over and they have recovered.
final class ClientRunObserver: WorldObserver {
    let clients: ClientObserver
    private var work: MaintenanceObserver?
    /// When to look at the maintenance next, ns: -1 is at once, and `.max` never.
    private var nextPoll: Int64
    private var workEndedAt: Int64?
    private(set) var canStop: Bool = false

    init(_ clients: ClientObserver, work: MaintenanceObserver?) {
        self.clients = clients
        self.work = work
        nextPoll = work == nil ? .max : -1
    }

    func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
        let next = clients.observe(at: time, world)
        if time >= nextPoll { poll(at: time, world) }
        guard let next, next < nextPoll else { return nextPoll }
        return next
    }

    private func poll(at time: Int64, _ world: ClusterSimulation) {
        guard let workEndedAt else {
            nextPoll = work?.observe(at: time, world) ?? .max
            if work?.canStop == true { self.workEndedAt = time }
            return
        }
        canStop = clients.isSettled(world) || time >= workEndedAt + ClientObserver.patience
        nextPoll = time + 1_000_000_000
    }
}
