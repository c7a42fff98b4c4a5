/// CLUSTER FORGET, and the blacklist that keeps gossip from re-adding a forgotten node (nodes_black_list).
extension ClusterNode {
    package struct Forgotten: Sendable, BitwiseCopyable {
        var contact: Contact
        var id: NodeID { contact.node }
        /// The last second of Unix time in which the node is blacklisted.
        var until: Int64
    }

    mutating func forget(_ target: NodeID, _ now: Milliseconds, _ bus: inout ClusterBus, _ effects: inout Effects) {
        let index = table.index(of: target)
        guard index != noPeer else {
            // Since 7.2, another node may have propagated the FORGET already.
            if !rules.gossipsForgottenNodes || !isForgotten(target, now) {
                refuse(.unknownNode, about: target, &effects)
            }
            return
        }
        if index == ClusterNode.myself { return refuse(.ownForgetting, &effects) }
        if isReplica, master == index { return refuse(.forgottenMaster, &effects) }
        forget(index, until: now / 1000 + conf.forgettingSeconds, &bus, &effects)
    }

    /// Handles an entry in a 7.2 ping for a node that its sender has forgotten (clusterMsgPingExtForgottenNode).
    ///
    /// The `pongSecond` of such an entry is the time at which the blacklisting ends.
    mutating func forgetFromGossip(
        _ entry: GossipEntry, _ now: Milliseconds, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let index = table.index(of: bus.contact(of: entry).node)
        guard index != noPeer, index != ClusterNode.myself, !(isReplica && master == index),
            Int64(entry.pongSecond) >= now / 1000
        else { return }
        forget(index, until: Int64(entry.pongSecond), &bus, &effects)
    }

    private mutating func forget(
        _ index: PeerIndex, until end: Int64, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        let id = table.peers[Int(index)].id
        if let known = forgotten.firstIndex(where: { $0.id == id }) {
            forgotten[known].until = end
        } else {
            forgotten.append(Forgotten(contact: bus.contact(id, at: noAddress), until: end))
        }
        removePeer(index, &bus, &effects)
        schedule([.updateState, .save])
        effects.append(.observed(Observation(.forgotten, id)))
    }

    func isForgotten(_ id: NodeID, _ now: Milliseconds) -> Bool {
        forgotten.contains { $0.id == id && $0.until >= now / 1000 }
    }

    /// clusterBlacklistCleanup.
    mutating func expireForgotten(_ now: Milliseconds) {
        // Removes each expired entry by moving the last one into its place.
        while let expired = forgotten.firstIndex(where: { $0.until < now / 1000 }), let last = forgotten.popLast() {
            if expired < forgotten.count { forgotten[expired] = last }
        }
    }

    /// Adds the forgotten nodes to a ping or pong, as entries with their expiry time in place of the pong time.
    mutating func appendForgotten(_ ref: MessageRef, _ bus: inout ClusterBus) {
        guard rules.gossipsForgottenNodes else { return }
        for position in forgotten.indices {
            bus.addGossip(
                ref,
                GossipEntry(
                    forgotten[position].contact, flags: [.fail, .forgotten],
                    pongSecond: UInt32(truncatingIfNeeded: forgotten[position].until)))
        }
    }
}
