/// A node's reply to CLUSTER NODES, in Redis's own format.
extension ClusterNode {
    /// CLUSTER NODES as data, in this process's hash order.
    package func clusterView(_ bus: borrowing ClusterBus) -> ClusterView {
        ClusterView(nodes: table.order.elements.map { describe($0, bus) })
    }

    /// One entry's line of CLUSTER NODES.
    package func clusterLine(_ index: PeerIndex, _ bus: borrowing ClusterBus) -> ClusterView.Node {
        describe(index, bus)
    }

    /// clusterGenNodeDescription. A replica's epoch is its master's; `connected` means that a link object exists, even
    /// if it is still connecting.
    private func describe(_ index: PeerIndex, _ bus: borrowing ClusterBus) -> ClusterView.Node {
        let peer = table.peers[Int(index)]
        let epochSource = peer.isReplica && peer.master != noPeer ? table.peers[Int(peer.master)] : peer
        return ClusterView.Node(
            id: bus.names[Int(peer.id)], address: address(of: index, bus), flags: peer.flags.intersection(.visible),
            master: peer.master == noPeer ? nil : bus.names[Int(table.peers[Int(peer.master)].id)],
            pingSent: peer.pingSent, pongReceived: table.pongReceived(index), configEpoch: epochSource.configEpoch,
            isConnected: index == ClusterNode.myself || peer.link != .none, slots: bus.slots.ranges(of: peer.slots))
    }

    /// `:0@0` without an address; a node that does not know its own still knows its ports.
    func address(of index: PeerIndex, _ bus: borrowing ClusterBus) -> NodeAddress {
        let address = table.peers[Int(index)].address
        if address != noAddress { return NodeAddress(bus.addresses[Int(address)]) }
        guard index == ClusterNode.myself else { return .none }
        return NodeAddress(ip: "", port: conf.port, busPort: conf.port + NodeAddress.busPortOffset)
    }
}

extension SavedConfig {
    /// The file's text, except that ping and pong times are 1 if set. `port` is the writer's own, which is printed if
    /// it does not know its address yet.
    package func text(_ bus: borrowing ClusterBus, port: Int) -> String {
        var nodes: [ClusterView.Node] = []
        for number in lines {
            let line = bus.savedLines[number]
            let flags = line.flags
            let address = line.contact.address
            let ownPortsOnly = NodeAddress(ip: "", port: port, busPort: port + NodeAddress.busPortOffset)
            let placeholder = flags.has(.myself) ? ownPortsOnly : .none
            nodes.append(
                ClusterView.Node(
                    id: bus.names[Int(line.contact.node)],
                    address: address == noAddress ? placeholder : NodeAddress(bus.addresses[Int(address)]),
                    flags: flags,
                    master: line.master == noNode ? nil : bus.names[Int(line.master)],
                    pingSent: line.isAwaitingPong ? 1 : 0, pongReceived: line.hasAnswered ? 1 : 0,
                    configEpoch: line.configEpoch, isConnected: line.isConnected,
                    slots: bus.slots.ranges(of: line.slots)))
        }
        let vars = ClusterView.Vars(currentEpoch: currentEpoch, lastVoteEpoch: lastVoteEpoch)
        return ClusterView(nodes: nodes, vars: vars).text
    }
}

extension NodeFlags {
    /// The flags of `printed`, as a constant for the loops that save nodes.conf. The others exist in memory only.
    package static var visible: NodeFlags {
        [.myself, .master, .replica, .pfail, .fail, .handshake, .noAddress, .noFailover]
    }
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
