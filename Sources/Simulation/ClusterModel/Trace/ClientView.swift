package import RedisCluster
import SystemModel

/// A server's answers to CLUSTER SLOTS and CLUSTER NODES, as far as a client uses them.
package struct TopologyAnswer: Sendable {
    /// The master of each part of the slots; `noAddress` if the server knows none.
    package fileprivate(set) var owners: [Address] = []
    /// The masters with slots, and the replicas that have not failed.
    package fileprivate(set) var shardMembers: [Address] = []
    package fileprivate(set) var allNodes: [Address] = []
}

/// The addresses that servers give to clients. Times are ns after the fault.
extension ClusterSimulation {
    /// The address under which clients know a server. If servers announce host names, this is the first address that
    /// the pod had: like its name, that stays the same across restarts.
    package func addressForClients(_ address: Address) -> Address {
        guard let pods, pods.deployment.clientEndpoint == .hostname, address != noAddress else { return address }
        return pods.firstAddress(ofPodAt: address)
    }

    /// The address to which a result of `addressForClients` leads now.
    func resolvedForClients(_ address: Address, at time: Int64) -> Address {
        guard let pods, pods.deployment.clientEndpoint == .hostname else { return address }
        return pods.cachedAddress(ofPodAt: address, at: faultTime + time)
    }

    /// - Parameter address: a result of `addressForClients`.
    package func connectClient(to address: Address, at time: Int64) -> ConnectAnswer {
        guard let pods, pods.deployment.clientEndpoint == .hostname, address != noAddress else {
            return connect(to: address, at: time)
        }
        let answer = connect(to: resolvedForClients(address, at: time), at: time)
        if case .accepted(let p) = answer, !pods.isAddressCurrent(of: p, at: faultTime + time) { return .silence }
        return answer
    }

    /// A server that has restarted at a new address still lists itself at the one in its nodes.conf, until it receives
    /// a MEET (clusterProcessPacket). Its peers know the new one.
    package func listsOldOwnAddress(_ p: Int) -> Bool {
        guard (pods?.deployment.clientEndpoint ?? .savedAddress) == .savedAddress else { return false }
        let saved = ownEntry(of: p).address
        return saved != noAddress && saved != network.addresses[p]
    }

    /// The time until a server that waits for its disk reads its sockets again. Nil if it is frozen or unreachable.
    package func timeUntilAnswer(of p: Int, at time: Int64) -> Int64? {
        guard processes[p].state == .running, connect(to: network.addresses[p], at: time) == .accepted(process: p)
        else {
            return nil
        }
        return max(0, processes[p].busyUntil - (faultTime + time))
    }

    /// Nil if the server does not answer now.
    package func topology(accordingTo p: Int, at time: Int64) -> TopologyAnswer? {
        guard answersClusterSlots(p, at: time) else { return nil }
        func listedAddress(_ index: Int) -> Address {
            let isCurrent = index == Int(ClusterNode.myself) && !listsOldOwnAddress(p)
            return addressForClients(isCurrent ? network.addresses[p] : nodes[p].table.peers[index].address)
        }
        var answer = TopologyAnswer()
        for part in bus.slots.layout.parts.indices {
            let owner = nodes[p].owners[part]
            answer.owners.append(owner == noPeer ? noAddress : listedAddress(Int(owner)))
        }
        for index in nodes[p].table.peers.indices {
            let peer = nodes[p].table.peers[index]
            guard peer.inUse, !peer.flags.has(.handshake) else { continue }
            let address = listedAddress(index)
            guard address != noAddress else { continue }
            answer.allNodes.append(address)
            let isWorkingReplica = peer.master != noPeer && !peer.flags.has(.fail)
            if peer.ownsSlots || isWorkingReplica { answer.shardMembers.append(address) }
        }
        return answer
    }

    /// A number that changes if a connection closes, a master begins to lose packets, or a write to some master would
    /// get another answer.
    package func fingerprintForClients(at time: Int64) -> Int {
        var fingerprint = 0
        // A polynomial hash with an arbitrary prime.
        func add(_ value: Int) { fingerprint = fingerprint &* 1_000_003 &+ value }
        for p in 0..<count { add(processes[p].isAlive ? Int(processes[p].generation) : -1) }
        for part in 0..<slotPieceCount {
            let master = server(ofPart: part)
            add(master >= 0 && write(toPart: part, at: master, time: time) == .done ? master : -1)
            if master >= 0, losesClientPackets(master, at: time) { add(part) }
        }
        return fingerprint
    }
}
