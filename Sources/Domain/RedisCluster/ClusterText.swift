/// A node's replies to cluster queries, in Redis's own format.
extension ClusterNode {
    /// CLUSTER NODES as data, in this process's hash order.
    package func clusterView(_ bus: borrowing ClusterBus) -> ClusterView {
        ClusterView(nodes: table.order.elements.map { describe($0, bus) })
    }

    /// CLUSTER NODES (clusterGenNodesDescription).
    package func clusterNodesText(_ bus: borrowing ClusterBus) -> String { clusterView(bus).text }

    /// One entry's line of CLUSTER NODES.
    package func clusterLine(_ index: PeerIndex, _ bus: borrowing ClusterBus) -> ClusterView.Node {
        describe(index, bus)
    }

    /// clusterGenNodeDescription. A replica's epoch is its master's; `connected` means that a link object exists, even
    /// if it is still connecting.
    private func describe(_ index: PeerIndex, _ bus: borrowing ClusterBus) -> ClusterView.Node {
        let peer = table.peers[Int(index)]
        let source = peer.isReplica && peer.master != noPeer ? table.peers[Int(peer.master)] : peer
        return ClusterView.Node(
            id: bus.names[Int(peer.id)], address: address(of: index, bus), flags: peer.flags.intersection(.visible),
            master: peer.master == noPeer ? nil : bus.names[Int(table.peers[Int(peer.master)].id)],
            pingSent: peer.pingSent, pongReceived: table.pongReceived(index), configEpoch: source.configEpoch,
            isConnected: index == ClusterNode.myself || peer.link != .none, slots: bus.slots.ranges(of: peer.slots))
    }

    /// `:0@0` without an address; a node that does not know its own still knows its ports.
    private func address(of index: PeerIndex, _ bus: borrowing ClusterBus) -> NodeAddress {
        let address = table.peers[Int(index)].address
        if address != noAddress { return NodeAddress(bus.addresses[Int(address)]) }
        guard index == ClusterNode.myself else { return .none }
        return NodeAddress(ip: "", port: conf.port, busPort: conf.port + NodeAddress.busPortOffset)
    }

    /// CLUSTER INFO (clusterCommand's info branch). Messages count as sent when queued; types never seen are left out.
    package func clusterInfoText(_ bus: borrowing ClusterBus) -> String {
        var assigned = 0
        var suspected = 0
        var failed = 0
        for part in owners.indices where owners[part] != noPeer {
            let slots = bus.slots.layout.parts[part].count
            let flags = table.peers[Int(owners[part])].flags
            assigned += slots
            if flags.has(.fail) { failed += slots } else if flags.has(.pfail) { suspected += slots }
        }
        let epochSource = isReplica && master != noPeer ? table.peers[Int(master)] : table.peers[0]
        var lines = [
            "cluster_state:\(stateIsOk ? "ok" : "fail")",
            "cluster_slots_assigned:\(assigned)",
            "cluster_slots_ok:\(assigned - suspected - failed)",
            "cluster_slots_pfail:\(suspected)",
            "cluster_slots_fail:\(failed)",
            "cluster_known_nodes:\(table.count)",
            "cluster_size:\(size)",
            "cluster_current_epoch:\(currentEpoch)",
            "cluster_my_epoch:\(epochSource.configEpoch)",
        ]
        lines += counters(messagesSent, "sent") + counters(messagesReceived, "received")
        lines.append("total_cluster_links_buffer_limit_exceeded:0")
        return lines.map { $0 + "\r\n" }.joined()
    }

    private func counters(_ counts: MessageCounts, _ direction: String) -> [String] {
        var lines: [String] = []
        var total: UInt64 = 0
        for type in MessageType.allCases where counts[type] != 0 {
            lines.append("cluster_stats_messages_\(type.statistic)_\(direction):\(counts[type])")
            total += counts[type]
        }
        return lines + ["cluster_stats_messages_\(direction):\(total)"]
    }

    /// CLUSTER SLOTS (clusterReplyMultiBulkSlots): every range with its owner, even if it is FAIL, and the owner's
    /// replicas except those that are FAIL or have no data yet. PFAIL does not show.
    package func clusterSlots(_ bus: borrowing ClusterBus) -> Reply {
        var replies: [Reply] = []
        let (parts, order) = (bus.slots.layout.parts, bus.slots.layout.order)
        var position = 0
        while position < owners.count {
            let owner = owners[order[position]]
            var last = position
            while last + 1 < owners.count, owners[order[last + 1]] == owner { last += 1 }
            if owner != noPeer {
                var entry: [Reply] = [
                    .integer(parts[order[position]].lowerBound), .integer(parts[order[last]].upperBound),
                ]
                entry.append(endpoint(owner, bus))
                for index in table.peers.indices where isAvailableReplica(index, of: owner) {
                    entry.append(endpoint(PeerIndex(index), bus))
                }
                replies.append(.array(entry))
            }
            position = last + 1
        }
        return .array(replies)
    }

    /// isReplicaAvailable; a node does not keep its own offset in the table.
    private func isAvailableReplica(_ index: Int, of owner: PeerIndex) -> Bool {
        let peer = table.peers[index]
        guard peer.inUse, peer.master == owner, !peer.flags.has(.fail) else { return false }
        return (index == 0 ? replication.offset : peer.replicationOffset) != 0
    }

    private func endpoint(_ index: PeerIndex, _ bus: borrowing ClusterBus) -> Reply {
        let address = address(of: index, bus)
        let name = bus.names[Int(table.peers[Int(index)].id)]
        return .array([.bulk(address.ip), .integer(address.port), .bulk(name.text), .array([])])
    }

    /// CLUSTER SLOTS as redis-cli prints it.
    package func clusterSlotsText(_ bus: borrowing ClusterBus) -> String { clusterSlots(bus).text }

    /// ROLE (roleCommand): the server's role according to replication, not the cluster.
    ///
    /// - Parameters:
    ///   - replicas: the replicas in sync, which a master lists. Only the host knows them.
    ///   - link: the state of a replica's link, if the host knows more than up or down.
    package func role(
        _ bus: borrowing ClusterBus, replicas: [AttachedReplica] = [], link: ReplicaLinkState? = nil
    ) -> Reply {
        let source = replication.following
        guard source != noAddress else {
            let attached = replicas.map {
                Reply.array([.bulk($0.ip), .bulk(String($0.port)), .bulk(String($0.acknowledgedOffset))])
            }
            return .array([.bulk("master"), .integer(Int(replication.offset)), .array(attached)])
        }
        let state = link ?? (replication.linkUp ? .connected : .connect)
        let address = bus.addresses[Int(source)]
        return .array([
            .bulk("slave"), .bulk(address.ip), .integer(address.port), .bulk(state.rawValue),
            .integer(state == .connected ? Int(replication.offset) : -1),
        ])
    }

    /// ROLE as redis-cli prints it.
    package func roleText(
        _ bus: borrowing ClusterBus, replicas: [AttachedReplica] = [], link: ReplicaLinkState? = nil
    ) -> String {
        role(bus, replicas: replicas, link: link).text
    }
}

/// A replica in sync with this master, as ROLE lists it.
package struct AttachedReplica: Sendable, Equatable {
    package var ip: String
    package var port: Int
    package var acknowledgedOffset: Int64

    package init(ip: String, port: Int, acknowledgedOffset: Int64) {
        self.ip = ip
        self.port = port
        self.acknowledgedOffset = acknowledgedOffset
    }
}

/// repl_state in the words of ROLE.
package enum ReplicaLinkState: String, Sendable { case none, connect, connecting, handshake, sync, connected }

extension SavedConfig {
    /// The file's text, except that ping and pong times are 1 if set. `port` is the writer's own, which is printed if
    /// it does not know its address yet.
    package func text(_ bus: borrowing ClusterBus, port: Int) -> String {
        var nodes: [ClusterView.Node] = []
        for number in lines {
            let line = bus.savedLines[number]
            let (flags, address) = (line.flags, line.contact.address)
            let own = NodeAddress(ip: "", port: port, busPort: port + NodeAddress.busPortOffset)
            let unknown = flags.has(.myself) ? own : .none
            nodes.append(
                ClusterView.Node(
                    id: bus.names[Int(line.contact.node)],
                    address: address == noAddress ? unknown : NodeAddress(bus.addresses[Int(address)]), flags: flags,
                    master: line.master == noNode ? nil : bus.names[Int(line.master)],
                    pingSent: line.isAsked ? 1 : 0, pongReceived: line.hasAnswered ? 1 : 0,
                    configEpoch: line.configEpoch, isConnected: line.isConnected,
                    slots: bus.slots.ranges(of: line.slots)))
        }
        let vars = ClusterView.Vars(currentEpoch: currentEpoch, lastVoteEpoch: lastVoteEpoch)
        return ClusterView(nodes: nodes, vars: vars).text
    }
}

extension NodeFlags {
    /// MEET and MIGRATE_TO exist in memory only.
    package static let visible: NodeFlags = printed.reduce(into: []) { $0.formUnion($1.flag) }
}

extension NodeAddress {
    package init(_ text: ClusterBus.AddressText) {
        self.init(ip: text.ip, port: text.port, busPort: text.port + NodeAddress.busPortOffset)
    }
}

extension SlotSets {
    /// The slots of a set, neighbouring parts joined, as CLUSTER NODES prints them.
    package func ranges(of set: SlotSetID) -> [ClosedRange<Int>] {
        var ranges: [ClosedRange<Int>] = []
        for part in layout.order.lazy.filter({ contains(set, $0) }).map({ layout.parts[$0] }) {
            if let last = ranges.last, last.upperBound + 1 == part.lowerBound {
                ranges[ranges.count - 1] = last.lowerBound...part.upperBound
            } else {
                ranges.append(part)
            }
        }
        return ranges
    }
}
