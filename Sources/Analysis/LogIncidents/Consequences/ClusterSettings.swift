import LogLines

/// The facts about a cluster that its logs don't show. Times are in ms.
package struct ClusterSettings {
    /// Nil if it is unknown.
    package var nodeTimeout: Int?
    package var masters: Int = 3
    package var replicasPerMaster: Int = 1
    /// The replicas without which a master refuses writes, and the lag after which one no longer counts.
    package var replicasNeeded: Int = 0
    package var maxLag: Int = 10_000
    /// `stop-writes-on-bgsave-error`; nil if it is unknown.
    package var stopsWritesOnSaveError: Bool?
    /// Whether `appendonly` is known to be on.
    package var hasAOF: Bool = false
    /// False if `save` is known to be empty.
    package var hasSnapshots: Bool = true
    /// The names of the containers that run the servers; empty if they are unknown.
    package var containers: [String] = []

    package init(nodeTimeout: Int? = nil) { self.nodeTimeout = nodeTimeout }

    var serverCount: Int { masters * (1 + replicasPerMaster) }

    /// Whether the server answers writes with NOREPLICAS.
    func lacksReplicas(_ state: ServerState) -> Bool {
        state.isServingMaster && state.replicas.value(usual: replicasPerMaster) < replicasNeeded
    }
}

extension ServerState {
    /// Whether it runs as the master of some slots, as far as it knows.
    var isServingMaster: Bool {
        guard case .running = life, role == .master, !hasLostID else { return false }
        switch membership {
        case .joined, .clusterDown: return true
        case .unknown: return identity == nil
        case .alone, .standalone: return false
        }
    }
}
