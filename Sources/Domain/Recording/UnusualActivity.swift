package import RedisCluster

extension Recording.Entry {
    /// Whether the entry suggests a failure or maintenance. Changes of heartbeats, offsets, saves and settings don't
    /// count, because they also occur in a healthy cluster.
    ///
    /// - Parameter earlier: the previous CLUSTER NODES of the server that this entry is from.
    package func isUnusualActivity(since earlier: ClusterView?) -> Bool {
        switch self {
        case .silence, .note: true
        case .change(let change):
            !change.gone.isEmpty
                || change.lines.contains { line in
                    guard let earlierLine = earlier?[line.id] else { return true }
                    return line.isUnusualActivity(since: earlierLine)
                }
        case .status(let status): status.fields.contains { Recording.activityFields.contains($0.name) }
        // New servers show up in the views; a terminating pod shows here first.
        case .server(let server): server.podPhase == "Terminating"
        case .view: false
        }
    }
}

extension ClusterView.Node {
    fileprivate func isUnusualActivity(since earlier: ClusterView.Node) -> Bool {
        // Nodes keep retrying a dead server, so its link flaps.
        let isStillFailing = flags.has(.failing) && earlier.flags.has(.failing)
        if isConnected != earlier.isConnected, !isStillFailing { return true }
        return flags != earlier.flags || master != earlier.master || slots != earlier.slots
            || address != earlier.address || configEpoch != earlier.configEpoch
    }
}

extension Recording {
    /// The fields of CLUSTER INFO, ROLE and INFO whose changes indicate unusual activity.
    fileprivate static let activityFields: Set = [
        "cluster_state", "cluster_slots_pfail", "cluster_slots_fail", "role", "master_link_status", "replicas_in_sync",
        "loading", WriteError.field,
    ]
}
