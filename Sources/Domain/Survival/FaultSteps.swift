package import SystemModel

/// The scenario steps of each fault. Assessments simulate them, and the built-in scenarios are written from them.
extension Fault {
    /// The action that inflicts it. A spot interruption and a scenario have more: see `steps(in:)`.
    package var action: Action {
        switch self {
        case .loseWorker(let worker), .loseUnknownZone(let worker): .crashNode(.node(worker), duration: nil)
        case .loseWorkerOfMaster: .crashNode(.workerOf(.masters(count: 1)), duration: nil)
        case .loseDomain(let domain): .crashNode(.union(domain.workers.map { .node($0) }), duration: nil)
        case .drain(let worker), .spotInterruption(let worker): .drain(.union([.node(worker)]))
        case .upgrade(let workers): .upgradeWorkers(.union(workers.map { .node($0) }), nil)
        case .master(let what, let master): what.action(on: master.map(Target.process) ?? .masters(count: 1))
        case .restartAll: .deletePod(.all, graceSeconds: nil)
        case .rollingRestart: .rollingRestart()
        case .restartInTurn: .rollingRestart(inTurn: true)
        case .storageStall: .nfs(.stall, .all, duration: 30_000_000_000)
        case .loseNFS: .nfs(.restart, .all, duration: nil)
        case .scenario(let fault): fault.scenario.timeline[0].action
        }
    }

    package func steps(in model: SystemModel) -> [Scenario.Step] {
        if case .scenario(let fault) = self { return fault.scenario.timeline }
        guard case .spotInterruption(let worker) = self else { return [Scenario.Step(at: 0, action: action)] }
        let spot = SpotInterruption(model)
        let warning: Action = spot.warning == .nodeShutdown ? .shutDownNode(.node(worker)) : action
        let loss: Action = Fault.loseWorker(worker).action
        return [Scenario.Step(at: 0, action: warning), Scenario.Step(at: spot.notice, action: loss)]
    }
}

extension Fault.MasterFault {
    fileprivate func action(on target: Target) -> Action {
        switch self {
        case .deletePod: .deletePod(target, graceSeconds: nil)
        case .freeze: .freeze(target, duration: nil)
        case .crash: .kill(target, restartAfter: nil, newAddress: false)
        case .outOfMemory: .outOfMemory(target, .now, duration: nil, restartAfter: nil)
        }
    }
}
