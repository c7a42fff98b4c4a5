import DiscreteEvent
import RedisCluster
import SystemModel

/// Diagnoses why a run did not recover. A part is a range of slots with one owner.
extension ClusterSimulation {
    /// The most fundamental cause: first those of the whole cluster, then those of one part that refuses writes.
    func obstacle() -> Outcome.Obstacle {
        if neverForms { return .neverFormed }
        let inOneSecond = events.now + .seconds(1)
        let hanging = (0..<count).filter { processes[$0].isAlive && processes[$0].busyUntil > inOneSecond }
        if let p = hanging.first {
            let waitsForStorage =
                hanging.contains { processes[$0].stalledUntil > inOneSecond } || storage.isAway(p, at: events.now)
            return waitsForStorage ? .storageAway : .busy
        }
        if !isCutPermanently, !isConnectedByAddresses { return .addressesLost }
        let unserved = availability.unservedParts
        if unserved.contains(where: isOOMKilledOnLoad) { return .outOfMemory }
        if unserved.contains(where: awaitsNames) { return .awaitsNames }
        if unserved.contains(where: isProbeLooping) { return .stoppedByProbe }
        // With full coverage required, one part without a master stops all of them. That part is the cause, not the
        // first.
        guard let part = unserved.first(where: { owner(of: $0) == nil }) ?? unserved.first else {
            if isCutPermanently { return .cutOff }
            return (0..<count).contains { processes[$0].isRenamed } ? .filesLost : .notYet
        }
        guard maxReachableVoters >= shape.quorum else {
            return majorityWasTogether ? .majorityTogether : .noQuorum
        }
        guard let master = owner(of: part) else { return whyNoFailover(of: part) }
        if traits[master].refusesWrites { return .refusesWrites }
        if isStuckImporting(master) { return .stuckImport }
        if faults.hasFullDisk(master, at: events.now) { return .diskFull }
        if isCutPermanently { return .cutOff }
        return hasGoodReplicas(master) ? .notYet : .tooFewReplicas
    }

    /// Why no replica has taken over a part whose master is gone, although there is a quorum.
    private func whyNoFailover(of part: Int) -> Outcome.Obstacle {
        let candidates = runningReplicas(ofOwnerOf: part)
        if candidates.isEmpty { return whyNoReplica(of: part) }
        if candidates.contains(where: { nodes[$0].election.obstacle == .dataAge }) {
            if model.defect == .refusedReplicas { return .replicasRefused }
            // The simulation gives stale data to every replica that the input shows as unable to take over.
            let impaired = model.impairedReplicas
            return candidates.allSatisfy { impaired[$0]?.isOnlyStaleData == false } ? .noReplicaLeft : .dataTooOld
        }
        // A node that answers at a master's address under another ID is not a failed master: no replica starts an
        // election for its slots.
        return believedOwners(of: part).contains { processes[$0].isRenamed } ? .filesLost : .notYet
    }

    private func isRunning(_ p: Int) -> Bool { processes[p].state == .running }

    /// Whether a server began the run as the part's master, or as one of its replicas.
    private func isInInitialShard(_ p: Int, of part: Int) -> Bool {
        firstMaster(ofPart: part) == (shape.master(of: p) ?? p)
    }

    /// A server that has, or had, the part is killed whenever it has loaded its data.
    private func isOOMKilledOnLoad(_ part: Int) -> Bool {
        (0..<count).contains { p in
            !isRunning(p) && faults.shortages.isTriggered(p, .loaded, at: events.now)
                && isInInitialShard(p, of: part)
        }
    }

    /// The part has no master, and the start script of one of its servers waits for another pod.
    private func awaitsNames(_ part: Int) -> Bool {
        guard let pods, owner(of: part) == nil else { return false }
        return (0..<count).contains { p in
            pods.awaitedPod(of: p) != nil && isInInitialShard(p, of: part)
        }
    }

    /// Probes keep a current or former server of the part from starting.
    private func isProbeLooping(_ part: Int) -> Bool {
        guard let pods else { return false }
        return (0..<count).contains { p in
            !isRunning(p) && pods.isProbeLooping(p)
                && isInInitialShard(p, of: part)
        }
    }

    /// The running process that claims the part, if any.
    private func owner(of part: Int) -> Int? {
        (0..<count).first { isRunning($0) && nodes[$0].isMaster && nodes[$0].owners[part] == ClusterNode.myself }
    }

    private func runningReplicas(ofOwnerOf part: Int) -> [Int] {
        (0..<count).filter { p in
            isRunning(p) && nodes[p].isReplica && nodes[p].master != noPeer && nodes[p].owners[part] == nodes[p].master
        }
    }

    /// Packets between the two are dropped, with no scheduled end.
    private func isCutPermanently(_ a: Int, _ b: Int) -> Bool {
        network.cutUntil(a, b, at: events.now) == ClusterSimulation.never
    }

    private var isCutPermanently: Bool {
        (0..<count).contains { a in isRunning(a) && (0..<count).contains { isRunning($0) && isCutPermanently(a, $0) } }
    }

    /// Every running node can find every other, possibly through third nodes: a node that knows another's current
    /// address pings it and so becomes known to it. A node that starts without peers doesn't count.
    private var isConnectedByAddresses: Bool {
        let running = (0..<count).filter { isRunning($0) && nodes[$0].table.count > 1 }
        var isFound = [Bool](repeating: false, count: count)
        var found: [Int] = []
        func find(_ p: Int) {
            isFound[p] = true
            found.append(p)
        }
        if let first = running.first { find(first) }
        var next = 0
        while next < found.count, found.count < running.count {
            let p = found[next]
            next += 1
            for q in running where !isFound[q] && (knowsAddress(q, of: p) || knowsAddress(p, of: q)) { find(q) }
        }
        return found.count == running.count
    }

    private func knowsAddress(_ p: Int, of q: Int) -> Bool {
        let index = nodes[p].table.index(of: processes[q].nodeID)
        return index != noPeer && nodes[p].table.peers[Int(index)].address == network.addresses[q]
    }

    /// The most running masters with slots that any running node can reach: the votes available to an election.
    private var maxReachableVoters: Int {
        let voters = (0..<count).filter { isRunning($0) && isMasterWithSlots($0) }
        return (0..<count).filter(isRunning).map { p in voters.count { !isCutPermanently(p, $0) } }.max() ?? 0
    }

    /// Half of the masters or more were on one worker that is gone.
    private var majorityWasTogether: Bool {
        let gone = (0..<count).filter { !isRunning($0) && isMasterWithSlots($0) && workerIsLost(of: $0) }
        return gone.contains { p in
            !Quorum(of: shape.masters).isKept(losing: gone.count { network.areOnOneHost($0, p) })
        }
    }

    /// The part's owners according to the surviving nodes.
    private func believedOwners(of part: Int) -> [Int] {
        (0..<count).filter(isRunning).compactMap { p in
            let index = nodes[p].owners[part]
            guard index != noPeer else { return nil }
            let owner = recorder.process(of: nodes[p].table.peers[Int(index)].id, count: count)
            return owner >= 0 ? owner : nil
        }
    }

    /// Its replicas may all have been lost with its worker, or with the workers around it.
    private func whyNoReplica(of part: Int) -> Outcome.Obstacle {
        if let master = believedOwners(of: part).first {
            let gone = replicas(of: master)
            if !gone.isEmpty, workerIsLost(of: master), gone.allSatisfy(workerIsLost) {
                if gone.allSatisfy({ network.areOnOneHost($0, master) }) { return .replicaBesideMaster }
                let zone = pods?.zone(of: master)
                let areTogether = zone != nil && gone.allSatisfy { pods?.zone(of: $0) == zone }
                return areTogether ? .shardInOneZone : .shardLost
            }
            // It or one of its replicas now has a new node ID.
            let shard = (0..<count).filter { $0 == master || shape.master(of: $0) == master }
            if shard.contains(where: { processes[$0].isRenamed }) { return .filesLost }
        }
        return pods?.hasStuckPods == true ? .podStuck : .noReplicaLeft
    }

    /// The process's worker has no power, or is unreachable.
    private func workerIsLost(of p: Int) -> Bool {
        if let pods { return pods.isLost(worker: network.host(of: p)) }
        return !processes[p].isAlive && network.addresses.isSilent(network.addresses[p])
    }

    /// Adds the last trace line of a run that did not recover.
    func traceObstacle(at horizon: Int64) {
        guard recorder.keepsStory else { return }
        let stuck = pods?.stuckPods ?? []
        let reasons = [outcome.obstacle.rawValue] + stuck
        note(noProcess, at: horizon, "not recovered: " + reasons.joined(separator: "; "))
    }

    /// Adds trace lines for replicas that wait for their master at an unused address: Redis does not follow a
    /// new address that it learns by gossip alone; Valkey does (#965).
    func traceStrandedReplicas(at horizon: Int64) {
        for p in 0..<count where isRunning(p) && nodes[p].isReplica && !nodes[p].replication.linkUp {
            let source = nodes[p].replication.following
            guard source != noAddress, network.addresses.resident(at: source) < 0 else { continue }
            note(p, at: horizon, "has no link to its master: it still follows \(bus.addresses[Int(source)].ip)")
        }
    }
}
