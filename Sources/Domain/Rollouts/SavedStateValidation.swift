import RedisCluster

// Plans and their progress are saved as JSON, which people can edit. `apply` checks both when it reads them, so that
// the controller can index and calculate with their values.

extension RolloutPlan {
    /// The first reason why this plan can't be carried out on any cluster; nil if it is well formed.
    package var defect: String? {
        let steps = steps
        guard steps.last == .verify || steps.last == .verifyWritable else {
            return "its last step does not verify the result"
        }
        let clientNameCharacters = (cost?.clients ?? []).flatMap(\.client)
        guard clientNameCharacters.allSatisfy({ $0.isLetter || $0.isNumber || $0 == "-" }) else {
            return "the name of a client library is wrong"
        }
        guard hasValidQuantities else { return "a duration or a size is out of range" }
        let names = servers.map(\.name)
        if let unknown = steps.flatMap(\.servers).first(where: { !names.contains($0) }) {
            return "a step names \(unknown), which is not among its servers"
        }
        return steps.compactMap(\.defect).first
    }

    /// Durations in ns and sizes in bytes must fit into 64-bit integers.
    private var hasValidQuantities: Bool {
        var seconds: [Double?] = [
            nodeTimeout, nameCacheSeconds, cost?.seconds, cost?.downtime, cost?.singleCopySeconds,
        ]
        for wait in cost?.clients ?? [] { seconds.append(wait.seconds) }
        // The limits for `used_memory` after an undo and after the plan.
        let bytes = [oldRoom, newRoom]
        let validSeconds: Range<Double> = 0..<1e9
        let validBytes: Range<Double> = 0..<1e18
        return seconds.allSatisfy { validSeconds.contains($0 ?? 0) }
            && bytes.allSatisfy { validBytes.contains($0 ?? 0) }
    }
}

extension RolloutStep {
    fileprivate var defect: String? {
        let shardCounts = 1...SlotLayout.slotCount
        switch self {
        case .addShard(let servers, _) where servers.isEmpty:
            return "an addShard step has no servers"
        case .addShard(_, let total) where !shardCounts.contains(total):
            return "an addShard step leads to \(total) shards, but a cluster has 1 to \(shardCounts.upperBound)"
        case .drainShards(let count, _) where !shardCounts.contains(count):
            return "a drainShards step keeps \(count) shards, but a cluster has 1 to \(shardCounts.upperBound)"
        case .scale(_, let replicas), .shrink(_, let replicas), .createCluster(let replicas):
            return replicas < 0 ? "a step asks for \(replicas) replicas" : nil
        default:
            return nil
        }
    }
}

extension RolloutProgress {
    /// Several counts in this range can be added without overflow.
    private static let validCounts: Range<Int64> = 0..<1_000_000_000_000_000_000

    /// The first reason why this can't be the progress of the plan; nil if it is well formed.
    package func defect(for plan: RolloutPlan) -> String? {
        // A finished rollout is one past its last step.
        let stepCount = RolloutController(plan, progress: self).steps.count
        guard (0...stepCount).contains(step) else { return "its step is \(step), but must be 0 to \(stepCount)" }
        if let fewest = original.replicas.values.min(), fewest < 0 {
            return "it says that a workload had \(fewest) replicas"
        }
        if let audit, !audit.allCounts.allSatisfy({ Self.validCounts.contains($0) }) {
            return "a count in its audit is out of range"
        }
        if let move, !move.allCounts.allSatisfy({ Self.validCounts.contains($0) }) {
            return "a count in its slot move is out of range"
        }
        return nil
    }
}

extension SlotMove {
    fileprivate var allCounts: [Int64] {
        var counts = [Int64(count)]
        for side in [source, target] { counts += [Int64(side.slots), side.keys, side.expiredKeys, side.evictedKeys] }
        return counts
    }
}
