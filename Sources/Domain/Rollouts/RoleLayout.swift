import SystemModel

/// An observed cluster's roles and placement as a `Situation`, so that a rollout can judge and rearrange them by the
/// planner's rules. A `Situation` numbers the servers, and lists each shard's master first.
struct RoleLayout {
    /// The name of each server of `situation`.
    private let names: [String]
    /// The first slot of each shard of `situation`.
    private let shards: [Int]
    private let zones: [FaultDomain]
    private var situation: Situation

    init(_ cluster: ObservedCluster, coversZones: Bool) {
        let zones = Set(coversZones ? cluster.workers.compactMap(\.zone) : []).sorted().map { zone in
            FaultDomain(key: "zone", name: zone, workers: cluster.workers.filter { $0.zone == zone }.map(\.name))
        }
        self.init(cluster, zones: zones)
    }

    /// - Parameter domains: the workers of each zone or rack.
    init(_ cluster: ObservedCluster, domains: [[String]]) {
        self.init(cluster, zones: domains.map { FaultDomain(key: "", name: "", workers: $0) })
    }

    private init(_ cluster: ObservedCluster, zones: [FaultDomain]) {
        self.zones = zones
        let roles = cluster.roles
        let servers = cluster.servers.filter { roles[$0.name] != nil }
        names = servers.map(\.name)
        shards = Set(roles.values.map(\.shard)).sorted()
        func indices(with role: ShardRole) -> [Int] { servers.indices.filter { roles[servers[$0].name] == role } }
        let members = shards.map { shard in
            let masters = indices(with: ShardRole(shard: shard, isMaster: true))
            let replicas = indices(with: ShardRole(shard: shard, isMaster: false))
            return masters + replicas
        }
        situation = Situation(workers: servers.map { $0.pod?.worker }, shards: members)
    }

    var roles: [String: ShardRole] {
        var roles: [String: ShardRole] = [:]
        for (shard, servers) in zip(shards, situation.shards) {
            for server in servers { roles[names[server]] = ShardRole(shard: shard, isMaster: server == servers[0]) }
        }
        return roles
    }

    /// Whether the cluster survives the loss of any one worker or zone.
    var isSafe: Bool { situation.fatalLosses(domains: zones) == 0 }

    private func replacing(_ new: Situation?) -> RoleLayout {
        var layout = self
        layout.situation = new ?? situation
        return layout
    }

    /// The layout with replicas reassigned so that no shard is entirely on one worker; unchanged if none is found.
    var withSeparateReplicas: RoleLayout { replacing(Rearrangement(separating: situation, domains: zones)?.result) }

    /// The layout with roles that make it safe; unchanged if none are found. With `keepsShards`, no replica moves to
    /// another shard.
    func secured(keepsShards: Bool) -> RoleLayout {
        replacing(situation.withSafeRoles(domains: zones, keepsShards: keepsShards))
    }
}
