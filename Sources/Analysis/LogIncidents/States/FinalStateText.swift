extension [FinalState] {
    /// Describes servers that are all in the same condition.
    package var clause: String {
        let names: String = map(\.name).brief
        let (are, have, their) = count > 1 ? ("are", "have", "their") : ("is", "has", "its")
        let address: String = self[0].masterAddress.map { " at \($0)" } ?? ""
        let master: String = count > 1 ? "their masters" : "its master\(address)"
        return switch self[0].condition {
        case .cannotStart: "\(names) can't start"
        case .standalone: "\(names) \(are) not in cluster mode"
        case .neverFormed: "the cluster has not formed"
        case .oldAddresses: "\(names) can't find each other"
        case .lostID: "\(names) \(have) lost \(their) node ID, and \(are) in no shard"
        case .notJoined: "\(names) \(have) a new node ID, and \(have) not joined a working cluster"
        case .failedSaves: "\(names) can't save"
        case .authFails: "\(names) can't log in to \(master)"
        case .stopped: "\(names) \(are) down"
        case .unreachable where self[0].event != nil:
            "\(names) \(are) down with \(self[0].event?.worker.map { "worker \($0)" } ?? "\(their) worker")"
        case .unreachable: "\(names) \(are) down or cut off"
        case .resyncLoop: "\(names) can't finish a full resync"
        case .masterUnreachable: "\(names) can't reach \(master)"
        case .syncFails: "\(names) can't sync with \(master)"
        case .clusterDown: "\(names) \(have) cluster_state:fail"
        case .noMaster: count > 1 ? "the shards of \(names) have no master" : "the shard of \(names) has no master"
        case .tooFewReplicas: "\(names) \(are) refusing writes for lack of replicas"
        case .starting: "\(names) \(are) still starting"
        case .syncing: "\(names) \(are) not yet in sync"
        case .removed: "\(names) \(have) left the cluster"
        case .unknown: "the state of \(names) is unknown"
        case .well: "\(names) \(are) well"
        }
    }
}
