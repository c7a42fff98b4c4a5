import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// The commands that operators have sent to servers.
struct AdminCommands {
    enum AdminCommand {
        case command(Input, to: Int)
        /// The resharding with this index moves its next batch of slots.
        case continueResharding(Int)
        /// The rolling restart checks whether the next server may be restarted.
        case checkRestarts
    }

    /// All commands of this run. An `Event.order` has an index into this array.
    private(set) var given: [AdminCommand] = []
    fileprivate var rng = RandomStream(key: 0)

    mutating func reset(_ stream: RandomStream) {
        rng = stream
        given.removeAll(keepingCapacity: true)
    }

    /// Returns the command's index in `given`.
    fileprivate mutating func add(_ order: AdminCommand) -> Int32 {
        given.append(order)
        return Int32(given.count - 1)
    }
}

/// CLUSTER REPLICATE, FORGET, RESET and MEET as people and redis-cli send them: each command waits for the answer to
/// the one before.
extension ClusterSimulation {
    /// Sends the commands of a scenario's step to its targets.
    ///
    /// - Parameter partners: the servers that the command names, such as the master to follow or the server to meet.
    func order(_ action: Action, _ targets: [Int], _ partners: [Int]) {
        switch action {
        case .replicate:
            guard let master = partners.first else { return note(noProcess, "there is no master to follow") }
            let id = processes[master].nodeID
            send(targets.map { .command(.replicate(id, hasKeys: hasKeys($0)), to: $0) })
        case .forget: for forgotten in targets { forget(forgotten, by: partners.filter { $0 != forgotten }) }
        case .reset(_, let isHard):
            send(targets.map { .command(.reset(isHard: isHard, hasKeys: hasKeys($0)), to: $0) })
        case .meet:
            guard let member = partners.first else { return note(noProcess, "there is no server to meet") }
            send(targets.flatMap { slotClaimCommands(of: $0) + [.command(.meet(network.addresses[member]), to: $0)] })
            for p in targets { join(p) }
        case .moveSlots(_, _, let wanted, let duration, let isAtomic):
            guard let target = partners.first, isCovered(for: target) else {
                return note(noProcess, "redis-cli refuses to reshard while a master with slots does not answer")
            }
            beginResharding(wanted, from: targets, to: target, over: duration, isAtomic: isAtomic)
        default: break
        }
    }

    /// Schedules commands one round trip apart, the first after `wait` ns.
    func send(_ orders: [AdminCommands.AdminCommand], after wait: Int64 = 0) {
        let oneWayDelay = model.environment.network.betweenHosts
        var time = events.now + wait
        for order in orders {
            events.schedule(.order(faults.orders.add(order)), at: time)
            time += oneWayDelay.sample(&faults.orders.rng) + oneWayDelay.sample(&faults.orders.rng)
        }
    }

    /// Runs the command with this index in `AdminCommands.given`.
    func execute(_ number: Int) {
        switch faults.orders.given[number] {
        case .continueResharding(let index): continueResharding(index)
        case .checkRestarts: continueRestarts()
        case .command(let input, let p):
            guard processes[p].state == .running else { return note(p, "does not answer the operator") }
            // A master that lost its last slot may already be a replica; redis-cli tolerates that too (#9223).
            if case .assignSlots = input, nodes[p].isReplica, !nodes[p].rules.replicatesSlotMoves { return }
            act(input, p)
            if case .reset(isHard: _, hasKeys: false) = input { resetState(p) }
            servingChanged(at: events.now)
        }
    }

    /// Masters with slots have keys, and so does a server that came back with its data but without its nodes.conf.
    func hasKeys(_ p: Int) -> Bool {
        nodes[p].isMaster && (ownEntry(of: p).ownsSlots || processes[p].isRenamed) && hasData(p)
    }

    // MARK: Forgetting and meeting

    /// Sends CLUSTER FORGET to the other servers. If that removes the server for good, the cluster counts as healthy
    /// without it from now on.
    private func forget(_ forgotten: Int, by others: [Int]) {
        let knownIDs = others.map { knownID(of: forgotten, at: $0) }
        send(zip(knownIDs, others).map { id, other in .command(.forget(id), to: other) })
        let forgetsCurrentID = knownIDs.contains(processes[forgotten].nodeID)
        let reachesAll = (0..<count).allSatisfy { $0 == forgotten || !processes[$0].isAlive || others.contains($0) }
        // A dead master may still claim slots that now belong to its successor.
        let ownsSlots = zip(knownIDs, others).contains { knownID, other in
            nodes[other].table.peers.contains { $0.inUse && $0.id == knownID && $0.ownsSlots }
        }
        let allWillForget = reachesAll || nodes[forgotten].rules.gossipsForgottenNodes
        guard forgetsCurrentID, allWillForget, !ownsSlots else { return }
        leave(forgotten)
    }

    /// The ID under which `other` knows a server. A former ID is preferred, since that is the one to forget.
    private func knownID(of forgotten: Int, at other: Int) -> NodeID {
        // The table's first entry is the server itself.
        for index in nodes[other].table.peers.indices.dropFirst() {
            let peer = nodes[other].table.peers[index]
            let isFormer = peer.inUse && !peer.flags.has(.handshake) && peer.id != processes[forgotten].nodeID
            if isFormer, recorder.process(of: peer.id, count: count) == forgotten { return peer.id }
        }
        return processes[forgotten].nodeID
    }

    /// A server that lost only its nodes.conf claimed the slots of its keys at startup (verifyClusterConfigWithData).
    /// These are its shard's initial slots. Other nodes don't learn of this until it meets one of them.
    private func slotClaimCommands(of p: Int) -> [AdminCommands.AdminCommand] {
        guard processes[p].isRenamed, hasKeys(p), let part = model.initialState.part(ofMaster: shape.master(of: p) ?? p)
        else { return [] }
        return [.command(.addSlots(bus.slots.single(part)), to: p)]
    }
}
