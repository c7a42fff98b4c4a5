import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// `redis-cli --cluster create` (clusterManagerCommandCreate of 7.0) in progress: one command after another, each
/// waiting for the answer to the one before.
struct Creation {
    /// The next phase, in redis-cli's order.
    fileprivate var phase = Phase.slots
    /// The process whose turn it is in this phase.
    fileprivate var process = 0
    fileprivate var rng = RandomStream(key: 0)

    /// ADDSLOTS, SET-CONFIG-EPOCH, MEET, the wait for all nodes to agree, and REPLICATE.
    enum Phase { case slots, epochs, meetings, agreement, replicas, done }

    /// redis-cli sleeps for a second between the MEETs and its first check, and between checks.
    static let checkPeriod: Int64 = .seconds(1)
}

extension ClusterSimulation {
    /// The scenario starts with servers that have no peers.
    var startsUnclustered: Bool { beginsWithCreation || neverForms }

    /// Whether a misconfiguration keeps the servers from reaching each other, so that no MEET ever arrives.
    var neverForms: Bool { model.defect?.separatesServers ?? false }

    /// Sets up a server that has never been in a cluster.
    func setUpUnjoined(_ p: Int) {
        nodes[p].conf = traits[p].conf
        nodes[p].startFresh(id: processes[p].nodeID, &rng[p].node, &bus)
        // clusterCron pings a random node on every tenth run. Start at a random point of that cycle.
        nodes[p].ticksUntilRandomPing = 1 + rng[p].node.gossip.below(10)
        nodes[p].save(into: &storage.nodesConf[p], &bus)
        beginAlone(p)
    }

    func beginCreation() {
        faults.creation = Creation()
        faults.creation.rng = stream(.creation, 0)
        // The outcome reports when the victims of a fault are in sync again. Marking the replicas as victims makes it
        // report when the new cluster is complete.
        for p in shape.masters..<count { faults.setVictim(p) }
        events.schedule(.creation, at: events.now + roundTrip())
    }

    /// The round-trip time of a command.
    private func roundTrip() -> Int64 {
        let network = model.environment.network
        return network.betweenHosts.sample(&faults.creation.rng) + network.betweenHosts.sample(&faults.creation.rng)
    }

    /// Runs one command or check and schedules the next.
    func continueCreation() {
        let pause: Int64?
        switch faults.creation.phase {
        case .slots:
            assignSlots(faults.creation.process)
            pause = advance()
        case .epochs:
            command(.setConfigEpoch(UInt64(faults.creation.process + 1)), faults.creation.process)
            pause = advance()
        case .meetings:
            meet(faults.creation.process)
            pause = advance()
        case .agreement: pause = checkConsistency()
        case .replicas:
            attach(faults.creation.process)
            pause = advance()
        case .done: return
        }
        if faults.creation.phase != .done { events.schedule(.creation, at: events.now + (pause ?? roundTrip())) }
    }

    /// Advances to the next command; returns how long redis-cli sleeps before it, if at all.
    private func advance() -> Int64? {
        faults.creation.process += 1
        let processesInPhase = faults.creation.phase == .slots ? shape.masters : count
        let isPhaseOver = faults.creation.process >= processesInPhase
        guard isPhaseOver else { return nil }
        switch faults.creation.phase {
        case .slots:
            faults.creation.phase = .epochs
            faults.creation.process = 0
        case .epochs where count > 1:
            // The others meet the first node.
            faults.creation.phase = .meetings
            faults.creation.process = 1
        case .epochs, .meetings:
            faults.creation.phase = .agreement
            return Creation.checkPeriod
        case .agreement, .replicas, .done: faults.creation.phase = .done
        }
        return nil
    }

    private func assignSlots(_ master: Int) {
        guard let part = model.initialState.part(ofMaster: master) else { return }
        command(.addSlots(bus.slots.single(part)), master)
    }

    private func meet(_ p: Int) {
        guard network.addresses[0] != noAddress, !neverForms else { return }
        command(.meet(network.addresses[0]), p)
    }

    private func attach(_ p: Int) {
        guard let master = shape.master(of: p) else { return }
        command(.replicate(processes[master].nodeID), p)
    }

    /// Checks once; returns the time until the next check, if one is needed.
    private func checkConsistency() -> Int64? {
        guard isConfigConsistent else { return Creation.checkPeriod }
        note(noProcess, "all nodes agree about the slots")
        faults.creation.process = shape.masters
        faults.creation.phase = faults.creation.process < count ? .replicas : .done
        return nil
    }

    /// clusterManagerIsConfigConsistent: every server that answers names the same owner for each slot.
    private var isConfigConsistent: Bool {
        for part in bus.slots.layout.parts.indices {
            var owner = noNode
            for p in 0..<count where processes[p].state == .running {
                let index = nodes[p].owners[part]
                let listedOwner = index == noPeer ? noNode : nodes[p].table.peers[Int(index)].id
                if listedOwner == noNode || (owner != noNode && listedOwner != owner) { return false }
                owner = listedOwner
            }
        }
        return true
    }

    /// Runs a client's command in the server's next loop iteration; a server that is not running ignores it.
    private func command(_ input: Input, _ p: Int) { if processes[p].state == .running { act(input, p) } }
}
