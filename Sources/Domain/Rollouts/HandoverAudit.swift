/// Checks that the successor in each handover had all writes of the old master.
///
/// Both servers show the offset at which the old history ended (`second_repl_offset` in INFO): the successor from its
/// promotion on, and the old master once it follows the successor. A full resync erases that offset.
package struct HandoverAudit: Sendable, Equatable, Codable {
    private struct Master: Sendable, Equatable, Codable {
        var name: String
        var offset: Int64
    }

    /// A handover whose old master is not yet in sync with its successor.
    private struct Pending: Sendable, Equatable, Codable {
        var old: Master
        var successor: String
        var successorOffset: Int64?
        /// This rollout has requested it. Somebody else may have used FORCE or TAKEOVER, which wait for no offset.
        var isOwn: Bool
    }

    package private(set) var count: Int64 = 0
    /// The handovers in which both servers showed the same offset.
    package private(set) var equalCount: Int64 = 0
    /// Each shard's master as it was last seen, by `ServerStatus.slotSignature`.
    private var masters: [String: Master] = [:]
    private var pending: [Pending] = []

    /// Call this before `record` sees the promotion. Returns a loss if the old master was seen with more writes.
    mutating func notePromotion(of successor: String, _ status: ServerStatus, isOwn: Bool) -> String? {
        guard let old = masters[status.slotSignature], old.name != successor else { return nil }
        count += 1
        let offset: Int64? = if case .ended(let offset) = status.previousHistory { offset } else { nil }
        if let offset, old.offset > offset { return "\(successor) took over without the last writes of \(old.name)" }
        // Only the old master's latest history can be compared.
        for index in pending.indices where pending[index].old.name == old.name { pending[index].successorOffset = nil }
        pending.append(Pending(old: old, successor: successor, successorOffset: offset, isOwn: isOwn))
        return nil
    }

    /// Compares the offsets of the handovers that have ended. Returns the successors of those that somebody else
    /// requested, and whose offsets were not seen equal.
    mutating func record(_ cluster: ObservedCluster) -> [String] {
        var unproven: [String] = []
        var unfinished: [Pending] = []
        for handover in pending {
            guard let old = cluster[handover.old.name]?.status, old.isInSync else {
                unfinished.append(handover)
                continue
            }
            if let offset = handover.successorOffset, old.previousHistory == .ended(atOffset: offset) {
                equalCount += 1
            } else if !handover.isOwn {
                unproven.append(handover.successor)
            }
        }
        pending = unfinished
        let owners = cluster.shards
        // Moving slots gives a master one signature after another, so only the latest is kept.
        let names = Set(owners.map(\.master))
        masters = masters.filter { !names.contains($0.value.name) }
        for shard in owners {
            let status = shard.status
            masters[status.slotSignature] = Master(name: shard.master, offset: status.offset)
        }
        return unproven
    }
}
