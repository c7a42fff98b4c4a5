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
        let connectivity = views.indices.map { Connectivity(of: $0, in: views) }
        best = connectivity.indices.reduce(0) { best, next in connectivity[best] < connectivity[next] ? next : best }
        view = views[best]
        var hasRoleChanged = false
        for (viewIndex, other) in views.enumerated() where viewIndex != best {
            guard let ownLine = other.myself.flatMap({ other[$0] }) else { continue }
            guard let index = view.nodes.firstIndex(where: { $0.id == ownLine.id }) else { continue }
            if view.nodes[index].takeRole(of: ownLine) { hasRoleChanged = true }
        }
        if hasRoleChanged { resolveSlots() }
        correctOwnAddress(from: views)
        outsiders = views.indices.filter { viewIndex in
            guard viewIndex != best, let ownLine = views[viewIndex].myself.flatMap({ views[viewIndex][$0] }) else {
                return false
            }
            guard let reconciledLine = view[ownLine.id] else { return true }
            let wasReplaced = !ownLine.slots.isEmpty && reconciledLine.slots.isEmpty
            return reconciledLine.flags.has(.fail) || wasReplaced
        }
    }

    /// A restarted node keeps its old address in its own line, so the address that most other nodes list replaces it.
    private mutating func correctOwnAddress(from views: [ClusterView]) {
        guard let index = view.nodes.firstIndex(where: { $0.flags.has(.myself) }) else { return }
        let ownLine = view.nodes[index]
        var votes: [String: Int] = [:]
        for other in views {
            guard let line = other[ownLine.id], line.isConnected, !line.address.ip.isEmpty,
                !line.flags.has([.myself, .failing, .noAddress, .handshake])
            else { continue }
            votes[line.address.ip, default: 0] += 1
        }
        guard let mostVotes = votes.values.max(), votes[ownLine.address.ip] != mostVotes,
            let commonest = votes.keys.sorted().first(where: { votes[$0] == mostVotes })
        else { return }
        view.nodes[index].address.ip = commonest
    }

    /// The number of masters and nodes that a node is in contact with: neither side flags the other as failing. The
    /// highest config epoch in the node's view breaks ties.
    private struct Connectivity: Comparable {
        var masters = 0
        var nodes = 0
        var epoch: UInt64 = 0

        init(of viewIndex: Int, in views: [ClusterView]) {
            let view = views[viewIndex]
            epoch = view.nodes.map(\.configEpoch).max() ?? 0
            guard let id = view.myself else { return }
            for other in views {
                guard let otherID = other.myself, let ownLine = other[otherID] else { continue }
                let isConnected = otherID == id || (view.isHealthy(otherID) && other.isHealthy(id))
                guard isConnected else { continue }
                nodes += 1
                if ownLine.flags.has(.master), !ownLine.slots.isEmpty { masters += 1 }
            }
        }

        static func < (one: Connectivity, other: Connectivity) -> Bool {
            (one.masters, one.nodes, one.epoch) < (other.masters, other.nodes, other.epoch)
        }
    }

    /// Gives each slot to the claimant with the latest epoch.
    private mutating func resolveSlots() {
        var owners = [Int?](repeating: nil, count: SlotLayout.slotCount)
        let mastersNewestFirst = view.nodes.indices.filter { view.nodes[$0].flags.has(.master) }
            .sorted { view.nodes[$0].configEpoch > view.nodes[$1].configEpoch }
        for index in mastersNewestFirst {
            var wonRanges: [ClosedRange<Int>] = []
            for slot in view.nodes[index].slots.joined() where owners[slot] == nil {
                owners[slot] = index
                if let last = wonRanges.last, last.upperBound + 1 == slot {
                    wonRanges[wonRanges.count - 1] = last.lowerBound...slot
                } else {
                    wonRanges.append(slot...slot)
                }
            }
            view.nodes[index].slots = wonRanges
        }
    }
}

extension ClusterView {
    fileprivate func isHealthy(_ id: NodeName) -> Bool { self[id].map { !$0.flags.has(.failing) } ?? false }
}

extension ClusterView.Node {
    /// Adopts a node's own report of its role, unless that is older. Returns true if this changed anything.
    fileprivate mutating func takeRole(of ownLine: ClusterView.Node) -> Bool {
        let roles: NodeFlags = [.master, .replica]
        let role = ownLine.flags.intersection(roles)
        // A replica reports its master's epoch, so a new replica's line may look older than it is.
        let hasJustBecomeReplica = flags.has(.master) && slots.isEmpty && ownLine.flags.has(.replica)
        let isCurrent = ownLine.configEpoch >= configEpoch || hasJustBecomeReplica
        let differs = role != flags.intersection(roles) || ownLine.master != master || ownLine.slots != slots
        guard isCurrent, differs else { return false }
        flags = flags.subtracting(roles).union(role)
        master = ownLine.master
        slots = ownLine.slots
        configEpoch = ownLine.configEpoch
        return true
    }
}
