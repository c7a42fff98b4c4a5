/// Lets the simulator skip idle gossip. A node is "at rest" if it only exchanges pings, and learns nothing from them.
/// If all nodes are, the simulator stops their pings, and later resumes with the pongs as old as they were.
///
/// A "tick" is one run of clusterCron, and `table.peers[0]` is a node's entry about itself.
extension ClusterNode {
    /// Its ticks have nothing to decide: no election, manual failover or migration is due or under way, and no
    /// CLUSTER FORGET has yet to expire.
    package var hasNothingToDecide: Bool { manualFailover.end == 0 && !needsReplicaAttention && forgotten.isEmpty }

    package var isAtRest: Bool { stateIsOk && hasNothingToDecide }

    /// The longest that a ping may be unanswered at rest, ms. An older one might end in PFAIL.
    package static let longestPong: Milliseconds = 200

    /// Whether this node has a working link to another, and a ping from that node would tell it nothing new.
    ///
    /// - Parameter despiteReports: old failure reports about the other node don't count, because they expire anyway.
    package mutating func isCurrent(
        about other: borrowing ClusterNode, at address: Address, now: Milliseconds, despiteReports: Bool = false
    ) -> Bool {
        let index = table.index(of: other.id)
        guard index != noPeer, currentEpoch == other.currentEpoch else { return false }
        let known = table.peers[Int(index)]
        let actual = other.table.peers[0]
        guard known.link == .connected, known.address == address, known.slots == actual.slots else { return false }
        let roleFlags: NodeFlags = [.master, .replica, .noFailover]
        guard known.flags.intersection(roleFlags) == actual.flags.intersection(roleFlags),
            !known.flags.has([.failing, .handshake, .meet, .noAddress])
        else { return false }
        let isPongOverdue = known.pingSent != 0 && now - known.pingSent > Self.longestPong
        guard !isPongOverdue, despiteReports || reportCount(index, now) == 0 else { return false }
        guard actual.isReplica else {
            // One of two masters with the same epoch takes a new one when it hears from the other.
            return known.configEpoch == actual.configEpoch
                && (isReplica || table.peers[0].configEpoch != actual.configEpoch)
        }
        return known.master != noPeer && actual.master != noPeer
            && table.peers[Int(known.master)].id == other.table.peers[Int(actual.master)].id
    }

    /// The number of peers that are FAIL and own no slots. They need no failover, so they don't prevent rest.
    package var failedPeersWithoutSlots: Int {
        table.peers.indices.count { index in
            let peer = table.peers[index]
            return peer.inUse && peer.flags.has(.fail) && !peer.ownsSlots
        }
    }

    /// Counts ticks that did not run. A negative number takes some back.
    package mutating func skipTicks(_ count: Int) {
        // The counter cycles from 10 down to 1. Adding 10 keeps the remainder from being negative.
        ticksUntilRandomPing = ((ticksUntilRandomPing - 1 - count) % 10 + 10) % 10 + 1
    }

    /// Continues after a time without pings, as if its peers had been answering them meanwhile.
    ///
    /// - Parameters:
    ///   - pause: whole seconds, in ms, because gossip carries pong times in whole seconds.
    ///   - offset: the replication offset that a peer would have sent last; nil leaves it as it is.
    package mutating func resume(after pause: Milliseconds, at now: Milliseconds, offset: (NodeID) -> Int64?) {
        for index in 1..<table.peers.count where table.peers[index].inUse {
            let peer = table.peers[index]
            if peer.flags.has(.failing) {
                // Such links are dropped and opened again once per node timeout.
                table.linksCreated[index] = min(now, table.linksCreated[index] + pause)
            } else if peer.pingSent == 0 {
                table.record(pongOf: PeerIndex(index), at: min(now, table.pongReceived(PeerIndex(index)) + pause))
                table.peers.start[index].replicationOffset = offset(peer.id) ?? peer.replicationOffset
            }
            refreshDeadline(PeerIndex(index))
        }
        // Reports about a peer that is only PFAIL count again once a majority is back.
        if gossipedPfailCount > 0 { reports.postpone(by: pause) }
    }
}
