import RedisCluster
import SystemModel

/// The health checks that a cluster must pass before a fault.
extension LabCluster {
    package func awaitHealth(within timeout: Duration) async throws {
        try await awaitCondition("the cluster did not become healthy", timeout) { try await self.healthProblem() }
    }

    /// The first health problem, or nil. Healthy means: every node ok, none flagged PFAIL, all links up, agreement on
    /// roles, every replica in sync, and no server loading or rewriting.
    private func healthProblem() async throws -> String? {
        var agreedRoles: [Role]?
        for index in servers.indices {
            let address = servers[index].address
            guard try await text(index, "CLUSTER", "INFO").contains("cluster_state:ok") else {
                return "cluster_state of \(address) is fail"
            }
            let view = try await view(of: index)
            if let why = healthProblem(of: view) { return "\(address): \(why)" }
            let roles = roles(in: view)
            if let agreedRoles, agreedRoles != roles {
                return "\(address) disagrees about roles with \(servers[0].address)"
            }
            agreedRoles = roles
            if let why = try await pendingWork(of: index) { return "\(address): \(why)" }
        }
        let hasLoneMaster = agreedRoles?.contains { $0.isMaster && !$0.hasReplicas } == true
        return hasLoneMaster && shape.isReplicated ? "a master has no replica" : nil
    }

    private func healthProblem(of view: ClusterView) -> String? {
        guard view.nodes.count == shape.nodes else { return "\(view.nodes.count) nodes of \(shape.nodes)" }
        for node in view.nodes {
            let flags: [NodeFlags] = [.pfail, .fail, .handshake, .noAddress]
            if flags.contains(where: { node.flags.has($0) }) { return "\(node.id.text) is \(node.flags.text)" }
            if !node.isConnected { return "\(node.id.text) is disconnected" }
        }
        return nil
    }

    /// The work that a server has not finished yet.
    private func pendingWork(of index: Int) async throws -> String? {
        let replication = try await text(index, "INFO", "replication")
        if replication.contains("role:slave"), !replication.contains("master_link_status:up") { return "not in sync" }
        let persistence = try await text(index, "INFO", "persistence")
        for activity in ["loading", "rdb_bgsave_in_progress", "aof_rewrite_in_progress"]
        where persistence.contains("\(activity):1") { return activity }
        return nil
    }

    // MARK: Roles

    /// A node's role in the cluster, in one observer's view.
    struct Role: Equatable {
        var isMaster: Bool
        var ownsSlots: Bool
        /// The server that it replicates.
        var master: Int?
        var hasReplicas = false
        var slots: [ClosedRange<Int>] = []
    }

    /// The role of each server.
    func roles(in view: ClusterView) -> [Role] {
        var roles = servers.map { server in
            guard let name = server.name, let node = view[name] else { return Role(isMaster: false, ownsSlots: false) }
            let master = servers.firstIndex { $0.name != nil && $0.name == node.master }
            return Role(
                isMaster: node.flags.has(.master), ownsSlots: !node.slots.isEmpty, master: master, slots: node.slots)
        }
        for role in roles { if let master = role.master { roles[master].hasReplicas = true } }
        return roles
    }

    /// Roles as the first server that answers sees them.
    func currentRoles() async throws -> [Role] {
        for server in servers where server.answers {
            if let view = try? await view(of: server.index) { return roles(in: view) }
        }
        throw LabError("no server answers", "every server is down or frozen", instead: "give the scenario fewer steps")
    }

    func name(_ index: Int) -> NodeName? { servers[index].name }
}
