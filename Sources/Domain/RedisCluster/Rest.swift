/// A node at rest only exchanges pings, and learns nothing from them. A host may then skip them, and keep the ages of
/// the pongs as they were.
extension ClusterNode {
    /// Its ticks have nothing to decide: no election, manual failover or migration is due or under way, and no
    /// CLUSTER FORGET has yet to expire.
    package var hasNothingToDecide: Bool { manualFailover.end == 0 && !needsReplicaAttention && forgotten.isEmpty }

    package var isAtRest: Bool { stateIsOk && hasNothingToDecide }

    /// A ping that has gone unanswered for longer may end in PFAIL, ms.
    package static let longestPong: Milliseconds = 200

    /// Whether this node has a working link to another, and a ping from that node would tell it nothing new.
    package mutating func isCurrent(about other: borrowing ClusterNode, at address: Address, now: Milliseconds) -> Bool
    {
        let index = table.index(of: other.id)
        guard index != noPeer, currentEpoch == other.currentEpoch else { return false }
        let known = table.peers[Int(index)]
        let actual = other.table.peers[0]
        let announced: NodeFlags = [.master, .replica, .noFailover]
        guard known.link == .connected, known.address == address, known.slots == actual.slots,
            known.flags.intersection([announced, .failing, .handshake, .meet, .noAddress])
                == actual.flags.intersection(announced),
            known.pingSent == 0 || now - known.pingSent <= Self.longestPong, reportCount(index, now) == 0
        else { return false }
        guard actual.isReplica else {
            // One of two masters with the same epoch takes a new one when it hears from the other.
            return known.configEpoch == actual.configEpoch
                && (isReplica || table.peers[0].configEpoch != actual.configEpoch)
        }
        return known.master != noPeer && actual.master != noPeer
            && table.peers[Int(known.master)].id == other.table.peers[Int(actual.master)].id
    }

    /// Nothing is left to do about these peers.
    package var failedPeersWithoutSlots: Int {
        table.peers.indices.count { index in
            let peer = table.peers[index]
            return peer.inUse && peer.flags.has(.fail) && !peer.ownsSlots
        }
    }

    /// Counts ticks that did not run. A negative number takes some back.
    package mutating func skipTicks(_ count: Int) {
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
                table.peers[index].replicationOffset = offset(peer.id) ?? peer.replicationOffset
            }
        }
        // Reports about a peer that is only PFAIL count again once a majority is back.
        if gossipedPfailCount > 0 { reports.postpone(by: pause) }
        wakeCron()
    }
}
