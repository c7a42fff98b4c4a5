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
        guard let source = source(of: p), nodes[source].isReplica, let top = self.source(of: source) else { return nil }
        return ownsSlots(top) ? source : nil
    }

    /// The master of a replica, if that master no longer runs.
    private func lostMaster(of p: Int) -> Int? {
        guard processes[p].state == .running, !processes[p].isRenamed, nodes[p].isReplica, nodes[p].master != noPeer
        else { return nil }
        let master = recorder.process(of: nodes[p].table.peers[Int(nodes[p].master)].id, count: count)
        return master >= 0 && processes[master].state != .running ? master : nil
    }

    private func ownsSlots(_ p: Int) -> Bool {
        processes[p].state == .running && !processes[p].isRenamed && nodes[p].isMaster
            && nodes[p].table.peers[0].ownsSlots && isWithMajority(p, at: horizon)
    }

    /// The number of servers that ran at first and now neither serve nor replicate.
    var serversAway: Int { (0..<count).count { !processes[$0].isNonMember && !role(of: $0).isInService } }

    /// Workers whose loss alone would now make slots permanently unavailable, because they hold the only copies or so
    /// many masters that no replica could be promoted.
    package var fatalWorkers: [Int] {
        var isFatal = [Bool](repeating: false, count: 1 + (0..<count).reduce(-1) { max($0, worker(of: $1)) })
        var masters = isFatal.map { _ in 0 }
        var voters = 0
        var size = 0
        for server in 0..<count where ownsSlots(server) {
            let home = worker(of: server)
            guard home >= 0 else { continue }
            voters += 1
            size = max(size, nodes[server].size)
            masters[home] += 1
            let isElsewhereToo = (0..<count).contains { replica in
                worker(of: replica) != home && processes[replica].state == .running && follows(replica, server)
            }
            if !isElsewhereToo { isFatal[home] = true }
        }
        for server in 0..<count {
            guard let master = lostMaster(of: server), worker(of: server) >= 0 else { continue }
            let isElsewhereToo = (0..<count).contains {
                worker(of: $0) != worker(of: server) && lostMaster(of: $0) == master
            }
            if !isElsewhereToo { isFatal[worker(of: server)] = true }
        }
        for home in isFatal.indices
        where masters[home] > 0 && !Quorum(of: size).isKept(losing: size - voters + masters[home]) {
            isFatal[home] = true
        }
        return isFatal.indices.filter { isFatal[$0] }
    }
}
