package import ClusterModel
package import Survival
package import SystemModel

/// The kind of a cause. It does not depend on the servers that a run happens to hit.
///
/// `FixCandidates` switches over every case, so a new cause must name its fixes.
package enum CauseID: Hashable, Sendable {
    /// A server is out of service.
    case absence(Absence.Reason)
    /// No replica takes over.
    case hindrance(FailoverHindrance.Kind)
    case resync(ResyncFailure)
    case save(SaveIncident.Effect)
    case defect(Defect)
    /// The runs show no more than this.
    case obstacle(Outcome.Obstacle)
    /// The verdict comes from the input, and not from a run.
    case harm(Harm)
    // Stages of the downtime; see `Delay.Reason`.
    case detection, election, handover, startDelay, failFlag, busBlocked, newAddresses, clusterDown
    case tooFewReplicas, refusedWrites
    // Reasons for lost keys.
    case oldSnapshot, noPersistence, filesLost, flushed
    // Reasons why maintenance hangs.
    case notReady, disruptionBudget
    case harmless

    init(_ reason: Delay.Reason) {
        self =
            switch reason {
            case .master(let absence): .absence(absence)
            case .detection: .detection
            case .election: .election
            case .handover: .handover
            case .startDelay: .startDelay
            case .failFlag: .failFlag
            case .busBlocked: .busBlocked
            case .newAddresses: .newAddresses
            case .clusterDown: .clusterDown
            case .tooFewReplicas: .tooFewReplicas
            case .refusedWrites: .refusedWrites
            }
    }

    /// The ID in JSON.
    package var rawValue: String {
        switch self {
        case .absence(let reason): reason.rawValue
        case .hindrance(let kind): kind.rawValue
        case .resync(let failure): failure.rawValue
        case .save(let effect): effect.rawValue
        case .defect(let defect): "\(defect)"
        case .obstacle(let obstacle): "\(obstacle)"
        case .harm(let harm): harm.rawValue
        case .harmless: "none"
        default: "\(self)"
        }
    }
}

extension Harm {
    /// The description as a clause.
    package var phrase: String {
        switch self {
        case .downAlready: "some slots refuse writes already"
        case .noQuorum: "no quorum of masters is left"
        case .shardLost: "a shard has no server that can take over"
        case .writesRefused: "a master refuses writes"
        case .storageLost: "every server freezes while it waits for its AOF"
        case .keysLost: "keys are lost"
        case .resyncFails: "a server never gets back in sync"
        case .noRecovery: "the cluster does not always recover"
        case .doesNotFit: "the workload does not fit"
        case .hangs: "it never finishes"
        case .tooSlow: "the downtime is too long"
        }
    }
}
