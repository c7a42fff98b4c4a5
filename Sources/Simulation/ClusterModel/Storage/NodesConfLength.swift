import RedisCluster

/// The length of nodes.conf. A save that shortens the file needs an extra ftruncate.
extension ClusterSimulation {
    /// Bytes that clusterSaveConfig writes, without padding (clusterGenNodesDescription and the vars line).
    func configLength(_ p: Int) -> Int {
        // `vars currentEpoch N lastVoteEpoch N` and a newline.
        var length = 34 + digits(nodes[p].currentEpoch) + digits(nodes[p].lastVoteEpoch)
        let flagLengths = Self.flagLengths
        for index in nodes[p].table.peers.indices {
            let peer = nodes[p].table.peers[index]
            guard peer.inUse, !peer.flags.has(.handshake) else { continue }
            length += lineLength(peer, pongReceived: nodes[p].table.pongReceived(PeerIndex(index)), p)
            length += flagLengths[Int(peer.flags.intersection(.visible).rawValue)]
        }
        return length
    }

    /// id, ip:port@cport, master, ping-sent, pong-received, epoch, link state, slots; blanks and a newline.
    private func lineLength(_ peer: Peer, pongReceived: Milliseconds, _ p: Int) -> Int {
        let address = bus.addresses[Int(peer.address)]
        let idLength = 40
        let busPort = address.port + 10_000
        // Seven blanks, the colon and the @ of the address, and the newline.
        let separators = 10
        var length = idLength + address.ip.utf8.count + digits(address.port) + digits(busPort) + separators
        length += peer.master == noPeer ? "-".utf8.count : idLength
        length += digits(peer.pingSent) + digits(pongReceived)
        // A replica is listed with the config epoch of its master.
        let source = peer.isReplica && peer.master != noPeer ? nodes[p].table.peers[Int(peer.master)] : peer
        length += digits(source.configEpoch)
        let isDisconnected = peer.link == .none && !peer.flags.has(.myself)
        length += isDisconnected ? "disconnected".utf8.count : "connected".utf8.count
        return length + bus.slots.textLength(of: peer.slots)
    }

    /// The length of each combination of flags, by its raw value.
    private static let flagLengths: [Int] = (0...NodeFlags.visible.rawValue).map { rawValue in
        var length = 0
        for (flag, word) in NodeFlags.printed where flag.rawValue & rawValue != 0 { length += word.utf8.count + 1 }
        return length == 0 ? "noflags".utf8.count : length - 1
    }

    private func digits(_ value: some BinaryInteger) -> Int {
        // Times have 13 digits, and comparisons are faster than divisions.
        let number = UInt64(value.magnitude)
        let isTimestamp = number >= 1_000_000_000_000
        var count = isTimestamp ? 13 : 1
        var limit: UInt64 = isTimestamp ? 10_000_000_000_000 : 10
        while count < 20, number >= limit {
            count = count + 1
            limit = limit &* 10
        }
        return count
    }
}
