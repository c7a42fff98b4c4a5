import LogIncidents
import LogLines
import RedisCluster

/// The shards when the logs end: which server has which node ID, and who owns the slots.
///
/// CLUSTER NODES may be from before or after the incident. It gives the shards, and the logs give the later failovers.
/// Without it, each replica's log names its master. A server is given by its index in `servers`.
struct EndShards {
    struct Shard {
        var master: Int
        var replicas: [Int] = []
        /// Empty if they are unknown.
        var slots: [ClosedRange<Int>] = []
    }

    private(set) var servers: [EndServer]
    private(set) var shards: [Shard] = []
    /// The ID under which the cluster knows each server, as far as that is certain.
    private(set) var memberIDs: [Int: String] = [:]

    /// The servers are the pods of a dump, so no others exist.
    private var isComplete: Bool { servers.first?.pod != nil }

    /// - Parameters:
    ///   - listed: the lines of CLUSTER NODES, if any.
    ///   - absent: the servers that appear only in other servers' logs.
    ///   - expected: the number of shards, if nothing lists them.
    init(_ servers: [EndServer], listed: [ClusterView.Node], absent: [FinalState], expected: Int) {
        self.servers = servers
        if listed.contains(where: { !$0.slots.isEmpty }) {
            adopt(listed.filter { !$0.flags.has(.handshake) })
        } else {
            followLogs(absent: absent, expected: expected)
        }
        for server in self.servers.indices where !isInShard(server) { attachToSmallestShard(server) }
        for shard in shards.indices { applyLaterFailover(&shards[shard]) }
    }

    private func isInShard(_ server: Int) -> Bool {
        shards.contains { $0.master == server || $0.replicas.contains(server) }
    }

    private mutating func attachToSmallestShard(_ server: Int) {
        guard let shard = shards.indices.min(by: { shards[$0].replicas.count < shards[$1].replicas.count }) else {
            return
        }
        shards[shard].replicas.append(server)
    }

    private func applyLaterFailover(_ shard: inout Shard) {
        let members: [Int] = [shard.master] + shard.replicas
        let promoted: [Int] = members.filter {
            servers[$0].presence != .newID && servers[$0].log?.role == .master && servers[$0].log?.promotedAt != nil
        }
        let latest: Int? = promoted.max { servers[$0].log?.promotedAt ?? 0 < servers[$1].log?.promotedAt ?? 0 }
        // A master that is well and has no promotion in its log was one all along.
        let isConfirmed: Bool = servers[shard.master].isUp && servers[shard.master].log?.role == .master
        guard let latest, !isConfirmed else { return }
        (shard.master, shard.replicas) = (latest, members.filter { $0 != latest })
    }

    /// A server that runs logs the cluster's failure, as the others have.
    private func mayHang(_ server: Int) -> Bool {
        !servers[server].hasReported && [.well, .unknown].contains(servers[server].condition)
            && servers.contains { $0.condition?.isTrouble == true && $0.isUp }
    }

    private mutating func markSilent(_ server: Int) {
        if servers[server].isUp { servers[server].presence = .silent }
    }

    // MARK: With CLUSTER NODES

    private mutating func adopt(_ nodes: [ClusterView.Node]) {
        let holders: [NodeName: Int] = match(nodes)
        for node in nodes where !node.slots.isEmpty {
            guard let master = holders[node.id] else { continue }
            let replicas: [Int] = nodes.filter { $0.master == node.id }.compactMap { holders[$0.id] }
            shards.append(Shard(master: master, replicas: replicas, slots: node.slots))
        }
        var owned = [Bool](repeating: false, count: SlotLayout.slotCount)
        for slot in nodes.flatMap(\.slots).joined() where owned.indices.contains(slot) { owned[slot] = true }
        var unowned: [ClosedRange<Int>] = []
        for slot in owned.indices where !owned[slot] {
            let start: Int? = unowned.last?.upperBound == slot - 1 ? unowned.popLast()?.lowerBound : nil
            unowned.append((start ?? slot)...slot)
        }
        // Their master has been forgotten already.
        if !unowned.isEmpty,
            let server = servers.indices.first(where: { servers[$0].presence == .newID && !isInShard($0) })
        {
            shards.append(Shard(master: server, slots: unowned))
        }
        shards.sort { $0.slots[0].lowerBound < $1.slots[0].lowerBound }
    }

    /// The server of each node: by its ID, by its address, or else among the servers that are left.
    private mutating func match(_ all: [ClusterView.Node]) -> [NodeName: Int] {
        // A new server that has only met the others is still outside every shard.
        let idle: [ClusterView.Node] = all.filter { $0.flags.has(.master) && $0.slots.isEmpty && !$0.isLost }
        for server in servers.indices where servers[server].isUp {
            let isListed: Bool = all.contains { $0.id.text == servers[server].id }
            let isStranger: Bool = !isListed && servers[server].id != nil && (servers[server].log?.isAlone ?? true)
            let isIdle: Bool =
                idle.contains { $0.id.text == servers[server].id } && servers[server].log?.role != .replica
            if isStranger || (isIdle && all.contains(where: \.isLost)) { servers[server].presence = .newID }
        }
        let nodes: [ClusterView.Node] = all.filter { node in
            !servers.contains { $0.presence == .newID && $0.id == node.id.text }
        }
        var holders: [NodeName: Int] = [:]
        func isFree(_ server: Int) -> Bool { !holders.values.contains(server) }
        let rules: [(EndServer, ClusterView.Node) -> Bool] = [
            { $0.id == $1.id.text }, { $0.log?.formerID == $1.id.text }, { $0.address == $1.endpoint },
        ]
        for matches in rules {
            for node in nodes where holders[node.id] == nil {
                let found: [Int] = servers.indices.filter { isFree($0) && matches(servers[$0], node) }
                if found.count == 1 { holders[node.id] = found[0] }
            }
        }
        for (id, server) in holders { memberIDs[server] = id.text }
        // An owner is assumed to be lost permanently, because a failover also helps if it can return.
        func order(_ server: Int) -> Int { servers[server].presence == .newID ? 0 : servers[server].isUp ? 2 : 1 }
        var free: [Int] = servers.indices.filter(isFree).sorted { (order($0), $0) < (order($1), $1) }
        let unmatched: [ClusterView.Node] = nodes.filter { holders[$0.id] == nil }
            .sorted { $0.matchingOrder < $1.matchingOrder }
        let areAllNew: Bool = free.allSatisfy { servers[$0].presence == .newID }
        for node in unmatched {
            if let server = free.first, isComplete || (node.isLost && !servers[server].isUp) {
                holders[node.id] = free.removeFirst()
                if areAllNew && (isComplete || node.flags.has(.noAddress)) { memberIDs[server] = node.id.text }
            } else if !isComplete, !node.slots.isEmpty || !node.flags.has(.noAddress) {
                holders[node.id] = servers.count
                servers.append(EndServer(name: node.endpoint ?? "node \(node.id.text.prefix(8))", id: node.id.text))
            }
        }
        for node in nodes {
            guard let server = holders[node.id] else { continue }
            if !isComplete, servers[server].presence != .newID {
                servers[server].address = node.endpoint
            }
            if node.isLost, servers[server].isUnseen || mayHang(server) { markSilent(server) }
        }
        return holders
    }

    // MARK: From the logs alone

    private mutating func followLogs(absent: [FinalState], expected: Int) {
        for server in servers.indices {
            memberIDs[server] = servers[server].presence == .newID ? servers[server].log?.formerID : servers[server].id
        }
        var unpaired: [Int] = servers.indices.filter { !servers[$0].isUp && memberIDs[$0] == nil }
        for state in absent {
            let id: String? = state.evidence?.message.node
            guard !memberIDs.values.contains(id ?? "") else { continue }
            if let server = unpaired.first {
                // It is the ID of a pod that has no log, or of a server whose older log is gone.
                if unpaired.count == 1, absent.count == 1 { memberIDs[server] = id }
                unpaired.removeFirst()
            } else if !isComplete {
                memberIDs[servers.count] = id
                servers.append(EndServer(name: state.name, address: state.evidence?.message.value, presence: .silent))
            }
        }
        shards = servers.indices.filter { servers[$0].isUp && servers[$0].log?.role == .master }.map {
            Shard(master: $0)
        }
        for server in servers.indices where servers[server].isUp && servers[server].log?.role == .replica {
            attachReplica(server, expected: expected)
        }
        // Without a replica that reports it, a missing master shows only in the cluster's state.
        let isDown: Bool = servers.contains { $0.condition == .clusterDown }
        let candidates: [Int] = servers.indices.filter { !isInShard($0) && servers[$0].log?.role != .replica }
        let healthy: [Int] = candidates.filter { servers[$0].isUp }
        let missing: [Int] = candidates.filter {
            !servers[$0].isUp && (isDown || (servers[$0].presence == .newID && servers[$0].log?.formerRole == .master))
        }
        for server in missing + healthy where shards.count < expected {
            shards.append(Shard(master: server))
        }
        // Without a quorum, nobody flags a master that hangs.
        if isDown, shards.allSatisfy({ servers[$0.master].isUp }) {
            for shard in shards where mayHang(shard.master) { markSilent(shard.master) }
        }
        while shards.count < expected, !isComplete {
            shards.append(Shard(master: servers.count))
            servers.append(EndServer(name: "master \(shards.count)", isAssumed: true))
        }
    }

    private mutating func attachReplica(_ replica: Int, expected: Int) {
        let identity: Identity? = servers[replica].log?.master
        var master: Int? = servers.indices.first { server in
            server != replica
                && ((identity?.id != nil && memberIDs[server] == identity?.id)
                    || (identity?.address != nil && servers[server].address == identity?.address))
        }
        let missesMaster: Bool = servers[replica].log?.isLinkFailing == true || servers[replica].condition == .noMaster
        if master == nil, shards.count < expected {
            master = servers.indices.first {
                servers[$0].presence == .newID && servers[$0].log?.formerRole == .master && !isInShard($0)
            }
        }
        if master == nil, missesMaster, shards.count < expected {
            master = servers.indices.first { !servers[$0].isUp && !isInShard($0) && servers[$0].log?.role != .replica }
            if master == nil, !isComplete {
                master = servers.count
                servers.append(EndServer(name: identity?.address ?? "its master", presence: .silent))
            }
        }
        guard let master else { return }
        // A server with a new ID may have moved, and another may have its old address.
        if !isComplete, servers[master].address == nil, servers[master].presence != .newID {
            servers[master].address = identity?.address
        }
        if let shard = shards.firstIndex(where: { $0.master == master || $0.replicas.contains(master) }) {
            shards[shard].replicas.append(replica)
        } else {
            shards.append(Shard(master: master, replicas: [replica]))
        }
    }
}

extension ClusterView.Node {
    fileprivate var isLost: Bool { flags.has([.failing, .noAddress]) }

    fileprivate var endpoint: String? { address.ip.isEmpty ? nil : "\(address.ip):\(address.port)" }

    /// Lost owners come first, and then the other lost nodes.
    fileprivate var matchingOrder: Int { isLost ? (slots.isEmpty ? 1 : 0) : 2 }
}
