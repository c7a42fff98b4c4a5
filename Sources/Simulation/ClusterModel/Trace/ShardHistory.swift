import RedisCluster

/// The number of shards out of service from `time` on, ns after the fault. A shard is the slots that one master has, or
/// had last.
package struct ShardCount: Sendable, Equatable, BitwiseCopyable {
    package let time: Int64
    /// Shards with slots that refuse writes. `anySlotUnserved` grows while there are any.
    package let unwritable: Int32
    /// The unwritable shards whose master is gone or in a minority partition, and has not been replaced. The other
    /// shards' masters refuse writes, as when cluster_state is fail, or wait for storage.
    package let masterless: Int32

    package init(time: Int64, unwritable: Int, masterless: Int) {
        self.time = time
        self.unwritable = Int32(clamping: unwritable)
        self.masterless = Int32(clamping: masterless)
    }
}

/// The number of shards out of service over time, from the fault on.
struct ShardHistory {
    private(set) var changes: [ShardCount] = []
    /// -1 before the fault.
    private var faultTime: Int64 = -1
    /// By part of the slots: the last master that it is known to have had, -1 if it had none.
    private(set) var masters: [Int] = []
    /// By process: the last counting pass that saw it as a master.
    private var lastPassOfMaster: [UInt32] = []
    private var currentPass: UInt32 = 0

    var hasBegun: Bool { faultTime >= 0 }

    mutating func reset(parts count: Int) {
        changes.removeAll(keepingCapacity: true)
        faultTime = -1
        masters.removeAll(keepingCapacity: true)
        for _ in 0..<count { masters.append(-1) }
    }

    mutating func begin(at time: Int64) { faultTime = time }

    mutating func setMaster(ofPart part: Int, to p: Int) { masters[part] = p }

    /// Adds a part split off another.
    mutating func cut(_ part: Int) { masters.append(masters[part]) }

    /// Starts a counting pass. A master may have several slot ranges (parts), but counts once in each pass.
    mutating func beginCount() { currentPass &+= 1 }

    /// False if this pass has already seen another part of the same master.
    mutating func isNewShard(_ part: Int) -> Bool {
        let master = masters[part]
        guard master >= 0 else { return true }
        while lastPassOfMaster.count <= master { lastPassOfMaster.append(0) }
        defer { lastPassOfMaster[master] = currentPass }
        return lastPassOfMaster[master] != currentPass
    }

    mutating func note(unwritable: Int, masterless: Int, at time: Int64) {
        let sinceFault = max(0, time - faultTime)
        // A server that writes its files runs ahead of the others by that time, so their changes may have earlier
        // times.
        while let last = changes.last, last.time >= sinceFault { changes.removeLast() }
        if let last = changes.last, last.unwritable == unwritable, last.masterless == masterless { return }
        changes.append(ShardCount(time: sinceFault, unwritable: unwritable, masterless: masterless))
    }
}

extension ClusterSimulation {
    /// How many shards were out of service since the fault, in order of time.
    package var shardCounts: [ShardCount] { availability.shardHistory.changes }

    /// Counts the shards that are out of service now.
    func countShards(at time: Int64) {
        guard availability.shardHistory.hasBegun else { return }
        var unwritable = 0
        var masterless = 0
        availability.shardHistory.beginCount()
        for part in availability.parts.indices
        where availability.parts[part].isDown && availability.shardHistory.isNewShard(part) {
            unwritable += 1
            if !hasMaster(part, at: time) { masterless += 1 }
        }
        availability.shardHistory.note(unwritable: unwritable, masterless: masterless, at: time)
    }

    private func hasMaster(_ part: Int, at time: Int64) -> Bool {
        let p = availability.shardHistory.masters[part]
        return p >= 0 && processes[p].state == .running && nodes[p].isMaster
            && nodes[p].owners[part] == ClusterNode.myself && isWithMajority(p, at: time)
    }

    /// A replica has become the master of its shard, whether or not it accepts writes yet.
    func noteMaster(_ p: Int) {
        for part in availability.parts.indices where nodes[p].owners[part] == ClusterNode.myself {
            availability.shardHistory.setMaster(ofPart: part, to: p)
        }
    }
}
