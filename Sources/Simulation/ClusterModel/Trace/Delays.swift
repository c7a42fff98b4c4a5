import RedisCluster
import SystemModel

/// Finds the reason why writes wait at the moment, for the `DelayLedger`. A part is a range of slots with one owner.
extension ClusterSimulation {
    /// Call it after any change that can alter that reason.
    func updateDelay(at time: Int64) {
        guard availability.shardHistory.hasBegun, refusesWrites || delays.current != nil else { return }
        delays.advance(to: time, next: refusesWrites ? presentDelay(at: time) : nil)
        delays.close(masters: availability.shardHistory.masters) { availability.parts[$0].isDown }
    }

    func tallyDelays(at horizon: Int64) {
        updateDelay(at: horizon)
        delays.close(masters: availability.shardHistory.masters) { _ in false }
        outcome.delays = delays.totals
        outcome.lastDelay = delays.current?.delay
    }

    /// A part without a working master can stop all others, so it is the better explanation.
    private func presentDelay(at time: Int64) -> DelayLedger.Entry? {
        var refusing: (part: Int, master: Int)?
        var halfOpen: DelayLedger.Entry?
        for part in availability.parts.indices where availability.parts[part].isDown {
            let master: Int = availability.shardHistory.masters[part]
            guard master >= 0 else { continue }
            if let reason = impairment(of: master, at: time) {
                // A master that waits for its replicas before it exits still answers pings.
                let hindrance = reason == .shutdown ? nil : hindrance(toReplacing: master, of: part, at: time)
                return (part, Delay(reason: .master(reason), hindrance: hindrance, server: master))
            }
            if faults.openSlots.contains(where: { $0.part == part && $0.replaced != nil }) {
                halfOpen = (part, Delay(reason: .refusedWrites, server: master))
                continue
            }
            if refusing == nil || isInStartDelay(master, at: time) { refusing = (part, master) }
        }
        return refusing.map { ($0.part, Delay(reason: refusal(by: $0.master, at: time), server: $0.master)) }
            ?? halfOpen
    }

    /// Nil if the master runs, and answers its clients.
    private func impairment(of p: Int, at time: Int64) -> Absence.Reason? {
        if processes[p].state != .running || processes[p].isRenamed { return absence(of: p)?.reason }
        if processes[p].shutdownRequested, processes[p].writesPausedUntil > time, !storage.isAway(p, at: time) {
            return nodes[p].conf.savePoints && load(of: p).saveSeconds > 1 ? .saving : .shutdown
        }
        if processes[p].stalledUntil > time { return .storageAway }
        if network.isFaultFree { return nil }
        return isWithMajority(p, at: time) && !network.reachability.keepsWriters(from: p, at: time) ? nil : .cutOff
    }

    private func isInStartDelay(_ p: Int, at time: Int64) -> Bool {
        let start: Milliseconds = nodes[p].firstStateCall
        return !nodes[p].stateIsOk && (start == 0 || wall(time) - start < ClusterNode.writableDelay)
    }

    private func refusal(by p: Int, at time: Int64) -> Delay.Reason {
        if nodes[p].isReplica || processes[p].writesPausedUntil > time { return .handover }
        guard !nodes[p].stateIsOk else {
            // A new master has yet to save its nodes.conf.
            if wouldAcceptWrites(p, at: time) { return .election }
            if faults.hasFullDisk(p, at: time) { return .master(.diskFull) }
            return hasGoodReplicas(p) ? .refusedWrites : .tooFewReplicas
        }
        if isInStartDelay(p, at: time) { return .startDelay }
        var reason: Delay.Reason = .clusterDown
        for q in availability.shardHistory.masters where q >= 0 && q != p {
            let index = nodes[p].table.index(of: processes[q].nodeID)
            guard index != noPeer else { continue }
            if !knowsAddress(p, of: q), !knowsAddress(q, of: p) { return .newAddresses }
            let peer = nodes[p].table.peers[Int(index)]
            if isBusDisturbed(p, q, at: time), peer.flags.has(.fail) || peer.flags.has(.pfail) { return .busBlocked }
            if peer.flags.has(.fail) { reason = .failFlag }
        }
        return reason
    }

    /// Whether a fault drops packets on the bus between two servers, now or in its next flap.
    private func isBusDisturbed(_ p: Int, _ q: Int, at time: Int64) -> Bool {
        network.reachability.faults.contains { fault in
            fault.delay == nil && fault.drop?.only != .data && fault.separates(p, q)
                && (fault.from..<fault.until).contains(time)
        }
    }

    /// Whether some of these masters run, reach each other, and are a majority of all.
    private func keepQuorum(_ masters: [Int], of total: Int, at time: Int64) -> Bool {
        guard !network.isFaultFree else { return false }
        let running: [Int] = masters.filter { processes[$0].state == .running && !processes[$0].isRenamed }
        return running.contains { p in
            let side: Int = running.count { !network.reachability.arePartitioned(p, $0, at: time) }
            return !isOnClientsSide(p, at: time) && Quorum(of: total).isKept(losing: total - side)
        }
    }

    private func hindrance(toReplacing master: Int, of part: Int, at time: Int64) -> FailoverHindrance {
        func takesPart(_ p: Int) -> Bool {
            processes[p].state == .running && !processes[p].isRenamed && processes[p].stalledUntil <= time
                && (network.isFaultFree || isOnClientsSide(p, at: time))
        }
        func hindrance(_ kind: FailoverHindrance.Kind, _ servers: [Int]) -> FailoverHindrance {
            guard servers.allSatisfy({ hasLostWorker($0, at: time) }) else {
                return FailoverHindrance(kind, servers: servers)
            }
            return FailoverHindrance(kind, servers: servers, workers: servers.compactMap { workerName(worker(of: $0)) })
        }
        // This runs for every change during an outage, so the usual cases allocate nothing.
        var masters: (all: Int, away: Int) = (0, 0)
        for p in 0..<count where availability.shardHistory.masters.contains(p) {
            masters.all += 1
            if !takesPart(p) { masters.away += 1 }
        }
        if !Quorum(of: masters.all).isKept(losing: masters.away) {
            let away: [Int] = (0..<count).filter { !takesPart($0) && availability.shardHistory.masters.contains($0) }
            return hindrance(keepQuorum(away, of: masters.all, at: time) ? .quorumCutOff : .noQuorum, away)
        }

        // Each replica gets as far as one of these, and the one that gets furthest decides.
        let ladder: [FailoverHindrance.Kind] = [
            .noReplica, .shardDown, .failoverDisabled, .staleReplica, .notDetected, .notElected,
        ]
        func progress(of r: Int) -> FailoverHindrance.Kind {
            guard takesPart(r) else { return .shardDown }
            guard !nodes[r].conf.replicaNoFailover || traits[r].hasNoLink else { return .failoverDisabled }
            guard isElectable(r, for: part) else { return .staleReplica }
            let isDetected: Bool =
                nodes[r].manualFailover.end != 0 || nodes[r].table.peers[Int(nodes[r].master)].flags.has(.fail)
            return isDetected ? .notElected : .notDetected
        }
        func isReplica(_ p: Int) -> Bool { p != master && areInOneShard(p, master) }
        var furthest: Int = 0
        for r in 0..<count where isReplica(r) { furthest = max(furthest, ladder.firstIndex(of: progress(of: r)) ?? 0) }
        let kind: FailoverHindrance.Kind = ladder[furthest]
        return kind.passes ? FailoverHindrance(kind) : hindrance(kind, [master] + (0..<count).filter(isReplica))
    }

    private func isElectable(_ r: Int, for part: Int) -> Bool {
        let followsOwner: Bool =
            nodes[r].isReplica && nodes[r].master != noPeer && nodes[r].owners[part] == nodes[r].master
        guard followsOwner, !isLoadingRDB(r), !nodes[r].conf.replicaNoFailover else { return false }
        let hadLink: Bool = nodes[r].replication.linkUp || nodes[r].replication.downSince != 0
        return (hadLink || nodes[r].conf.replicaValidityFactor == 0) && nodes[r].election.obstacle != .dataAge
            && nodes[r].election.obstacle != .noData
    }

    private func hasLostWorker(_ p: Int, at time: Int64) -> Bool {
        if let pods { return pods.isTakenAway(worker: worker(of: p)) }
        return workerIsLost(of: p) || network.isHostCutOff(p, at: time) == true
    }
}
