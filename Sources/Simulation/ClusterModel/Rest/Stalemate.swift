import DiscreteEvent
import RedisCluster

/// A cluster that is down, and that gossip can't repair, for example because most masters are dead, or because all
/// addresses have changed. Its servers only repeat pings and connects until something else happens, so the bus sleeps.
extension ClusterSimulation {
    /// The servers that one server has working links to, with itself.
    private struct Group: Equatable {
        var members: [Int] = []
        /// The size of the server's table. Gossip would teach it the nodes that only another member knows.
        var knownNodes: Int
    }

    /// - Parameter quietTime: the time since any server has last changed its view, ns.
    func isInStalemate(quietTime: Int64) -> Bool {
        guard availability.any.isDown, network.isFaultFree else { return false }
        // By then, failure reports have spread or expired, and no master delays its return to cluster_state:ok.
        return isGossipSettled(haveTimersExpired: quietTime > longestNodeTimeout * 1_000_000)
    }

    /// Whether the servers form groups that know all about their own members, and have given up on all others.
    func isGossipSettled(haveTimersExpired: Bool) -> Bool {
        for p in 0..<count where processes[p].state == .running && !hangsThroughCut(p) {
            passQuietTicks(p, until: now)
            guard isIdle(p), nodes[p].hasNothingToDecide else { return false }
        }
        var groups = [Group?](repeating: nil, count: count)
        for p in 0..<count where processes[p].state == .running {
            // An isolated server is in nobody's group, and wakes as soon as that changes.
            guard processes[p].isolatedSince == nil, !hangsThroughCut(p) else { continue }
            guard haveTimersExpired || isAloneAndDown(p), let group = group(of: p) else { return false }
            groups[p] = group
        }
        return groups.allSatisfy { group in group?.members.allSatisfy { groups[$0] == group } ?? true }
    }

    /// Whether a server has given up on all its peers, and none of its timers is running.
    func isAloneAndDown(_ p: Int) -> Bool {
        guard !nodes[p].stateIsOk, let group = group(of: p) else { return false }
        return group.members.count == 1 && group.knownNodes > 1 && !hasFailureReports(p)
    }

    private func hasFailureReports(_ p: Int) -> Bool {
        nodes[p].table.peers.indices.contains { index in
            nodes[p].table.peers[index].inUse && nodes[p].reportCount(PeerIndex(index), wall(now)) > 0
        }
    }

    /// Nil if the server could still learn something about a peer, or mark it as FAIL.
    private func group(of p: Int) -> Group? {
        var group = Group(knownNodes: nodes[p].table.count)
        var hasPFail = false
        for index in 1..<nodes[p].table.peers.count where nodes[p].table.peers[index].inUse {
            let peer = nodes[p].table.peers[index]
            if peer.flags.has(.failing), !hasLiveServer(at: peer.address) || isOutOfReach(p, of: peer.address) {
                hasPFail = hasPFail || peer.flags.has(.pfail)
                continue
            }
            let q = recorder.process(of: peer.id, count: count)
            guard q >= 0, q != p, processes[q].state == .running, processes[q].nodeID == peer.id,
                nodes[p].isCurrent(about: nodes[q], at: network.addresses[q], now: wall(now))
            else { return nil }
            group.members.append(q)
        }
        group.members.append(p)
        group.members.sort()
        let hasMajority = group.members.count { nodes[$0].isMaster } > nodes[p].size / 2
        // A majority can mark a peer as FAIL, and one that is serving slots can still migrate a replica.
        return hasMajority && (hasPFail || nodes[p].stateIsOk && awaitsMigration) ? nil : group
    }
}
