import Wording

/// Detects data loss during a rollout, by counting keys, evictions and unplanned failovers.
///
/// The controller passes each observation to `record`, and `losses` lists the findings. The audit is saved with the
/// rollout's progress, so it spans interrupted and resumed runs of `rehearse apply`. A "handover" is a planned failover
/// with CLUSTER FAILOVER.
package struct RolloutAudit: Sendable, Equatable, Codable {
    /// One server's state at the last observation. Its counters restart from 0 when the server restarts.
    private struct Sample: Sendable, Equatable, Codable {
        var runID: String
        var ownsSlots: Bool
        var isReplica: Bool
        var evicted: Int64
        var expired: Int64
        /// The calls of commands that can delete a key.
        var removals: Int64
        /// The calls of CLUSTER FAILOVER before its current role.
        var handovers: Int64
        var keys: Int64?
    }

    /// The masters' total keys at the first observation of a writable cluster; nil until then.
    package private(set) var keysBefore: Int64?
    /// The masters' total keys at the latest observation of a writable cluster.
    package private(set) var keysAfter: Int64?
    package private(set) var evictedKeys: Int64 = 0
    package private(set) var expiredKeys: Int64 = 0
    /// The servers that took over without a handover, and the masters that restarted in place.
    package private(set) var failovers: [String] = []
    package private(set) var restartedMasters: [String] = []
    /// Some master was close to its `maxmemory` at the start, so evictions are a part of its normal work.
    package private(set) var wasFull: Bool = false
    /// The rollout's duration, without the pauses between runs.
    package internal(set) var seconds: Double = 0
    /// Losses that a step has noticed, as clauses.
    var noticedLosses: [String] = []
    /// The rollout has stopped once for `unexpectedEvictions`, and does not stop for them again.
    var hasStoppedForEvictions: Bool = false
    /// The server whose next promotion or restart as a master is planned, and so does not count as a loss.
    var expectedMaster: String?
    /// Whether a slot was migrating when `keysBefore` was taken, so that some keys may have been counted twice.
    private var hadOpenSlot: Bool = false
    private var removals: Int64 = 0
    private var samples: [String: Sample] = [:]

    /// Every count that is saved, so that they can be validated when they are read.
    var allCounts: [Int64] {
        var counts: [Int64?] = [keysBefore, keysAfter, evictedKeys, expiredKeys, removals]
        for sample in samples.values {
            counts += [sample.evicted, sample.expired, sample.removals, sample.handovers, sample.keys]
        }
        return counts.compactMap(\.self)
    }

    /// - Parameter controlsRoles: false if failovers are a part of the plan, as in a rollout that others control.
    mutating func record(_ cluster: ObservedCluster, controlsRoles: Bool) {
        for server in cluster.servers {
            if let status = server.status { record(status, of: server.name, controlsRoles: controlsRoles) }
        }
        guard cluster.isWritable else { return }
        let masters = cluster.servers.compactMap(\.status).filter(\.ownsSlots)
        keysAfter = masters.reduce(0) { $0 + $1.contents.keys }
        guard keysBefore == nil else { return }
        keysBefore = keysAfter
        hadOpenSlot = masters.contains(where: \.isMigrating)
        wasFull = masters.contains { master in
            let ninetyPercent = (master.contents.maxmemory ?? .max) / 10 * 9
            return master.usedMemory >= ninetyPercent
        }
    }

    /// Adds the events on one server since its previous sample.
    private mutating func record(_ status: ServerStatus, of name: String, controlsRoles: Bool) {
        let contents = status.contents
        var current = Sample(
            runID: status.runID, ownsSlots: status.ownsSlots, isReplica: status.master != nil,
            evicted: contents.evictedKeys, expired: contents.expiredKeys, removals: contents.removalCalls,
            handovers: contents.handoverCalls, keys: contents.keys)
        defer { samples[name] = current }
        guard let previous = samples[name] else { return }
        let hasRestarted = previous.runID != current.runID
        func growth(_ counter: (Sample) -> Int64) -> Int64 {
            let wasReset = hasRestarted || counter(current) < counter(previous)
            if wasReset { return counter(current) }
            return counter(current) - counter(previous)
        }
        evictedKeys += growth(\.evicted)
        if previous.ownsSlots || current.ownsSlots {
            expiredKeys += growth(\.expired)
            removals += growth(\.removals)
        }
        // A master came back with less than half of its keys. In the total, new keys on other shards could hide that.
        if hasRestarted, previous.ownsSlots, current.ownsSlots, let keys = previous.keys, 2 * contents.keys < keys {
            noticedLosses.append("the master \(name) restarted with \(contents.keys) of its \(keys) keys")
        }
        // Keep the old count while it stays a replica: CLUSTER FAILOVER may be seen one observation before the
        // promotion.
        if previous.isReplica, current.isReplica, !hasRestarted { current.handovers = previous.handovers }
        let wasPromoted = previous.isReplica && current.ownsSlots
        let hasRestartedAsMaster = hasRestarted && previous.ownsSlots && current.ownsSlots
        guard controlsRoles, wasPromoted || hasRestartedAsMaster else { return }
        if expectedMaster == name {
            expectedMaster = nil
        } else if previous.ownsSlots {
            restartedMasters.append(name)
        } else if growth(\.handovers) == 0 {
            failovers.append(name)
        }
    }

    var unexpectedEvictions: String? {
        guard evictedKeys > 0, !wasFull else { return nil }
        return "the servers have evicted \(Phrase.count(Int(evictedKeys), "key")), although none was full at the start"
    }

    /// Describes a drop in the key count that expiry, eviction and clients' deletions don't explain; nil if there is
    /// none.
    private var missingKeys: String? {
        guard let keysBefore, let keysAfter else { return nil }
        let missing = keysBefore - keysAfter - expiredKeys - evictedKeys
        // One command may delete several keys, and the servers are not read at the same instant.
        let isCountInexact = hadOpenSlot || removals + expiredKeys + evictedKeys > 0
        let margin = isCountInexact ? max(100, keysBefore / 100) : 0
        guard missing > removals + margin else { return nil }
        return "the cluster has \(Phrase.count(Int(missing), "key")) fewer than expiry and eviction explain, and "
            + "clients ran \(Phrase.count(Int(removals), "command")) that can delete one"
    }

    /// Everything that was lost or may have been, as clauses.
    package var losses: [String] {
        var clauses = noticedLosses + [unexpectedEvictions, missingKeys].compactMap(\.self)
        clauses += failovers.map { "\($0) took over without a handover, so its shard may lack the last writes" }
        return clauses + restartedMasters.map { "\($0) restarted as a master, so it may lack the last writes" }
    }
}
