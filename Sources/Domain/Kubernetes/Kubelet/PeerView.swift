/// The state of the remote end of a TCP connection after its process and network namespace are gone.
package enum PeerSituation: Sendable, Equatable {
    /// The pod and its address are gone. Its node is up, and the peer is on the same node.
    case podGoneSameNode
    /// The pod and its address are gone. Its node is up, and the peer is on another node.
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
    /// EHOSTUNREACH, once the neighbour entry has expired. While it is cached, there is no response.
    case unreachable
    /// No response until TCP gives up with ETIMEDOUT.
    case silent
}

extension PeerSituation {
    package var connect: ConnectOutcome {
        switch self {
        // The node is up but fails to resolve the address, and sends other nodes ICMP host unreachable.
        case .podGoneSameNode, .podGoneOtherNode: .unreachable
        // The failure of the outer packet is not translated to the inner connection.
        case .nodeDead(.vxlan): .silent
        // The next hop itself is not resolved any more.
        case .nodeDead(.hostGateway): .unreachable
        }
    }
}

/// Pod addresses on one node, allocated round robin, so that a new pod doesn't get its predecessor's address until the
/// range wraps (containernetworking host-local).
package struct PodAddressPool: Sendable, Equatable {
    package let prefix: String
    /// The host number given out last.
    package private(set) var last: Int
    private var used: [Int] = []

    /// - Parameters:
    ///   - prefix: the prefix of a /24, such as `10.244.1`.
    ///   - last: the host number last given out; 1 is the gateway's.
    package init(prefix: String, last: Int = 1) {
        self.prefix = prefix
        self.last = min(max(last, 1), 254)
    }

    /// The next free address; nil if all 253 are taken.
    package mutating func take() -> String? {
        // Tries the host numbers 2 to 254, starting after `last` and wrapping around.
        for step in 1...253 {
            let host = (last - 2 + step + 253) % 253 + 2
            if used.contains(host) { continue }
            used.append(host)
            last = host
            return "\(prefix).\(host)"
        }
        return nil
    }

    /// Reserves a specific address; false if it is outside this range or already taken.
    package mutating func claim(_ address: String) -> Bool {
        guard let host = host(of: address), !used.contains(host) else { return false }
        used.append(host)
        return true
    }

    /// Releases an address. One that was not allocated here is ignored.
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
