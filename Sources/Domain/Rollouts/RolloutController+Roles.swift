import RedisCluster

/// Handovers (CLUSTER FAILOVER) and reassignments of replicas (CLUSTER REPLICATE). Each step sets the intended roles in
/// `progress.roles`, and `reachRoles` gets the cluster there.
///
/// A function returns the next decision, or nil once its goal is reached, so `a() ?? b()` does `a` first.
///
/// Servers are identified by name, and shards by their first slot. `members` are the servers that currently belong to
/// the cluster. Times are in seconds.
extension RolloutController {
    package static let migrationBarrier: String = "cluster-migration-barrier"
    /// Every version knows this older name of `cluster-replica-no-failover`.
    package static let noFailover: String = "cluster-slave-no-failover"
    /// No master has this many replicas, so none migrates.
    package static let highBarrier: String = "9999"
    /// How long to wait for a handover. The server abandons a manual failover after 5 s.
    private static let handoverSeconds: Double = 7

    mutating func promote(_ server: String) -> RolloutDecision? {
        if let decision = adoptRoles() { return decision }
        guard let shard = progress.roles[server]?.shard else { return .stop("\(server) belongs to no shard") }
        for (name, role) in progress.roles where role.shard == shard { progress.roles[name]?.isMaster = name == server }
        return reachRoles()
    }

    mutating func reassign(_ pairs: [RolloutStep.Pair]) -> RolloutDecision? {
        if let decision = adoptRoles() { return decision }
        for pair in pairs {
            guard let shard = progress.roles[pair.master]?.shard, progress.roles[pair.replica]?.isMaster == false else {
                return .stop("the roles of \(pair.replica) and \(pair.master) are not as planned")
            }
            progress.roles[pair.replica]?.shard = shard
        }
        return reachRoles()
    }

    mutating func separateReplicas() -> RolloutDecision? {
        if let decision = reachRoles() { return decision }
        progress.roles = RoleLayout(cluster, coversZones: false).withSeparateReplicas.roles
        return reachRoles()
    }

    mutating func secureLayout(coversZones: Bool, keepsShards: Bool) -> RolloutDecision? {
        if let decision = reachRoles() { return decision }
        let layout = RoleLayout(cluster, coversZones: coversZones).secured(keepsShards: keepsShards)
        progress.roles = layout.roles
        progress.isLayoutUnsafe = !layout.isSafe
        return reachRoles()
    }

    /// Waits for a healthy cluster, and adds the servers that have no intended role yet to `progress.roles`. It also
    /// attaches a server that has dropped out of its shard.
    mutating func adoptRoles() -> RolloutDecision? {
        if let decision = awaitHealth() { return decision }
        let actualRoles = cluster.roles
        let isFirstAdoption = progress.roles.isEmpty
        guard isFirstAdoption || Set(actualRoles.values.map(\.shard)) == Set(progress.roles.values.map(\.shard)) else {
            return .stop("slots have moved to other shards since the rollout began")
        }
        for (name, role) in actualRoles where progress.roles[name] == nil {
            // After the first adoption each shard has an intended master, so later servers are meant to be replicas.
            progress.roles[name] = ShardRole(shard: role.shard, isMaster: role.isMaster && isFirstAdoption)
        }
        if isFirstAdoption, progress.isUndoing, !plan.movesSlots { returnSpareReplicas() }
        // A start script may reset a replica, which then looks like a healthy master without slots.
        for server in members where actualRoles[server.name] == nil {
            guard let master = progress.roles[server.name].flatMap({ Self.master(of: $0.shard, actualRoles) }) else {
                continue
            }
            return attach(server.name, toShardOf: master)
        }
        return nil
    }

    /// Gets the cluster to `progress.roles`: first each server into its shard, and then each master into its role.
    ///
    /// - Parameter exempt: a shard that may have any master for now.
    mutating func reachRoles(exceptMasterOf exempt: Int? = nil) -> RolloutDecision? {
        if let decision = refillShardAtOnce() ?? adoptRoles() { return decision }
        let actualRoles = cluster.roles
        if let misplacedServer = nextMisplacedServer(actualRoles) {
            if let decision = suspendMigration() { return decision }
            if actualRoles[misplacedServer]?.isMaster == true { return stepDown(misplacedServer) }
            return barFromElections(misplacedServer) ?? replicateIntendedMaster(misplacedServer, actualRoles)
        }
        if let decision = resumeMigration() { return decision }
        for server in members {
            guard let role = progress.roles[server.name], role.isMaster, role.shard != exempt,
                let master = Self.master(of: role.shard, actualRoles), master != server.name
            else { continue }
            // Don't promote a server that still runs the old version.
            if plan.changesVersion == true, server.pod?.isOutdated == true { continue }
            return handOver(from: master, to: server.name)
        }
        return nil
    }

    static func master(of shard: Int, _ roles: [String: ShardRole]) -> String? {
        roles.filter { $0.value == ShardRole(shard: shard, isMaster: true) }.keys.min()
    }

    // MARK: Reassignments

    private static func serverCount(of shard: Int?, _ roles: [String: ShardRole]) -> Int {
        roles.values.count { $0.shard == shard }
    }

    /// An undo may begin halfway through an exchange of replicas. The master that has none then needs one before its
    /// pod can be replaced.
    private mutating func returnSpareReplicas() {
        let original = progress.original.roles
        for shard in Set(original.values.map(\.shard)).sorted() {
            let roles = progress.roles
            guard Self.serverCount(of: shard, roles) == 1, Self.serverCount(of: shard, original) > 1 else { continue }
            let spares = roles.filter { !$0.value.isMaster && Self.serverCount(of: $0.value.shard, roles) > 2 }.keys
                .sorted()
            guard let spare = spares.first(where: { original[$0]?.shard == shard }) ?? spares.first else { continue }
            progress.roles[spare]?.shard = shard
        }
    }

    /// Of the servers that are in the wrong shard, one from the largest shard. In a chain of moves that is the shard
    /// that has just gained a replica, so only the first shard of the chain is ever short of one.
    private func nextMisplacedServer(_ actualRoles: [String: ShardRole]) -> String? {
        let misplacedServers = members.map(\.name).filter { name in
            guard let present = actualRoles[name], let intended = progress.roles[name] else { return false }
            return present.shard != intended.shard
        }
        return misplacedServers.max {
            Self.serverCount(of: actualRoles[$0]?.shard, actualRoles)
                < Self.serverCount(of: actualRoles[$1]?.shard, actualRoles)
        }
    }

    private func replicateIntendedMaster(_ replica: String, _ actualRoles: [String: ShardRole]) -> RolloutDecision {
        guard let master = progress.roles[replica].flatMap({ Self.master(of: $0.shard, actualRoles) }) else {
            return .wait("the new master of \(replica) does not answer")
        }
        return .perform(.replicate(replica, master: master))
    }

    /// Sets `cluster-replica-no-failover` on a server that is about to change shards. It has its old shard's keys until
    /// its full resync ends, so if it won an election before that, the new shard would lose its data.
    mutating func barFromElections(_ replica: String) -> RolloutDecision? {
        guard let status = status(of: replica), status.settings[Self.noFailover] == "no" else { return nil }
        progress.barredReplicas[replica] = status.shardMasterID.text
        return .perform(.configure([replica], directive: Self.noFailover, value: "yes"))
    }

    /// Lets a barred replica run for election again once it has its shard's data. This runs before every step, and
    /// needs no healthy cluster, because a shard may be waiting for this replica.
    mutating func readmitToElections() -> RolloutDecision? {
        for (replica, oldMaster) in progress.barredReplicas.sorted(by: <) {
            guard let status = status(of: replica), !differs(replica) else { continue }
            guard status.settings[Self.noFailover] == "yes" else {
                progress.barredReplicas[replica] = nil
                continue
            }
            if progress.emptied?.contains(replica) == true {
                guard status.hasReceivedData else { continue }
                return .perform(.configure([replica], directive: Self.noFailover, value: "no"))
            }
            let hasMoved = status.shardMasterID.text != oldMaster
            // Until its shard has given up its last slot, the cluster may look unhealthy although nothing has failed.
            if !hasMoved, progress.draining.contains(replica), awaitAnswers() == nil { continue }
            // `reachRoles` bars a replica one pass before it moves it. Readmitting it in between would undo that.
            let isAboutToMove = !hasMoved && awaitHealth() == nil && nextMisplacedServer(cluster.roles) == replica
            let isResyncing = hasMoved && status.master != nil && !status.isInSync
            if isAboutToMove || isResyncing { continue }
            return .perform(.configure([replica], directive: Self.noFailover, value: "no"))
        }
        return nil
    }

    /// Turns off Redis's replica migration. Otherwise a master that has no replica for 5 s attracts a spare one, which
    /// may be the one that has just left.
    private mutating func suspendMigration() -> RolloutDecision? {
        var withLowBarrier: [String] = []
        for server in members {
            guard let value = server.status?.settings[Self.migrationBarrier], value != Self.highBarrier else {
                continue
            }
            progress.original.migrationBarriers[server.name] = value
            withLowBarrier.append(server.name)
        }
        guard !withLowBarrier.isEmpty else { return nil }
        return .perform(.configure(withLowBarrier, directive: Self.migrationBarrier, value: Self.highBarrier))
    }

    /// Restores the original `cluster-migration-barrier`, for one group of servers with the same value per call.
    private mutating func resumeMigration() -> RolloutDecision? {
        let barriersToRestore = progress.original.migrationBarriers.filter {
            status(of: $0.key)?.settings[Self.migrationBarrier] != $0.value
        }
        progress.original.migrationBarriers = barriersToRestore
        guard let value = barriersToRestore.values.min() else { return nil }
        let servers = barriersToRestore.filter { $0.value == value }.keys.sorted()
        return .perform(.configure(servers, directive: Self.migrationBarrier, value: value))
    }

    /// Moves the next replica without waiting for the previous one to sync. This is only for servers that refuse
    /// CONFIG: replica migration can't be suspended on them, and would interfere during the wait.
    func refillShardAtOnce() -> RolloutDecision? {
        guard members.allSatisfy({ $0.status != nil && $0.status?.settings[Self.migrationBarrier] == nil }) else {
            return nil
        }
        let actualRoles = cluster.roles
        guard let misplacedServer = nextMisplacedServer(actualRoles), let role = actualRoles[misplacedServer],
            !role.isMaster,
            Self.serverCount(of: role.shard, actualRoles) > Self.serverCount(of: role.shard, progress.roles)
        else { return nil }
        return replicateIntendedMaster(misplacedServer, actualRoles)
    }

    // MARK: Handovers

    /// The replica that should take over: the intended master, or else one that stays in the shard, on the worker with
    /// the fewest masters.
    func successor(of master: String) -> String? {
        guard let id = status(of: master)?.id else { return nil }
        let shard = cluster.roles[master]?.shard
        // Compared field by field; the lowest rank wins.
        func rank(_ server: ObservedCluster.Server) -> (leavesShard: Int, staysReplica: Int, mastersOnWorker: Int) {
            let role = progress.roles[server.name]
            let leavesShard = role?.shard == shard ? 0 : 1
            let staysReplica = role?.isMaster == true ? 0 : 1
            let mastersOnWorker = members.count { $0.status?.ownsSlots == true && $0.pod?.worker == server.pod?.worker }
            return (leavesShard, staysReplica, mastersOnWorker)
        }
        return members.filter { $0.status?.master == id }.min { rank($0) < rank($1) }?.name
    }

    mutating func stepDown(_ master: String) -> RolloutDecision {
        guard let replica = successor(of: master) else { return .wait("\(master) has no replica to hand over to") }
        return handOver(from: master, to: replica)
    }

    /// Requests CLUSTER FAILOVER once the election can succeed, because a failed one pauses writes for seconds.
    ///
    /// A replica runs for election at most once in four node timeouts, and masters vote once in two node timeouts for
    /// the replicas of any one server. Both waits have a margin of 1 s.
    private mutating func handOver(from master: String, to replica: String) -> RolloutDecision {
        // A replica retries after at least 4 s, however short the node timeout is (auth_retry_time).
        let timeout = max(plan.nodeTimeout, 1)
        guard hasPassed(4 * timeout + 1, since: progress.elections[replica]),
            hasPassed(2 * timeout + 1, since: progress.demotions[master])
        else { return .wait("the last election in the shard of \(master) is too recent for another") }
        if let decision = awaitClientAccess(to: replica, from: master) ?? requireEqual([replica], to: master) {
            return decision
        }
        progress.audit?.expectedMaster = replica
        progress.elections[replica] = now
        return .perform(.handOver(from: master, to: replica))
    }

    /// Nothing else happens while a handover may be under way.
    func awaitHandover() -> RolloutDecision? {
        let pending = progress.elections.filter { server, time in
            let wasDemotedSince = (progress.demotions[server] ?? -.infinity) >= time
            let hasWon = progress.masters.contains(server) || wasDemotedSince
            return !hasWon && !hasPassed(Self.handoverSeconds, since: time)
        }
        return pending.keys.min().map { .wait("\($0) has not taken over yet") }
    }

    /// - Parameter time: nil for an event that never happened, which counts as long ago.
    func hasPassed(_ seconds: Double, since time: Double?) -> Bool {
        guard let time else { return true }
        return now >= time + seconds
    }
}
