import Randomness

/// The cluster bus's links, handshakes and address changes. Comments name the matching functions of cluster.c.
extension ClusterNode {
    /// clusterLinkConnectHandler: the connect succeeded.
    mutating func linkEstablished(
        _ index: PeerIndex, _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus,
        _ effects: inout Effects
    ) {
        guard table.peers[Int(index)].inUse, table.peers[Int(index)].link == .connecting else { return }
        table.peers[Int(index)].link = .connected
        let earlierPing = table.peers[Int(index)].pingSent
        let sendsMeet = table.peers[Int(index)].flags.has(.meet)
        sendPing(sendsMeet ? .meet : .ping, to: index, now, &rng, &bus, &effects)
        // A ping that was outstanding before the link broke keeps its age: the failure clock runs on.
        if earlierPing != 0 { table.peers[Int(index)].pingSent = earlierPing }
        refreshDeadline(index)
        if !rules.meetsUntilAnswered { table.peers[Int(index)].flags.remove(.meet) }
    }

    /// CLUSTER MEET (clusterStartHandshake): a node of unknown id at an address.
    mutating func startHandshake(
        _ address: Address, _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus
    ) {
        let isUnderWay = table.peers.contains { $0.inUse && $0.flags.has(.handshake) && $0.address == address }
        guard !isUnderWay, address != noAddress else { return }
        addHandshake(address, [.handshake, .meet], now, &rng, &bus)
    }

    /// An entry under a random id, which the handshake replaces by the real one.
    mutating func addHandshake(
        _ address: Address, _ flags: NodeFlags, _ now: Milliseconds, _ rng: inout NodeRNGs, _ bus: inout ClusterBus
    ) {
        let name = NodeName(
            high: rng.table.next(), middle: rng.table.next(), low: UInt32(truncatingIfNeeded: rng.table.next()))
        let index = table.add(Peer(bus.contact(bus.register(name), at: address), flags: flags), &rng.table)
        table.note(now, as: \.handshakeStarted, of: index)
        wakeCron()
    }

    /// clusterDelNode: unassigns the node's slots, withdraws its reports, closes its link and detaches it from its
    /// master.
    mutating func removePeer(_ index: PeerIndex, _ bus: inout ClusterBus, _ effects: inout Effects) {
        for part in owners.indices where owners[part] == index { setOwner(of: part, to: noPeer, &bus) }
        for other in table.peers.indices where table.peers[other].inUse {
            _ = reports.remove(&table.peers[other].reports, from: index)
            if table.peers[other].master == index { table.peers[other].master = noPeer }
        }
        closeLink(index, &effects)
        let accepted = table.peers[Int(index)].accepted
        if accepted >= 0 { effects.append(.closeAccepted(accepted)) }
        setMaster(of: index, to: noPeer)
        reports.drop(&table.peers[Int(index)].reports)
        table.remove(index)
        wakeCron()
    }

    /// nodeUpdateAddressIfNeeded: a PING arrived from an address other than the one in the table.
    @inline(__always)
    mutating func updateAddress(
        of index: PeerIndex, to address: Address, _ bus: inout ClusterBus, _ effects: inout Effects
    ) -> Bool {
        guard table.peers[Int(index)].address != address, address != noAddress else { return false }
        changeAddress(of: index, to: address, &bus, &effects)
        return true
    }

    private mutating func changeAddress(
        of index: PeerIndex, to address: Address, _ bus: inout ClusterBus, _ effects: inout Effects
    ) {
        table.move(index, to: address, &bus)
        closeLink(index, &effects)
        table.peers[Int(index)].flags.remove(.noAddress)
        effects.append(.observed(Observation(.addressChanged, table.peers[Int(index)].id)))
        if isReplica, master == index { follow(table.peers[Int(index)].id, address, &effects) }
        wakeCron()
    }

    /// replicationUnsetMaster.
    mutating func stopFollowing(_ effects: inout Effects) {
        replication.following = noAddress
        replication.linkUp = false
        replication.downSince = 0
        effects.append(.stopFollowing)
    }

    /// replicationSetMaster.
    mutating func follow(_ source: NodeID, _ address: Address, _ effects: inout Effects) {
        replication.following = address
        replication.linkUp = false
        effects.append(.follow(source, address))
    }
}
