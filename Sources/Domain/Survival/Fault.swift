package import SystemModel

/// A failure or a maintenance event that a cluster is judged on.
package enum Fault: Sendable, Hashable {
    /// A worker or host loses power permanently.
    case loseWorker(String)
    /// The worker of a random master loses power permanently. Used if the scheduler places the pods.
    case loseWorkerOfMaster
    /// All workers of a zone or rack lose power permanently.
    case loseDomain(FaultDomain)
    /// The zone of a worker that has no zone label is lost.
    case loseUnknownZone(of: String)
    case drain(String)
    /// These workers are drained one after another, and upgraded or replaced.
    case upgrade([String])
    /// A worker is drained, and shut down at a deadline whether or not it is empty.
    case spotInterruption(String)
    /// Something happens to one master, given by its number; nil picks one at random.
    case master(MasterFault, Int?)
    /// All pods are deleted at once.
    case restartAll
    case rollingRestart
    /// A rolling restart of one StatefulSet after another.
    case restartInTurn
    /// The NFS server hangs for 30 s.
    case storageStall
    /// The only NFS server stops permanently.
    case loseNFS
    /// Any other timeline: see `ClusterState.fault(of:)`.
    case scenario(ScenarioFault)

    package enum MasterFault: Sendable, Hashable {
        case deletePod, freeze, crash, outOfMemory
    }

    /// A scenario has the first kind that one of its steps resembles.
    package var kind: FaultKind {
        switch self {
        case .loseWorker, .loseWorkerOfMaster: .loseWorker
        case .loseDomain, .loseUnknownZone: .loseZone
        case .drain: .drain
        case .upgrade: .upgradeWorkers
        case .spotInterruption: .spotInterruption
        case .master(.deletePod, _): .deletePod
        case .master(.freeze, _): .freeze
        case .master(.crash, _): .crash
        case .master(.outOfMemory, _): .outOfMemory
        case .restartAll: .restartAll
        case .rollingRestart, .restartInTurn: .rollingRestart
        case .storageStall: .storageStall
        case .loseNFS: .loseNFS
        case .scenario(let fault): fault.kinds[0]
        }
    }

    /// The workers that it is known to hit; nil if it does not hit workers by name.
    package var workers: [String]? {
        switch self {
        case .loseWorker(let worker), .loseUnknownZone(let worker), .drain(let worker), .spotInterruption(let worker):
            [worker]
        case .loseDomain(let domain): domain.workers
        case .loseWorkerOfMaster, .master, .restartAll, .rollingRestart, .restartInTurn, .storageStall, .loseNFS,
            .upgrade, .scenario:
            nil
        }
    }

    /// The worker's name, or a domain's kind and name, such as "zone a"; empty if it does not hit workers by name.
    package var domainName: String {
        if case .loseDomain(let domain) = self { return domain.displayName }
        return workers?.first ?? ""
    }
}

/// The kinds of fault. The raw values are the IDs in `--fail-on`, policy files and JSON.
package enum FaultKind: String, Sendable, CaseIterable {
    case loseZone = "lose-zone"
    case loseWorker = "lose-worker"
    case restartAll = "restart-all"
    case rollingRestart = "rolling-restart"
    case storageStall = "nfs-stall"
    case drain
    case upgradeWorkers = "upgrade-workers"
    case spotInterruption = "spot-interruption"
    case deletePod = "delete-master"
    case freeze = "freeze-master"
    case crash = "kill-master"
    case outOfMemory = "out-of-memory"
    case loseNFS = "lose-nfs"
}
