import RedisCluster
import SavedText
import SystemModel

/// The masters and replicas of a listing, and remarks on the nodes that are left out.
struct ListedRoles {
    private(set) var masters: [ClusterView.Node] = []
    private(set) var replicas: [ClusterView.Node] = []
    /// For each replica, the index of its master.
    private(set) var attachments: [Int] = []
    private(set) var leftOut: [ClusterView.Node] = []
    /// Replicas whose master the listing lacks.
    private(set) var orphans: [ClusterView.Node] = []
    private(set) var remarks: [String] = []

    /// The masters that own slots.
    var owners: [ClusterView.Node] { masters.filter { !$0.slots.isEmpty } }

    /// - Parameter isInventory: true if the input has no pods, so that only the listing tells which servers exist.
    ///   Failed nodes and masters without slots then count as replicas of the shards that have the fewest.
    init(_ view: ClusterView, isInventory: Bool) {
        var listedReplicas: [ClusterView.Node] = []
        var failedMasters: [ClusterView.Node] = []
        for node in view.nodes {
            let isGone = node.slots.isEmpty && node.flags.has([.fail, .noAddress, .handshake])
            if isGone, !isInventory || Self.isStaleEntry(node, in: view) {
                leaveOut(node, "its flags are \(node.flags.text)")
            } else if node.flags.has(.replica) {
                listedReplicas.append(node)
            } else if isGone {
                failedMasters.append(node)
            } else {
                masters.append(node)
            }
        }
        // By first slot, with masters that own no slots last.
        masters.sort { left, right in
            (left.slots.first?.lowerBound ?? .max, left.id) < (right.slots.first?.lowerBound ?? .max, right.id)
        }
        let replicatedIDs = Set(listedReplicas.compactMap(\.master))
        let idleMasters = isInventory ? masters.filter { $0.slots.isEmpty && !replicatedIDs.contains($0.id) } : []
        masters.removeAll(where: idleMasters.contains)
        attach(listedReplicas)
        for node in idleMasters { attachToLeastReplicated(node) }
        // A master that was replaced returns as a replica of the shard that is missing one.
        for node in failedMasters {
            let counts = replicaCounts
            let someShardLacksReplica = counts.contains(0) || Set(counts).count > 1
            if someShardLacksReplica {
                attachToLeastReplicated(node)
            } else {
                leaveOut(node, "its flags are \(node.flags.text)")
            }
        }
    }

    /// An entry that no server will ever answer for: it has no address, or another node has taken its address.
    private static func isStaleEntry(_ node: ClusterView.Node, in view: ClusterView) -> Bool {
        if node.flags.has([.noAddress, .handshake]) || node.address.ip.isEmpty { return true }
        let atSameAddress = view.nodes.filter {
            $0.address.ip == node.address.ip && $0.address.port == node.address.port
        }
        let holder = atSameAddress.first { !$0.flags.has(.fail) || !$0.slots.isEmpty } ?? atSameAddress[0]
        return holder.id != node.id
    }

    private mutating func leaveOut(_ node: ClusterView.Node, _ reason: String) {
        remarks.append("\(Self.displayName(node)) is left out: \(reason)")
        leftOut.append(node)
    }

    private mutating func attach(_ listedReplicas: [ClusterView.Node]) {
        let masterIndexByID = Dictionary(uniqueKeysWithValues: masters.enumerated().map { ($0.element.id, $0.offset) })
        let masterIDByReplicaID = Dictionary(uniqueKeysWithValues: listedReplicas.map { ($0.id, $0.master) })
        for node in listedReplicas {
            var masterID = node.master
            // Follow a chain of replicas to its master. The loop is bounded because the chain may be a cycle.
            for _ in listedReplicas.indices {
                guard let currentID = masterID, let upstreamID = masterIDByReplicaID[currentID] else { break }
                masterID = upstreamID
            }
            guard let masterIndex = masterID.flatMap({ masterIndexByID[$0] }) else {
                leaveOut(node, "its master is not among the nodes")
                orphans.append(node)
                continue
            }
            replicas.append(node)
            attachments.append(masterIndex)
        }
    }

    /// The replica count of each master that owns slots. These masters come first.
    private var replicaCounts: [Int] {
        var counts = [Int](repeating: 0, count: owners.count)
        for master in attachments where master < counts.count { counts[master] += 1 }
        return counts
    }

    /// Among masters with equally few replicas, one at another address is preferred.
    private mutating func attachToLeastReplicated(_ node: ClusterView.Node) {
        let counts = replicaCounts
        func rank(_ master: Int) -> (Int, Int) {
            (counts[master], masters[master].address.ip == node.address.ip ? 1 : 0)
        }
        guard let master = counts.indices.min(by: { rank($0) < rank($1) }) else { return }
        replicas.append(node)
        attachments.append(master)
    }

    /// The indices of the slot owners that don't respond.
    ///
    /// A node that reaches no other node flags all of them as PFAIL, so its `fail?` is no evidence about a master.
    func silentMasters(in view: ClusterView) -> [Int] {
        let unresponsiveFlags: NodeFlags =
            view.isIsolated ? [.fail, .noAddress, .handshake] : [.fail, .noAddress, .handshake, .pfail]
        return masters.indices.filter { !masters[$0].slots.isEmpty && masters[$0].flags.has(unresponsiveFlags) }
    }

    static func displayName(_ node: ClusterView.Node) -> String {
        PrintableText.line(of: "\(node.id.text.prefix(8)) (\(node.address.ip):\(node.address.port))")
    }
}

extension ClusterView {
    /// Whether the node that printed the listing is connected to no other node.
    var isIsolated: Bool {
        myself != nil && nodes.count > 1 && !nodes.contains { $0.isConnected && !$0.flags.has(.myself) }
    }

    /// A restarted server keeps its old address in its own line. If another server answers there by now, the address
    /// is removed, so that the two don't seem to share a pod or a host.
    mutating func forgetReusedOwnAddress() {
        guard let index = nodes.firstIndex(where: { $0.flags.has(.myself) }) else { return }
        let myselfNode = nodes[index]
        let othersAtAddress = nodes.filter { node in
            node.id != myselfNode.id && node.address.ip == myselfNode.address.ip
                && node.address.port == myselfNode.address.port
        }
        // If more servers have it, they all announce the address of one Service.
        guard othersAtAddress.count == 1, othersAtAddress[0].isConnected,
            !othersAtAddress[0].flags.has([.failing, .noAddress, .handshake])
        else { return }
        nodes[index].address.ip = ""
        nodes[index].address.port = 0
    }
}

/// The slots of each master as one range. Only the number of slots matters in a simulation.
struct ListedSlots {
    /// Indexed by master; nil if it owns no slots. Slots without an owner go to the master of the preceding slots.
    private(set) var ranges: [ClosedRange<Int>?] = []
    /// Empty if `ranges` are the real ones.
    private(set) var renumbered: [InitialClusterState.RenumberedSlots] = []
    /// The number of slots that no master owns.
    let unowned: Int

    /// Nil if a slot has several owners.
    ///
    /// - Parameter masters: in the order of their first slots.
    init?(_ masters: [ClusterView.Node]) {
        let listedRanges = masters.flatMap(\.slots).sorted { $0.lowerBound < $1.lowerBound }
        guard zip(listedRanges, listedRanges.dropFirst()).allSatisfy({ $0.upperBound < $1.lowerBound }) else {
            return nil
        }
        unowned = SlotLayout.slotCount - listedRanges.reduce(0) { $0 + $1.count }
        let nextStarts = listedRanges.dropFirst().map(\.lowerBound) + [SlotLayout.slotCount]
        // Each range's width includes the unowned slots that follow it.
        let widthByFirstSlot = Dictionary(
            uniqueKeysWithValues: zip(listedRanges, nextStarts).map { range, nextStart in
                (range.lowerBound, nextStart - range.lowerBound)
            })
        var masterStart = 0
        var nextSlot = listedRanges.first?.lowerBound ?? 0
        for master in masters {
            for range in master.slots {
                renumbered.append(InitialClusterState.RenumberedSlots(real: range, start: nextSlot))
                nextSlot += widthByFirstSlot[range.lowerBound] ?? range.count
            }
            ranges.append(master.slots.isEmpty ? nil : masterStart...(nextSlot - 1))
            masterStart = nextSlot
        }
        if unowned == 0, masters.allSatisfy({ $0.slots.count <= 1 }) { renumbered = [] }
    }
}
