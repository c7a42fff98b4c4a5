/// The state of the far end of a TCP connection, where its process's network namespace is gone too.
package enum PeerSituation: Sendable, Equatable {
    /// The pod and its address are gone; its node, which is also the peer's, lives.
    case podGoneSameNode
    /// The pod and its address are gone; its node, another, lives.
    case podGoneOtherNode
    /// The node lost power or is cut off.
    case nodeDead(PodNetwork)
}

/// How flannel carries packets between nodes.
package enum PodNetwork: String, Sendable, CaseIterable {
    case vxlan
    case hostGateway = "host-gw"
}

/// The result of a new connect() to such an address.
package enum ConnectOutcome: Sendable, Equatable {
    /// EHOSTUNREACH, once the neighbour entry is gone: a cached one first keeps it silent.
    case unreachable
    /// Nothing, until TCP itself gives up: ETIMEDOUT.
    case silent
}

extension PeerSituation {
    package var connect: ConnectOutcome {
        switch self {
        // The living node fails to resolve the address, and answers other nodes with ICMP host unreachable.
        case .podGoneSameNode, .podGoneOtherNode: .unreachable
        // The failure of the outer packet is not translated to the inner connection.
        case .nodeDead(.vxlan): .silent
        // The next hop itself is not resolved any more.
        case .nodeDead(.hostGateway): .unreachable
        }
    }
}

/// Pod addresses on one node, handed out round robin: the one after the last, so that a new pod never has its
/// predecessor's until the range wraps (containernetworking host-local).
package struct PodAddressPool: Sendable, Equatable {
    package let prefix: String
    /// The host number given out last.
    package private(set) var last: Int
    private var used: [Int] = []

    /// - Parameters:
    ///   - prefix: of a /24, such as `10.244.1`.
    ///   - last: the host number last given out; 1 is the gateway's.
    package init(prefix: String, last: Int = 1) {
        self.prefix = prefix
        self.last = min(max(last, 1), 254)
    }

    /// The next free address; nil if all 253 are taken.
    package mutating func take() -> String? {
        for step in 1...253 {
            let host = (last - 2 + step + 253) % 253 + 2
            if used.contains(host) { continue }
            used.append(host)
            last = host
            return "\(prefix).\(host)"
        }
        return nil
    }

    /// Takes one address out of turn; false if it is outside this range, or taken.
    package mutating func claim(_ address: String) -> Bool {
        guard let host = host(of: address), !used.contains(host) else { return false }
        used.append(host)
        return true
    }

    /// Gives an address back; one that was not taken here is ignored.
    package mutating func release(_ address: String) {
        guard let host = host(of: address) else { return }
        used.removeAll { $0 == host }
    }

    /// The host number of an address that a pod of this range can have; nil for any other.
    package func host(of address: String) -> Int? {
        guard address.hasPrefix(prefix + "."), let host = Int(address.dropFirst(prefix.count + 1)) else { return nil }
        return (2...254).contains(host) ? host : nil
    }
}
