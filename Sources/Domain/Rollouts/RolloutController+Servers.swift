import RedisCluster

/// Settings, membership and repairs. These steps take no server away, so they don't need a healthy cluster. Each
/// returns the next decision, or nil once the step is complete.
extension RolloutController {
    // MARK: Settings

    /// Carries out a `.configure` step, and records the old value for an undo. Nil for any other kind of step.
    mutating func configure(_ step: RolloutStep) -> RolloutDecision? {
        guard case .configure(let server, let directive, let value, let needsResize) = step else { return nil }
        if let decision = awaitAnswer(of: server) { return decision }
        if let oldValue = status(of: server)?.settings[directive], progress.original.settings[server]?[directive] == nil
        {
            progress.original.settings[server, default: [:]][directive] = oldValue
        }
        // Without more memory, this setting must wait until the pods have restarted.
        if needsResize, progress.cannotResize, steps[progress.step] != .verify { return nil }
        if let decision = set(directive, to: value, on: server) { return decision }
        let awaitsAOF = directive == "appendonly" && value == "yes" && status(of: server)?.hasAOF != true
        return awaitsAOF ? .wait("\(server) has not written its AOF yet") : nil
    }

    /// Repeats the earlier `configure` steps, because a server that restarts before its files have changed loses them.
    mutating func keepSettings() -> RolloutDecision? {
        for step in steps.prefix(progress.step) {
            // Don't wait for a server that is down: it may start only after the objects are written again.
            if progress.isRepeating, step.servers.contains(where: { status(of: $0) == nil }) { continue }
            if let decision = configure(step) { return decision }
        }
        return nil
    }

    /// Requests CONFIG SET unless the server already has the value.
    func set(_ directive: String, to value: String, on server: String) -> RolloutDecision? {
        guard let status = status(of: server) else { return awaitAnswer(of: server) }
        guard let actual = status.settings[directive] else { return .stop("\(server) refuses CONFIG GET \(directive)") }
        // A value of client-output-buffer-limit may name only one of its classes.
        let isSet = actual == value || Self.normalized(actual).firstRange(of: Self.normalized(value)) != nil
        if isSet { return nil }
        return .perform(.configure([server], directive: directive, value: value))
    }

    /// The words of a value as CONFIG GET shows them.
    private static func normalized(_ value: String) -> [String] {
        let units: [Substring: Int64] = ["kb": 1 << 10, "mb": 1 << 20, "gb": 1 << 30]
        return value.lowercased().split(separator: " ").map { word in
            if let unit = units[word.suffix(2)], let number = Int32(word.dropLast(2)) {
                return "\(Int64(number) * unit)"
            }
            return word == "replica" ? "slave" : String(word)
        }
    }

    /// Sets `maxmemory` to 25 % more than the server used when the step began.
    mutating func raiseMaxmemory(of server: String) -> RolloutDecision? {
        guard let usedMemory = status(of: server)?.usedMemory else { return awaitAnswer(of: server) }
        let bytes = progress.raisedMaxmemory[server] ?? usedMemory + usedMemory / 4
        progress.raisedMaxmemory[server] = bytes
        return set("maxmemory", to: "\(bytes)", on: server)
    }

    // MARK: Membership

    /// Makes a server a replica, after a CLUSTER MEET if it needs one.
    ///
    /// - Parameter member: the planned master. If it has become a replica, the server follows its successor.
    mutating func attach(_ server: String, toShardOf member: String) -> RolloutDecision? {
        guard let serverStatus = status(of: server) else { return awaitAnswer(of: server) }
        let roles = cluster.roles
        guard let shard = roles[member]?.shard, let masterName = Self.master(of: shard, roles),
            let master = status(of: masterName)
        else { return awaitAnswer(of: member) ?? .wait("the shard of \(member) has no master") }
        guard masterName != server else { return nil }
        if serverStatus.master == nil, serverStatus.ownsSlots || serverStatus.hasKeys {
            return .stop("\(server) has slots or keys of its own, so it can't become a replica")
        }
        // A server that was removed still knows the cluster, which has forgotten it.
        guard let peer = serverStatus.peer(master.id), peer.isReachable, master.peer(serverStatus.id) != nil else {
            return .perform(.meet([server], other: masterName))
        }
        guard peer.master == nil else { return .wait("\(server) has not learnt the role of \(masterName)") }
        guard serverStatus.master == master.id else { return .perform(.replicate(server, master: masterName)) }
        return resetOldAddress()
    }

    func forget(_ id: NodeName) -> RolloutDecision? {
        let serversThatKnowID = members.filter { $0.status?.peer(id) != nil }.map(\.name)
        return serversThatKnowID.isEmpty ? nil : .perform(.forget(id, on: serversThatKnowID))
    }

    // MARK: Repairs

    /// Completes the slot migrations that were left open (MIGRATING or IMPORTING), one slot at a time.
    mutating func finishMigrations() -> RolloutDecision? {
        for server in members where server.status?.master == nil {
            guard let contents = server.status?.contents, let slot = contents.openSlots.min() else { continue }
            // The destination may have failed over since.
            let destination = members.compactMap(\.status).first { $0.id == contents.destinations[slot] }
            guard let destination, let target = members.first(where: { $0.status?.id == destination.shardMasterID }),
                let owner = cluster.shards.first(where: { $0.status.owns(slot) })
            else { return .wait("a master of the open slot \(slot) does not answer") }
            let source = owner.master == target.name ? server.name : owner.master
            return finish(slot, from: source, to: target.name)
        }
        if let busy = members.first(where: { $0.status?.isMigrating == true }) {
            return .wait("\(busy.name) has an open slot migration")
        }
        return awaitAnswers()
    }

    /// Has each server that can't reach the first member run CLUSTER MEET with it, then waits for a healthy cluster.
    func reconnect() -> RolloutDecision? {
        if let decision = awaitAnswers() { return decision }
        guard let first = members.first, let id = first.status?.id else { return nil }
        let disconnected = members.dropFirst().filter { $0.status?.peer(id)?.isReachable != true }.map(\.name)
        guard disconnected.isEmpty else { return .perform(.meet(disconnected, other: first.name)) }
        return awaitHealth()
    }

    /// Repeats CLUSTER MEET for an added server that no member knows any more. Since Redis 7.2, a CLUSTER FORGET is
    /// gossiped for a minute, so a server that rejoins soon after an undo can be dropped again.
    func meetForgotten() -> RolloutDecision? {
        let forgotten = members.first { server in
            guard progress.joined.contains(server.name), let serverStatus = server.status, !serverStatus.peers.isEmpty
            else {
                return false
            }
            return members.allSatisfy { $0.status != nil && $0.status?.peer(serverStatus.id) == nil }
        }
        guard let forgotten, let master = cluster.shards.first?.master else { return nil }
        return .perform(.meet([forgotten.name], other: master))
    }

    /// A Redis replica that has learnt its master's new address by gossip tries the old one for ever. That happens if
    /// both get new addresses at about the same time. CLUSTER REPLICATE resets it.
    func resetOldAddress() -> RolloutDecision? {
        for server in members {
            guard let serverStatus = server.status, serverStatus.followsOldAddress, let id = serverStatus.master,
                serverStatus.peer(id)?.isReachable == true,
                let master = members.first(where: { $0.status?.id == id && $0.status?.ownsSlots == true })
            else { continue }
            return .perform(.replicate(server.name, master: master.name))
        }
        return nil
    }
}
