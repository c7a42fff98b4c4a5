import Wording

/// The count of keys, evictions and failovers over all runs of a rollout. It decides whether the result is verified.
package struct RolloutAudit: Sendable, Equatable, Codable {
    /// One server at the last observation. The numbers count from its start.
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

    /// Nil until all masters have answered at once.
    package private(set) var keysBefore: Int64?
    package private(set) var keysAfter: Int64?
    package private(set) var evictedKeys: Int64 = 0
    package private(set) var expiredKeys: Int64 = 0
    /// The servers that took over without a handover, and the masters that restarted in place.
    package private(set) var failovers: [String] = []
    package private(set) var restartedMasters: [String] = []
    /// Some master was close to its `maxmemory` at the start, so evictions are a part of its normal work.
    package private(set) var wasFull: Bool = false
    /// The time in which a run was active.
    package internal(set) var seconds: Double = 0
    /// Losses that a step has noticed, as clauses.
    var noticedLosses: [String] = []
    var hasStoppedForEvictions: Bool = false
    /// The server that the rollout has told to take over, or has restarted as a master.
    var expectedMaster: String?
    /// A key of an open slot may have been counted on both masters.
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

    /// Adds what has happened on one server since its previous sample. A handover is a failover that was requested with
    /// CLUSTER FAILOVER, so it does not count as unplanned.
    private mutating func record(_ status: ServerStatus, of name: String, controlsRoles: Bool) {
        let contents = status.contents
        var new = Sample(
            runID: status.runID, ownsSlots: status.ownsSlots, isReplica: status.master != nil,
            evicted: contents.evictedKeys, expired: contents.expiredKeys, removals: contents.removalCalls,
            handovers: contents.handoverCalls, keys: contents.keys)
        defer { samples[name] = new }
        guard let old = samples[name] else { return }
        let hasRestarted = old.runID != new.runID
        func growth(_ counter: (Sample) -> Int64) -> Int64 {
            let wasReset = hasRestarted || counter(new) < counter(old)
            if wasReset { return counter(new) }
            return counter(new) - counter(old)
        }
        evictedKeys += growth(\.evicted)
        if old.ownsSlots || new.ownsSlots {
            expiredKeys += growth(\.expired)
            removals += growth(\.removals)
        }
        // A master came back with less than half of its keys. In the total, new keys on other shards could hide that.
        if hasRestarted, old.ownsSlots, new.ownsSlots, let keys = old.keys, 2 * contents.keys < keys {
            noticedLosses.append("the master \(name) restarted with \(contents.keys) of its \(keys) keys")
        }
        // Keep the old count while it stays a replica: CLUSTER FAILOVER may be seen one observation before the
        // promotion.
        if old.isReplica, new.isReplica, !hasRestarted { new.handovers = old.handovers }
        let wasPromoted = old.isReplica && new.ownsSlots
        let hasRestartedAsMaster = hasRestarted && old.ownsSlots && new.ownsSlots
        guard controlsRoles, wasPromoted || hasRestartedAsMaster else { return }
        if expectedMaster == name {
            expectedMaster = nil
        } else if old.ownsSlots {
            restartedMasters.append(name)
        } else if growth(\.handovers) == 0 {
            failovers.append(name)
        }
    }

    var unexpectedEvictions: String? {
        guard evictedKeys > 0, !wasFull else { return nil }
        return "the servers have evicted \(Phrase.count(Int(evictedKeys), "key")), although none was full at the start"
    }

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
