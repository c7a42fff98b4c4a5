import RedisCluster

/// The steps that add and remove shards and pods. Each returns the next decision, or nil once the step is complete.
extension RolloutController {
    /// The new shard gets one slot as soon as it has its replicas. From then on it has a vote and can fail over, and
    /// the steps that choose roles can see it.
    ///
    /// - Parameter total: the number of shards with this one.
    mutating func addShard(_ servers: [String], total: Int) -> RolloutDecision? {
        guard cluster.isWritable, let source = cluster.shards.max(by: { $0.slotCount < $1.slotCount }) else {
            return .wait("some slots take no writes")
        }
        guard cluster.shards.count < total else { return nil }
        // With OrderedReady, the next pod may be created only after this one has joined.
        for server in servers {
            if let decision = introduce(server, to: source) { return decision }
        }
        let masters = servers.compactMap(cluster.shard(ofMaster:))
        guard let target = masters.first, target.slotCount == 0 else {
            return .stop("\(servers[0]) belongs to another shard by now; use --undo, and start again")
        }
        if let decision = awaitAgreement() { return decision }
        if let replica = servers.first(where: { !target.servers.contains($0) }) {
            return .perform(.replicate(replica, master: target.master))
        }
        return move(1, from: source, to: target)
    }

    /// Checks that a new server is empty, and joins it to the cluster with CLUSTER MEET.
    private mutating func introduce(_ server: String, to shard: ObservedShard) -> RolloutDecision? {
        guard let newServer = status(of: server) else { return awaitAnswer(of: server) }
        if !progress.introduced.contains(server) {
            guard newServer.peers.isEmpty, !newServer.ownsSlots, !newServer.hasKeys else {
                return .stop(
                    "\(server) is not empty, so its volume may be that of an earlier pod; if no one needs that data, "
                        + "delete its claim and then the pod")
            }
            progress.introduced.append(server)
        }
        guard newServer.peer(shard.status.id) != nil, shard.status.peer(newServer.id) != nil else {
            return .perform(.meet([server], other: shard.master))
        }
        if !progress.joined.contains(server) { progress.joined.append(server) }
        return nil
    }

    /// Gives each shard an equal number of the servers that stay, and one of those as its master.
    mutating func spreadServers(without leaving: [String]) -> RolloutDecision? {
        if let decision = refillShardAtOnce() ?? adoptRoles() { return decision }
        var roles = progress.roles
        let shards = Set(roles.values.map(\.shard)).sorted()
        func staying(_ shard: Int) -> [String] {
            roles.filter { $0.value.shard == shard && !leaving.contains($0.key) }.keys.sorted()
        }
        // Move replicas from larger shards to the smallest, until the sizes differ by at most one.
        while let small = shards.min(by: { staying($0).count < staying($1).count }),
            let large = shards.first(where: { staying($0).count > staying(small).count + 1 })
        {
            let usedWorkers = staying(small).map { cluster[$0]?.pod?.worker }
            let replicas = staying(large).filter { roles[$0]?.isMaster == false }
            let onOtherWorker = replicas.last { !usedWorkers.contains(cluster[$0]?.pod?.worker) }
            guard let replicaToMove = onOtherWorker ?? replicas.last else { break }
            roles[replicaToMove]?.shard = small
        }
        for server in leaving {
            guard let role = roles[server], role.isMaster else { continue }
            guard let next = staying(role.shard).first else { return .stop("no server is left to succeed \(server)") }
            roles[server] = roles[next]
            roles[next] = role
        }
        progress.roles = roles
        return reachRoles()
    }

    /// Removes the last pods of a workload once they own no slots, and has the other servers forget them.
    mutating func shrink(_ name: String, to replicas: Int) -> RolloutDecision? {
        let leaving = plan.servers.filter { $0.workload == name && ($0.ordinal ?? 0) >= replicas }.map(\.name)
        if cluster.workloads.contains(where: { $0.name == name && $0.replicas > replicas }) {
            if let decision = awaitHealth() { return decision }
            guard cluster.isWritable else { return .wait("some slots take no writes") }
            if let master = leaving.first(where: { status(of: $0)?.ownsSlots == true }) { return stepDown(master) }
            return .perform(.scale(name, replicas: replicas))
        }
        if let left = leaving.first(where: { cluster[$0]?.pod != nil }) { return .wait("\(left) still exists") }
        progress.removed = Set(progress.removed + leaving).sorted()
        progress.introduced.removeAll(where: leaving.contains)
        for server in leaving {
            progress.roles[server] = nil
            progress.barredReplicas[server] = nil
            forgetDifferences(of: server)
        }
        let ids = leaving.compactMap { progress.nodeIDs[$0].flatMap(NodeName.init) }
        return awaitAnswers() ?? ids.compactMap(forget).first
    }
}
