import RedisCluster

/// Describes each server's role. This shows the effect of operator commands, which need not cause a promotion.
extension LabCluster {
    /// One description per server: "a master of 5461 slots", "a replica of process 1", "outside the cluster", "silent".
    func serverDescriptions() async -> [String] {
        var views: [Int: ClusterView] = [:]
        for server in servers where server.answers { views[server.index] = try? await view(of: server.index) }
        return servers.map { server in
            guard views[server.index] != nil, let name = server.name else { return "silent" }
            // A forgotten or reset node is not a member for the others, whatever its own view says.
            let otherViews = views.filter { $0.key != server.index }.sorted { $0.key < $1.key }.map(\.value)
            let viewsListingServer = otherViews.filter { $0[name] != nil }
            guard let peerView = viewsListingServer.first, viewsListingServer.count * 2 > otherViews.count else {
                return "outside the cluster"
            }
            return roles(in: peerView)[server.index].displayName
        }
    }
}

extension LabCluster.Role {
    fileprivate var displayName: String {
        guard isMaster else { return master.map { "a replica of process \($0)" } ?? "a replica" }
        let count = slots.reduce(0) { $0 + $1.count }
        switch count {
        case 0: return "a master without slots"
        case 1: return "a master of 1 slot"
        default: return "a master of \(count) slots"
        }
    }
}
