package import SystemModel

/// An event of `what-if` that is derived from a built-in scenario by changing its target or its action.
package enum DerivedEvent: String, CaseIterable, Sendable {
    case killReplica = "kill-replica"
    case deleteReplica = "delete-replica"
    case freezeReplica = "freeze-replica"
    case stopMaster = "stop-master"
    case forceDelete = "force-delete"
    case loseVolume = "lose-volume"
    case deleteClaim = "delete-pvc"
    case rebootWorker = "reboot-worker"
    case cutZone = "cut-zone"
    case nfsRestart = "nfs-restart"
    /// The scenario `failover`, renamed because `what-if` reads that word as a step of the plan.
    case manualFailover = "manual-failover"

    package var scenario: String {
        switch self {
        case .killReplica, .stopMaster, .loseVolume: "kill-master"
        case .deleteReplica, .forceDelete, .deleteClaim: "delete-master"
        case .freezeReplica: "freeze-master"
        case .rebootWorker: "lose-worker"
        case .cutZone: "lose-zone"
        case .nfsRestart: "nfs-stall"
        case .manualFailover: "failover"
        }
    }

    package var hitsReplicas: Bool { [.killReplica, .deleteReplica, .freezeReplica].contains(self) }

    /// A clause that describes the simulated fault; nil if the event's name is clear enough.
    package var explanation: String? {
        switch self {
        case .loseVolume: "the server is killed, and starts again at the same address without its files"
        case .deleteClaim: "the pod goes with its claim, and comes back empty at a new address"
        case .rebootWorker: "the worker loses power without a drain, and boots again"
        case .cutZone: "the zone's workers lose all their packets, and clients are elsewhere"
        default: nil
        }
    }

    /// The steps of this event, from those of the built-in scenario.
    ///
    /// - Parameter firstStep: the number that the first of them gets in the whole timeline.
    package func adapting(_ timeline: [Scenario.Step], firstStep: Int = 0) -> [Scenario.Step] {
        var steps: [Scenario.Step] = timeline
        steps[0].action = adapting(steps[0].action)
        // Kubernetes deletes a claim only once its pod is gone.
        guard self == .deleteClaim, case .deletePod(let target, _) = steps[0].action else { return steps }
        let sameServers: Target = if case .masters = target { .sameAs(step: firstStep) } else { target }
        return steps + [Scenario.Step(at: steps[0].at, action: .loseVolume(sameServers, restartAfter: nil))]
    }

    /// Converts the action of the built-in scenario to that of this event.
    private func adapting(_ action: Action) -> Action {
        let second: Int64 = 1_000_000_000
        return switch (self, action) {
        case (.forceDelete, .deletePod(let target, _)): .deletePod(target, graceSeconds: 0)
        case (.loseVolume, .kill(let target, let restart, _)): .loseVolume(target, restartAfter: restart)
        case (.stopMaster, .kill(let target, let restart, let moves)):
            .terminate(target, restartAfter: restart, newAddress: moves)
        case (.rebootWorker, .crashNode(let target, let duration)): .crashNode(target, duration: duration ?? second)
        case (.cutZone, .crashNode(let target, let duration)): .cutNode(target, duration: duration)
        case (.nfsRestart, .nfs(_, let target, let duration)): .nfs(.restart, target, duration: duration)
        default: action
        }
    }
}

extension ChainReader {
    /// After the loss of a worker, `force-delete` means its pods, unless the user chooses others.
    func targetsLostWorkers(_ index: Int, in chain: [AskedEvent]) -> Bool {
        let event: AskedEvent = chain[index]
        guard event.derived == .forceDelete, ["pod", "count", "shard"].allSatisfy({ event[$0] == nil }) else {
            return false
        }
        return chain[..<index].contains { earlier in
            (try? template(of: earlier))?.timeline.contains { $0.action.kind == .workerFault } == true
        }
    }
}

extension Scenario {
    /// The pods of the workers that are dead or cut off at that time, in ns; nil if there are none.
    func podsOfLostWorkers(at time: Int64) -> Target? {
        let targets: [Target] = timeline.sorted { $0.at < $1.at }.enumerated().flatMap { index, step -> [Target] in
            let isOver: Bool = step.action.duration.map { step.at + $0 <= time } ?? false
            guard step.action.kind == .workerFault, step.at <= time, !isOver else { return [] }
            return step.action.workers.isEmpty ? [.sameAs(step: index)] : step.action.workers.map(Target.node)
        }
        return targets.isEmpty ? nil : .union(targets)
    }
}
