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
            let others = views.filter { $0.key != server.index }.sorted { $0.key < $1.key }.map(\.value)
            let members = others.filter { $0[name] != nil }
            guard let witness = members.first, members.count * 2 > others.count else { return "outside the cluster" }
            return roles(in: witness)[server.index].displayName
        }
    }
}

extension LabCluster.Role {
    fileprivate var displayName: String {
        guard isMaster else { return master.map { "a replica of process \($0)" } ?? "a replica" }
        let count = slots.reduce(0) { $0 + $1.count }
        return count == 0 ? "a master without slots" : "a master of \(count) slot\(count == 1 ? "" : "s")"
    }
}
