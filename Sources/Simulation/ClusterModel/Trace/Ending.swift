import RedisCluster
import SystemModel

/// The cluster's end state: each server's role and location, and the effect of one more loss.
extension ClusterSimulation {
    /// A server's role at the end.
    package enum Role: Sendable, Equatable {
        case master, replica
        /// A replica that runs, and has the data of a master that is gone.
        case orphan
        /// It has the data of a master that runs, through another replica: it does not count as that master's replica
        /// and can't be promoted.
        case chained
        /// It is down, or neither serves slots nor has a usable copy of them.
        case away

        /// It serves slots or replicates a master that does.
        var isInService: Bool { self == .master || self == .replica }
    }

    /// A master owns slots, and a replica is in sync with such a master, whether or not writes are accepted.
    package func role(of p: Int) -> Role {
        if ownsSlots(p) { return .master }
        guard processes[p].state == .running else { return .away }
        if (0..<count).contains(where: { follows(p, $0) && ownsSlots($0) }) { return .replica }
        if intermediateSource(of: p) != nil { return .chained }
        return lostMaster(of: p) == nil ? .away : .orphan
    }

    /// The replica in sync that a replica follows in place of a master.
    package func intermediateSource(of p: Int) -> Int? {
        guard let source = source(of: p), nodes[source].isReplica, let master = self.source(of: source) else {
            return nil
        }
        return ownsSlots(master) ? source : nil
    }

    /// The master of a replica, if that master no longer runs.
    private func lostMaster(of p: Int) -> Int? {
        guard processes[p].state == .running, !processes[p].isRenamed, nodes[p].isReplica, nodes[p].master != noPeer
        else { return nil }
        let master = recorder.process(of: nodes[p].table.peers[Int(nodes[p].master)].id, count: count)
        return master >= 0 && processes[master].state != .running ? master : nil
    }

    private func ownsSlots(_ p: Int) -> Bool {
        processes[p].state == .running && !processes[p].isRenamed && isMasterWithSlots(p)
            && isWithMajority(p, at: horizon)
    }

    /// The number of servers that ran at first and now neither serve nor replicate.
    var serversAway: Int { (0..<count).count(where: isAway) }

    private func isAway(_ p: Int) -> Bool { !processes[p].isNonMember && !role(of: p).isInService }

    /// A placement that is drawn says nothing about the shards that the real one would lose.
    var awayServersCanResync: Bool {
        let isDrawn = model.kubernetes.map { $0.placement == nil } ?? false
        return !isDrawn && (0..<count).allSatisfy { load(of: $0).resyncFailure == nil || !isAway($0) }
    }

    /// Workers whose loss alone would now make slots permanently unavailable, because they hold the only copies or so
    /// many masters that no replica could be promoted.
    package var fatalWorkers: [Int] {
        let highestWorker = (0..<count).reduce(-1) { highest, p in max(highest, worker(of: p)) }
        var isFatal = [Bool](repeating: false, count: highestWorker + 1)
        var mastersOnWorker = isFatal.map { _ in 0 }
        var voters = 0
        var clusterSize = 0
        // Workers with a master that has no replica elsewhere.
        for server in 0..<count where ownsSlots(server) {
            let host = worker(of: server)
            guard host >= 0 else { continue }
            voters += 1
            clusterSize = max(clusterSize, nodes[server].size)
            mastersOnWorker[host] += 1
            let hasCopyElsewhere = (0..<count).contains { replica in
                worker(of: replica) != host && processes[replica].state == .running && follows(replica, server)
            }
            if !hasCopyElsewhere { isFatal[host] = true }
        }
        // Workers with the last replicas of a master that is already gone.
        for server in 0..<count {
            guard let master = lostMaster(of: server), worker(of: server) >= 0 else { continue }
            let hasCopyElsewhere = (0..<count).contains {
                worker(of: $0) != worker(of: server) && lostMaster(of: $0) == master
            }
            if !hasCopyElsewhere { isFatal[worker(of: server)] = true }
        }
        // Workers whose masters are needed for the quorum.
        let missingVoters = clusterSize - voters
        for host in isFatal.indices where mastersOnWorker[host] > 0 {
            if !Quorum(of: clusterSize).isKept(losing: missingVoters + mastersOnWorker[host]) { isFatal[host] = true }
        }
        return isFatal.indices.filter { isFatal[$0] }
    }
}
