import DiscreteEvent
import RedisCluster
import SystemModel

/// Diagnoses why a run did not recover, from the state at its end.
///
/// A part is a range of slots with one owner. `p` and `q` are process indices. A process `isRenamed` if it lost its
/// nodes.conf and restarted with a new node ID.
extension ClusterSimulation {
    /// The most fundamental cause: first those of the whole cluster, then those of one part that refuses writes.
    func obstacle() -> Outcome.Obstacle {
        if neverForms { return .neverFormed }
        if outcome.servesAgain {
            return (0..<count).contains(where: isStoppedByProbe) ? .stoppedByProbe : .serverMissing
        }
        let inOneSecond = events.now + .seconds(1)
        let hanging = (0..<count).filter { processes[$0].isAlive && processes[$0].busyUntil > inOneSecond }
        if let p = hanging.first {
            let waitsForStorage =
                hanging.contains { processes[$0].stalledUntil > inOneSecond } || storage.isAway(p, at: events.now)
            return waitsForStorage ? .storageAway : .busy
        }
        if !hasPermanentPartition, !isConnectedByAddresses { return .addressesLost }
        let unserved = availability.unservedParts
        if unserved.contains(where: isOOMKilledOnLoad) { return .outOfMemory }
        if unserved.contains(where: awaitsNames) { return .awaitsNames }
        if unserved.contains(where: isProbeLooping) { return .stoppedByProbe }
        // With cluster-require-full-coverage, one part without a master stops all others, so look for such a part
        // first.
        guard let part = unserved.first(where: { owner(of: $0) == nil }) ?? unserved.first else {
            if hasPermanentPartition { return .cutOff }
            return (0..<count).contains { processes[$0].isRenamed } ? .filesLost : .notYet
        }
        guard maxReachableVoters >= shape.quorum else {
            return majorityWasTogether ? .majorityTogether : .noQuorum
        }
        guard let master = owner(of: part) else { return whyNoFailover(of: part) }
        if traits[master].refusesWrites { return .refusesWrites }
        if !brokenSlots.isEmpty { return .stuckImport }
        if faults.hasFullDisk(master, at: events.now) { return .diskFull }
        if hasPermanentPartition { return .cutOff }
        return hasGoodReplicas(master) ? .notYet : .tooFewReplicas
    }

    /// Why no replica has taken over a part whose master is gone, although there is a quorum.
    private func whyNoFailover(of part: Int) -> Outcome.Obstacle {
        let candidates = runningReplicas(ofOwnerOf: part)
        if candidates.isEmpty { return whyNoReplica(of: part) }
        if candidates.contains(where: { nodes[$0].election.obstacle == .dataAge }) {
            if model.defect == .refusedReplicas { return .replicasRefused }
            // Replicas that the input shows as unable to take over are all simulated as having stale data. Report stale
            // data only if that is the real reason for at least one.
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
        (0..<count).contains { !isRunning($0) && isStoppedByProbe($0) && isInInitialShard($0, of: part) }
    }

    private func isStoppedByProbe(_ p: Int) -> Bool {
        [.livenessProbe, .startupProbe].contains(absence(of: p)?.reason)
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

    /// The bus between the two is cut, with no scheduled end.
    private func isCutPermanently(_ a: Int, _ b: Int) -> Bool {
        network.reachability.faults.contains { $0.stopsBusPermanently && $0.separates(a, b) }
    }

    /// A permanent fault drops packets between the server and its peers, so the cluster may recover without it.
    func isCutOffPermanently(_ p: Int) -> Bool {
        faults.isVictim(p) && (0..<count).contains { !faults.isVictim($0) && isFaultyPermanently(p, $0) }
    }

    /// Some or all packets between the two are dropped, with no scheduled end.
    private func isFaultyPermanently(_ a: Int, _ b: Int) -> Bool {
        network.reachability.faults.contains {
            $0.delay == nil && $0.until == ClusterSimulation.never && $0.separates(a, b)
        }
    }

    private var hasPermanentPartition: Bool {
        (0..<count).contains { p in
            isRunning(p) && (0..<count).contains { q in isRunning(q) && isFaultyPermanently(p, q) }
        }
    }

    /// Every running node can find every other, possibly through third nodes: a node that knows another's current
    /// address pings it and so becomes known to it. A node that starts without peers doesn't count.
    private var isConnectedByAddresses: Bool {
        let running = (0..<count).filter { isRunning($0) && nodes[$0].table.count > 1 }
        // A breadth-first search from the first running node.
        var isVisited = [Bool](repeating: false, count: count)
        var visited: [Int] = []
        func visit(_ p: Int) {
            isVisited[p] = true
            visited.append(p)
        }
        if let first = running.first { visit(first) }
        var queueHead = 0
        while queueHead < visited.count, visited.count < running.count {
            let p = visited[queueHead]
            queueHead += 1
            for q in running where !isVisited[q] && (knowsAddress(q, of: p) || knowsAddress(p, of: q)) { visit(q) }
        }
        return visited.count == running.count
    }

    /// Whether the node table of `p` has the current address of `q`.
    func knowsAddress(_ p: Int, of q: Int) -> Bool {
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
        let lostMasters = (0..<count).filter { !isRunning($0) && isMasterWithSlots($0) && workerIsLost(of: $0) }
        return lostMasters.contains { p in
            !Quorum(of: shape.masters).isKept(losing: lostMasters.count { network.areOnOneHost($0, p) })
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

    /// Why a part has neither a running master nor a running replica.
    private func whyNoReplica(of part: Int) -> Outcome.Obstacle {
        if let master = believedOwners(of: part).first {
            let shardReplicas = replicas(of: master)
            if !shardReplicas.isEmpty, workerIsLost(of: master), shardReplicas.allSatisfy(workerIsLost) {
                if shardReplicas.allSatisfy({ network.areOnOneHost($0, master) }) { return .replicaBesideMaster }
                let zone = pods?.zone(of: master)
                let areInOneZone = zone != nil && shardReplicas.allSatisfy { pods?.zone(of: $0) == zone }
                return areInOneZone ? .shardInOneZone : .shardLost
            }
            // Check whether the master or one of its replicas came back with a new node ID.
            let shard = (0..<count).filter { $0 == master || shape.master(of: $0) == master }
            if shard.contains(where: { processes[$0].isRenamed }) { return .filesLost }
        }
        return pods?.hasStuckPods == true ? .podStuck : .noReplicaLeft
    }

    /// The process's worker has no power, or is unreachable.
    func workerIsLost(of p: Int) -> Bool {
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

    /// Adds trace lines for replicas that wait for their master at its old address.
    func traceStrandedReplicas(at horizon: Int64) {
        for p in 0..<count where followsOldAddress(p) {
            let source = nodes[p].replication.following
            note(p, at: horizon, "has no link to its master: it still follows \(bus.addresses[Int(source)].ip)")
        }
    }
}
