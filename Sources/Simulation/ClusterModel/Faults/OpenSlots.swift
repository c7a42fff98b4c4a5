import DiscreteEvent
import RedisCluster
import SystemModel

/// A slot in the middle of a key-by-key migration: MIGRATING on its source, and IMPORTING on its target.
///
/// Only those two masters know that, so a failover of either leaves the slot open permanently. Valkey 8 and later
/// replicate the state, and have no `OpenSlot`.
struct OpenSlot {
    /// The range of slots. For a migration that the input shows, it is the source's whole range.
    let part: Int
    let source: Int
    let target: Int
    /// A range of the target's own slots, by which its successor is found.
    var partOfTarget: Int?
    /// The master that was replaced first.
    var replaced: Int?
    /// False once the target has been a replica (clusterCloseAllSlots).
    var isImporting: Bool = true
}

/// An open slot whose source or target was replaced. The keys that have moved are out of reach: the source's successor
/// says that they don't exist, or the source redirects clients to the target's predecessor.
package struct BrokenSlot: Sendable, Equatable {
    /// The master that was replaced.
    package let replaced: Int
    package let wasSource: Bool
    /// The present masters of both shards; nil if a shard has none.
    package let source: Int?
    package let target: Int?
    /// The master whose CLUSTER NODES still marks the slot; nil if both were replaced.
    package let witness: Int?
}

extension ClusterSimulation {
    package var brokenSlots: [BrokenSlot] { faults.openSlots.compactMap(breakage) }

    /// Repairs each broken slot whose shards both have a master, with CLUSTER SETSLOT: NODE and IMPORTING on the
    /// target, and then MIGRATING on the source. The slot is then open between these masters, and serves all its keys.
    package func reopenSlots() {
        for (index, slot) in faults.openSlots.enumerated() {
            guard let broken = breakage(of: slot), let source = broken.source, let target = broken.target else {
                continue
            }
            faults.openSlots[index] = OpenSlot(part: slot.part, source: source, target: target)
            note(target, "imports the open slot again")
        }
        servingChanged(at: events.now)
    }

    /// Opens the slots of the unfinished migrations in the input.
    func openInitialSlots() {
        for target in 0..<shape.masters {
            for source in model.blockingImports(of: target) {
                guard let part = model.initialState.part(ofMaster: source) else { continue }
                faults.openSlots.append(OpenSlot(part: part, source: source, target: target))
            }
        }
    }

    /// Notes the failovers that have hit open slots. Call it before each scan of the servers.
    func updateOpenSlots() {
        for index in faults.openSlots.indices {
            var slot: OpenSlot = faults.openSlots[index]
            if slot.partOfTarget == nil, ownsSlotsNow(slot.target) {
                slot.partOfTarget = nodes[slot.target].owners.firstIndex { $0 == ClusterNode.myself }
            }
            if hasLostMigrationState(slot.target) { slot.isImporting = false }
            if slot.replaced == nil {
                let sides: [(master: Int, part: Int?)] = [(slot.source, slot.part), (slot.target, slot.partOfTarget)]
                slot.replaced = sides.first { isReplaced($0.master, asOwnerOf: $0.part) }?.master
            }
            faults.openSlots[index] = slot
        }
    }

    /// Whether the part has an open slot whose moved keys clients can't reach, temporarily or permanently.
    func hasUnreachableKeys(_ part: Int) -> Bool {
        faults.openSlots.contains { slot in
            let isTargetUp: Bool = processes[slot.target].state == .running && nodes[slot.target].stateIsOk
            return slot.part == part && (slot.replaced != nil || !isTargetUp)
        }
    }

    /// A master ignores new claims on a slot that it is importing (clusterUpdateSlotsConfigWith). After a failover of
    /// the source, the slot has no working owner in its view, and its cluster_state is fail. In some versions that ends
    /// when the old source announces that it is a replica.
    func isStuckImporting(_ p: Int) -> Bool {
        faults.openSlots.contains { slot in
            guard slot.target == p, slot.isImporting, nodes[p].conf.requireFullCoverage else { return false }
            let source: PeerIndex = nodes[p].table.index(of: processes[slot.source].nodeID)
            guard nodes[p].owners[slot.part] != source else { return false }
            return
                !(nodes[p].rules.demotionMovesSlots && source != noPeer && nodes[p].table.peers[Int(source)].isReplica)
        }
    }

    private func breakage(of slot: OpenSlot) -> BrokenSlot? {
        guard let replaced = slot.replaced else { return nil }
        let source: Int? = newestOwner(of: slot.part)
        let target: Int? = slot.partOfTarget.flatMap(newestOwner)
        let wasSource: Bool = replaced == slot.source
        let isMarked: Bool = wasSource ? target == slot.target && slot.isImporting : source == slot.source
        return BrokenSlot(
            replaced: replaced, wasSource: wasSource, source: source, target: target,
            witness: isMarked ? (wasSource ? target : source) : nil)
    }

    private func isReplaced(_ master: Int, asOwnerOf part: Int?) -> Bool {
        if hasLostMigrationState(master) { return true }
        guard let owner = part.flatMap(newestOwner) else { return false }
        // Another resharding may have given the part to another shard.
        return owner != master && areInOneShard(owner, master)
    }

    /// nodes.conf keeps the state through a restart.
    private func hasLostMigrationState(_ p: Int) -> Bool {
        processes[p].state == .running && (nodes[p].isReplica || processes[p].isRenamed)
    }

    /// The running master that claims the part with the highest epoch.
    private func newestOwner(of part: Int) -> Int? {
        let claimants: [Int] = (0..<count).filter {
            ownsSlotsNow($0) && !processes[$0].isRenamed && nodes[$0].owners[part] == ClusterNode.myself
        }
        return claimants.max { ownEntry(of: $0).configEpoch < ownEntry(of: $1).configEpoch }
    }
}
