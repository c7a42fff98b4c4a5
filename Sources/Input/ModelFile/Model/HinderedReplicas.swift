import RedisCluster
import SavedText
import SystemModel

/// Replicas that the files show to be unable to replace their masters.
struct HinderedReplicas {
    private let hindrances: [Int: Hindrance]
    private let shape: ClusterShape

    init(of model: SystemModel) {
        shape = model.shape
        hindrances = model.hinderedReplicas
    }

    /// A finding for `check`, and a warning for the other commands, for each hindrance.
    ///
    /// - Parameter kind: `pod` or `server`.
    func notes(kind: String, name: (Int) -> String, at place: Place) -> Notes {
        var notes = Notes()
        for hindrance in Hindrance.allCases {
            let servers = hindrances.filter { $0.value == hindrance }.keys.sorted()
            guard !servers.isEmpty else { continue }
            let names = servers.prefix(6).map(name).joined(separator: ", ") + (servers.count > 6 ? ", ..." : "")
            let consequence = "\(servers.count == 1 ? "it" : "they") can't replace a master"
            notes.warn(at: place, "\(names): \(hindrance.cause)", consequence, instead: hindrance.remedy)
            notes.findings.append(
                Finding(
                    servers.contains(where: leavesMasterAlone) ? .problem : .warning, "\(kind)/\(names)",
                    "\(hindrance.cause): \(consequence)", advice: hindrance.remedy, isFundamental: true,
                    "replicaCannotTakeOver"))
        }
        return notes
    }

    private func leavesMasterAlone(_ replica: Int) -> Bool {
        shape.replicas(of: shape.master(of: replica) ?? 0).allSatisfy { hindrances[$0] != nil }
    }
}

extension Hindrance {
    fileprivate var cause: String {
        switch self {
        case .outOfSync: "failed, not Ready, or without a link to its master"
        case .linkDown: "without a link to its master"
        case .neverSynced: "has not finished its first full resync"
        case .chained: "replicates another replica"
        case .notAdded: "not in CLUSTER NODES"
        case .emptyMaster: "master without slots, not a replica"
        case .noFailover: "cluster-replica-no-failover is yes"
        }
    }

    fileprivate var remedy: String {
        switch self {
        case .outOfSync, .linkDown, .neverSynced:
            "read its log and INFO replication; once it is in sync, ask again with new files"
        case .chained: "attach it to the master with CLUSTER REPLICATE (rehearse advise has the commands)"
        case .notAdded: "add it as a replica (rehearse advise has the commands), then save CLUSTER NODES again"
        case .emptyMaster: "give it slots, or a master with CLUSTER REPLICATE (rehearse advise has the commands)"
        case .noFailover: "set it to no, unless that replica must never take over"
        }
    }
}
