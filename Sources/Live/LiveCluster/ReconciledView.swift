import RedisCluster

/// One cluster view, reconciled from the views of several nodes.
///
/// A node that is cut off or has just restarted has a stale view, with replaced masters and old epochs. So the base is
/// the view of the node that is in contact with the most masters. Each node is the authority on itself, and a slot goes
/// to the claim with the latest epoch, as in the cluster itself (clusterUpdateSlotsConfigEpochs). Only for a node's
/// address are the others the authority.
struct ReconciledView {
    /// The index of the base view; the first one on a tie.
    let best: Int
    private(set) var view: ClusterView
    /// Indices of nodes that answer but are out of touch: the others mark them as failed, do not know them, or have
    /// replaced them without their knowledge.
    private(set) var outsiders: [Int] = []

    /// - Parameter views: at least one, each from a different node.
    init(_ views: [ClusterView]) {
        let weights = views.indices.map { Weight(of: $0, in: views) }
        best = weights.indices.reduce(0) { weights[$0] < weights[$1] ? $1 : $0 }
        view = views[best]
        var isNewer = false
        for (number, other) in views.enumerated() where number != best {
            guard let own = other.myself.flatMap({ other[$0] }) else { continue }
            guard let index = view.nodes.firstIndex(where: { $0.id == own.id }) else { continue }
            isNewer = view.nodes[index].takeRole(of: own) || isNewer
        }
        if isNewer { resolveSlots() }
        correctOwnAddress(from: views)
        outsiders = views.indices.filter { number in
            guard number != best, let own = views[number].myself.flatMap({ views[number][$0] }) else { return false }
            guard let known = view[own.id] else { return true }
            return known.flags.has(.fail) || !own.slots.isEmpty && known.slots.isEmpty
        }
    }

    /// A restarted node keeps its old address in its own line, so the address that most other nodes list replaces it.
    private mutating func correctOwnAddress(from views: [ClusterView]) {
        guard let index = view.nodes.firstIndex(where: { $0.flags.has(.myself) }) else { return }
        let own = view.nodes[index]
        var votes: [String: Int] = [:]
        for other in views {
            guard let line = other[own.id], line.isConnected, !line.address.ip.isEmpty,
                !line.flags.has([.myself, .failing, .noAddress, .handshake])
            else { continue }
            votes[line.address.ip, default: 0] += 1
        }
        guard let most = votes.values.max(), votes[own.address.ip] != most,
            let commonest = votes.keys.sorted().first(where: { votes[$0] == most })
        else { return }
        view.nodes[index].address.ip = commonest
    }

    /// How much of the cluster a node is in contact with.
    private struct Weight: Comparable {
        var masters = 0
        var nodes = 0
        var epoch: UInt64 = 0

        init(of number: Int, in views: [ClusterView]) {
            let view = views[number]
            epoch = view.nodes.map(\.configEpoch).max() ?? 0
            guard let id = view.myself else { return }
            for other in views {
                guard let name = other.myself, let own = other[name] else { continue }
                let isConnected = name == id || view.isHealthy(name) && other.isHealthy(id)
                guard isConnected else { continue }
                nodes += 1
                if own.flags.has(.master), !own.slots.isEmpty { masters += 1 }
            }
        }

        static func < (one: Weight, other: Weight) -> Bool {
            (one.masters, one.nodes, one.epoch) < (other.masters, other.nodes, other.epoch)
        }
    }

    /// Gives each slot to the claimant with the latest epoch.
    private mutating func resolveSlots() {
        var owners = [Int?](repeating: nil, count: SlotLayout.slotCount)
        let masters = view.nodes.indices.filter { view.nodes[$0].flags.has(.master) }
            .sorted { view.nodes[$0].configEpoch > view.nodes[$1].configEpoch }
        for index in masters {
            var kept: [ClosedRange<Int>] = []
            for slot in view.nodes[index].slots.joined() where owners[slot] == nil {
                owners[slot] = index
                if let last = kept.last, last.upperBound + 1 == slot {
                    kept[kept.count - 1] = last.lowerBound...slot
                } else {
                    kept.append(slot...slot)
                }
            }
            view.nodes[index].slots = kept
        }
    }
}

extension ClusterView {
    fileprivate func isHealthy(_ id: NodeName) -> Bool { self[id].map { !$0.flags.has(.failing) } ?? false }
}

extension ClusterView.Node {
    /// Adopts a node's own report of its role, unless that is older. Returns true if this changed anything.
    fileprivate mutating func takeRole(of own: ClusterView.Node) -> Bool {
        let roles: NodeFlags = [.master, .replica]
        let role = own.flags.intersection(roles)
        // The epoch in a replica's line is its master's.
        let hasJustFollowed = flags.has(.master) && slots.isEmpty && own.flags.has(.replica)
        guard own.configEpoch >= configEpoch || hasJustFollowed,
            role != flags.intersection(roles) || own.master != master || own.slots != slots
        else { return false }
        flags = flags.subtracting(roles).union(role)
        master = own.master
        slots = own.slots
        configEpoch = own.configEpoch
        return true
    }
}
