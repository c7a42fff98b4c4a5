import DiscreteEvent
import Randomness
import RedisCluster
import SystemModel

/// The initial state of a run: a long-running cluster at a random moment.
///
/// `p` and `q` are process indices, of which the initial masters have the lowest. `nodes[p]` is the cluster state as
/// `p` sees it. `beginning` is set only when a recording is replayed, and then replaces random draws.
extension ClusterSimulation {
    /// Resets the simulation for the run with this number, builds the running cluster, and schedules the faults.
    ///
    /// The order matters. `stream` takes the run's number from `outcome`, and `reset` needs the clock and the fault's
    /// time. Addresses need the placement, node tables need all addresses, and links need the tables at both ends.
    package func prepare(_ index: Int) {
        outcome = Outcome(runNumber: index)
        delays.reset()
        for p in comebacks.indices { comebacks[p] = Comeback() }
        nextStopCheck = eventCount + stepsBetweenStopChecks
        setClocks()
        reset()
        pods?.prepare(self)
        for p in 0..<count {
            network.place(p, on: initialHost(p), stream(.network, p))
            giveAddress(to: p)
        }
        nameShards()
        let members = (0..<count).filter { isMember($0) }
        let parts: [Int?] = (0..<shape.masters).map(model.initialState.part(ofMaster:))
        for p in 0..<count {
            if startsUnclustered || !isMember(p) { setUpUnjoined(p) } else { fillTable(p, members, parts) }
        }
        if !startsUnclustered {
            for p in members {
                for q in members where p != q { join(p, q) }
            }
        }
        for p in 0..<count {
            if isMember(p) { startRunning(p) } else { setUpNeverStarted(p) }
        }
        // Servers that the input shows as down die now, so that the others notice it during the warm-up.
        for p in 0..<count where traits[p].isDown { die(p, closesSockets: true) }
        openInitialSlots()
        servingChanged(at: 0)
        scheduleTimeline()
        pods?.retryPending(self)
        beginRestChecks()
        adoptSharedWarmUp()
    }

    /// The warm-up time before the fault, in addition to a node timeout, ns. Gossip spreads pong times in whole
    /// seconds, so nodes come to ping the same peers together. On 7.0.15 the ping phases aligned after about a minute,
    /// whatever their initial values. The fault itself strikes at a random phase.
    package static let warmUp: Int64 = .seconds(60)

    /// The earliest wall-clock time at which a run starts, in ns since 1970. The date, 2022-07-04, is arbitrary.
    static let epoch: Int64 = 1_656_911_837_000_000_000

    /// Draws the wall clock within 10 s of `epoch`, and the time of the fault within 2 s after the warm-up. A replay
    /// takes both from its recording.
    private func setClocks() {
        var clockRNG = stream(.wallClock, 0)
        let randomStart = ClusterSimulation.epoch + Int64(clockRNG.uniform() * 1e10)
        clock.offset = beginning.map { $0.wallClock * 1000 } ?? randomStart
        faults.reset(stream(.fault, 0), orders: stream(.creation, 1))
        let warmUpTime = Int64.milliseconds(longestNodeTimeout) + ClusterSimulation.warmUp
        faultTime = beginning?.lead ?? warmUpTime + Int64(faults.rng.uniform() * 2e9)
        horizon = faultTime + (scenario?.horizon ?? 0)
    }

    /// Resets every component for the next run.
    private func reset() {
        events.removeAll()
        sleep = BusSleep()
        bus.reset()
        resetProcesses()
        resetRevisions()
        var uptimeRNG = stream(.wallClock, 1)
        network.reset(bootAge: Int64(uptimeRNG.uniform() * 1e10), losses: stream(.network, Self.lossEntity))
        network.traffic.reset(restBegins: ClusterSimulation.warmUp / 2, faultTime: faultTime)
        storage.reset(clock, stream(.storage, count)) { stream(.storage, $0) }
        resetReplication()
        availability.reset(parts: bus.slots.layout.parts.count)
        recorder.reset()
    }

    /// Gives each slot range the shard ID of its master.
    private func nameShards() {
        var shardKeys = [UInt64](repeating: 0, count: bus.slots.layout.parts.count)
        for p in 0..<shape.masters {
            if let part = model.initialState.part(ofMaster: p) { shardKeys[part] = initialShardKey(of: p) }
        }
        bus.nameShards(shardKeys)
    }

    /// The model's equivalent of the shard ID that a server generated at its first start.
    func initialShardKey(of p: Int) -> UInt64 {
        var identity = stream(.identity, p)
        // The first three numbers of the stream are its node ID.
        for _ in 0..<3 { _ = identity.next() }
        return identity.next()
    }

    private func initialHost(_ p: Int) -> Int {
        switch model.deployment {
        case .processes(let deployment): deployment.placement[p]
        case .kubernetes: pods?.worker(of: p) ?? 0
        }
    }

    // MARK: Tables

    /// Whether the process has been running: an unschedulable pod has never started, and no node has met it.
    private func isMember(_ p: Int) -> Bool {
        guard let pods else { return true }
        return pods.worker(of: p) >= 0 || pods.isDown(p)
    }

    /// The master that `p` follows in the initial cluster. A replica whose master has never started has no master and
    /// no slots.
    private func initialMaster(of p: Int) -> Int? { shape.master(of: p).flatMap { isMember($0) ? $0 : nil } }

    /// Fills the node table of `p` with all members, and their roles, slots and config epochs. Unless the model says
    /// otherwise, these are as `redis-cli --cluster create` leaves them.
    ///
    /// - Parameter parts: the slot range of each initial master.
    private func fillTable(_ p: Int, _ members: [Int], _ parts: [Int?]) {
        nodes[p].conf = traits[p].conf
        nodes[p].startFresh(id: processes[p].nodeID, at: network.addresses[p], &rng[p].node, &bus)
        let wallTime = wall(0)
        let anHourAgo = wallTime - 3_600_000
        var others: [Peer] = []
        for q in members where q != p {
            let contact = bus.contact(processes[q].nodeID, at: network.addresses[q])
            var peer = Peer(contact, flags: initialMaster(of: q) == nil ? .master : .replica)
            peer.link = .connected
            // A rough age of the peer's last pong, ms. The gossip of the warm-up turns it into that of a steady state.
            let randomPongAge = rng[p].node.gossip.uniform() * Double(min(traits[p].conf.maxPongAge, 2500))
            peer.dataReceived = wallTime - (beginning?.pongAges[p * count + q] ?? Int64(randomPongAge))
            peer.configEpoch = initialEpoch(q)
            others.append(peer)
        }
        nodes[p].table.add(contentsOf: others, linkedAt: anHourAgo, &rng[p].node.table)
        nodes[p].table.peers[Int(ClusterNode.myself)].configEpoch = initialMaster(of: p) == nil ? initialEpoch(p) : 0
        nodes[p].currentEpoch = model.initialState.currentEpoch(shape)
        assignRoles(p, members, parts)
        nodes[p].stateIsOk = true
        nodes[p].size = members.count { $0 < shape.masters && parts[$0] != nil }
        nodes[p].firstStateCall = anHourAgo
        // clusterCron pings a random peer in every tenth run.
        nodes[p].ticksUntilRandomPing = 1 + rng[p].node.gossip.below(10)
        nodes[p].save(into: &storage.nodesConf[p], &bus)
    }

    private func initialEpoch(_ q: Int) -> UInt64 {
        model.initialState.configEpoch(ofMaster: initialMaster(of: q) ?? q)
    }

    /// Records each member's master or slots in the node table of `p`.
    private func assignRoles(_ p: Int, _ members: [Int], _ parts: [Int?]) {
        for q in members {
            let index = nodes[p].table.index(of: processes[q].nodeID)
            if let master = initialMaster(of: q) {
                if q == p {
                    nodes[p].table.peers[Int(ClusterNode.myself)].flags.remove(.master)
                    nodes[p].table.peers[Int(ClusterNode.myself)].flags.insert(.replica)
                }
                nodes[p].setMaster(of: index, to: nodes[p].table.index(of: processes[master].nodeID))
            } else if q < shape.masters {
                if let part = parts[q] { nodes[p].setOwner(of: part, to: index, &bus) }
                if shape.hasReplicas(q) { nodes[p].table.peers[Int(index)].flags.insert(.migrateTo) }
            }
        }
    }

    /// Creates an established link from p to q that has already carried pings.
    private func join(_ p: Int, _ q: Int) {
        let toQ = nodes[p].table.index(of: processes[q].nodeID)
        let toP = nodes[q].table.index(of: processes[p].nodeID)
        nodes[q].table.peers[Int(toP)].accepted = network.join(p, q, atOpener: toQ, atAcceptor: toP)
    }

    private func startRunning(_ p: Int) {
        setUpLongRunning(p)
        if storage.onNFS { storage.hold(p, by: network.host(of: p), configLength: configLength(p)) }
        if !startsUnclustered { beginReplication(p, following: initialMaster(of: p)) }
        ensureTick(p)
    }
}
