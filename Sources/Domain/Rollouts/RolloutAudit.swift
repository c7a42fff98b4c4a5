import Wording

/// Detects data loss during a rollout: flushes, evictions, unplanned failovers and restarts, unequal offsets at a
/// handover (`HandoverAudit`), and missing keys (`KeyAudit`).
///
/// The controller passes each observation to `record`, and `losses` lists the findings. The audit is saved with the
/// rollout's progress, so it spans interrupted and resumed runs of `rehearse apply`. A "handover" is a planned failover
/// with CLUSTER FAILOVER.
package struct RolloutAudit: Sendable, Equatable, Codable {
    /// One server's state at the last observation. Its counters restart from 0 when the server restarts. Older progress
    /// lacks the optional ones.
    private struct Reading: Sendable, Equatable, Codable {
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
        var batchRemovals: Int64?
        var overwrites: Int64?
        var expiredFields: Int64?
        var flushes: Int64?
        /// `ServerStatus.slotSignature`, if it owns slots.
        var shard: String?

        init(_ status: ServerStatus) {
            let contents = status.contents
            runID = status.runID
            ownsSlots = status.ownsSlots
            isReplica = status.master != nil
            evicted = contents.evictedKeys
            expired = contents.expiredKeys
            removals = contents.removalCalls
            handovers = contents.handoverCalls
            keys = contents.keys
            batchRemovals = contents.batchRemovalCalls
            overwrites = contents.overwriteCalls
            expiredFields = contents.expiredFields
            flushes = contents.flushCalls
            shard = status.ownsSlots ? status.slotSignature : nil
        }

        func growth(of counter: (Reading) -> Int64?, since previous: Reading) -> Int64 {
            guard let now = counter(self), let before = counter(previous) else { return 0 }
            let wasReset = runID != previous.runID || now < before
            return wasReset ? now : now - before
        }
    }

    /// Why nothing shows which keys the cluster had before the rollout.
    enum LateStart: String, Sendable, Codable {
        case clusterWasDown, begunByOlderVersion
    }

    /// The masters' total keys at the first observation of a writable cluster; nil until then.
    package private(set) var keysBefore: Int64?
    /// The masters' total keys at the latest observation of a writable cluster.
    package private(set) var keysAfter: Int64?
    package private(set) var evictedKeys: Int64 = 0
    package private(set) var expiredKeys: Int64 = 0
    /// The servers that took over without a handover, and the masters that restarted in place with their keys.
    package private(set) var failovers: [String] = []
    package private(set) var restartedMasters: [String] = []
    /// Some master was close to its `maxmemory` at the start, so evictions are a part of its normal work.
    package private(set) var wasFull: Bool = false
    /// The rollout's duration, without the pauses between runs.
    package internal(set) var seconds: Double = 0
    /// The losses that were noticed when they happened, as clauses.
    package private(set) var noticedLosses: [String] = []
    /// The rollout has stopped once for `unexpectedEvictions`, and does not stop for them again.
    var hasStoppedForEvictions: Bool = false
    /// The server whose next promotion or restart as a master is planned, and so does not count as a loss.
    var expectedMaster: String?
    /// Nil before the first observation of a writable cluster, and if an older Rehearse has made that observation.
    var keyAudit: KeyAudit?
    private var handoverAudit: HandoverAudit?
    /// In a plan that expects failovers: the servers that took over without the proof that they had all writes.
    private var unprovenSuccessors: [String]?
    /// Nil if the keys were counted before the rollout's first action.
    var lateStart: LateStart?
    /// By server.
    private var samples: [String: Reading] = [:]

    /// Every count that is saved, so that they can be validated when they are read.
    var allCounts: [Int64] {
        var counts: [Int64?] = [keysBefore, keysAfter, evictedKeys, expiredKeys]
        counts += [handoverAudit?.count, handoverAudit?.equalCount]
        for reading in samples.values {
            counts += [reading.evicted, reading.expired, reading.removals, reading.handovers, reading.keys]
            counts += [reading.batchRemovals, reading.overwrites, reading.expiredFields, reading.flushes]
        }
        return counts.compactMap(\.self) + (keyAudit?.allCounts ?? [])
    }

    // MARK: Recording

    mutating func noteLoss(_ clause: String) {
        if !noticedLosses.contains(clause) { noticedLosses.append(clause) }
    }

    /// - Parameter controlsRoles: false if failovers are a part of the plan, as in a rollout that others control.
    mutating func record(_ cluster: ObservedCluster, controlsRoles: Bool) {
        for server in cluster.servers {
            if let status = server.status { record(status, of: server.name, controlsRoles: controlsRoles) }
        }
        var handovers = handoverAudit ?? HandoverAudit()
        for successor in handovers.record(cluster) { noteUnprovenHandover(to: successor, controlsRoles) }
        handoverAudit = handovers
        guard cluster.isWritable else { return }
        let masters = cluster.servers.compactMap(\.status).filter(\.ownsSlots)
        keysAfter = masters.reduce(0) { $0 + $1.contents.keys }
        if keysBefore == nil {
            keysBefore = keysAfter
            keyAudit = KeyAudit(cluster)
            wasFull = masters.contains { master in
                let ninetyPercent = (master.contents.maxmemory ?? .max) / 10 * 9
                return master.usedMemory >= ninetyPercent
            }
        }
        keyAudit?.recordCounts(cluster)
    }

    /// Adds the events on one server since its previous reading.
    private mutating func record(_ status: ServerStatus, of name: String, controlsRoles: Bool) {
        var current = Reading(status)
        defer { samples[name] = current }
        guard let previous = samples[name] else { return }
        evictedKeys += current.growth(of: \.evicted, since: previous)
        if previous.ownsSlots || current.ownsSlots { recordActivity(of: name, from: previous, to: current) }
        let hasRestarted = previous.runID != current.runID
        // Keep the old count while it stays a replica: CLUSTER FAILOVER may be seen one observation before the
        // promotion.
        if previous.isReplica, current.isReplica, !hasRestarted { current.handovers = previous.handovers }
        let wasPromoted = previous.isReplica && current.ownsSlots
        let hasRestartedAsMaster = hasRestarted && previous.ownsSlots && current.ownsSlots
        guard wasPromoted || hasRestartedAsMaster else { return }
        let wasExpected = expectedMaster == name
        if wasExpected { expectedMaster = nil }
        if hasRestartedAsMaster {
            if let loss = Self.loss(inRestartOf: name, status.contents, keysBefore: previous.keys ?? 0) {
                noteLoss(loss)
            } else if controlsRoles, !wasExpected {
                restartedMasters.append(name)
            }
        } else if wasExpected || current.growth(of: \.handovers, since: previous) > 0 {
            if let loss = handoverAudit?.notePromotion(of: name, status, isOwn: wasExpected) { noteLoss(loss) }
        } else if controlsRoles {
            failovers.append(name)
        } else {
            noteUnprovenHandover(to: name, controlsRoles)
        }
    }

    private mutating func noteUnprovenHandover(to successor: String, _ controlsRoles: Bool) {
        if controlsRoles {
            noteLoss("\(successor) took over outside the plan, and may lack the last writes of the old master")
        } else if unprovenSuccessors?.contains(successor) != true {
            unprovenSuccessors = (unprovenSuccessors ?? []) + [successor]
        }
    }

    /// Adds the commands and expiries on a server that is, or has just been, a master.
    private mutating func recordActivity(of name: String, from previous: Reading, to current: Reading) {
        // A replica counts each key that expires on its master as a DEL, so around a handover they are no batches.
        let keptRole = previous.ownsSlots == current.ownsSlots
        let activity = KeyAudit.Activity(
            deletions: current.growth(of: \.removals, since: previous),
            batchDeletions: keptRole ? current.growth(of: \.batchRemovals, since: previous) : 0,
            overwrites: current.growth(of: \.overwrites, since: previous),
            expiredKeys: current.growth(of: \.expired, since: previous),
            expiredFields: current.growth(of: \.expiredFields, since: previous),
            evictedKeys: current.growth(of: \.evicted, since: previous))
        expiredKeys += activity.expiredKeys
        keyAudit?.record(activity, inShard: current.shard ?? previous.shard)
        if current.growth(of: \.flushes, since: previous) > 0 {
            noteLoss("a client ran FLUSHALL or FLUSHDB on \(name)")
        }
    }

    /// Describes a master that came back with less than half of its keys. Clients refill a cache quickly, so the number
    /// of keys that the server has loaded is preferred to the number that it has now.
    private static func loss(inRestartOf name: String, _ contents: ShardContents, keysBefore: Int64) -> String? {
        let kept = contents.loadedKeys ?? contents.keys
        guard 2 * kept < keysBefore else { return nil }
        if kept == 0 { return "the master \(name) restarted empty, and lost its \(keysBefore) keys" }
        return "the master \(name) restarted with \(kept) of its \(keysBefore) keys"
    }

    // MARK: The result

    var unexpectedEvictions: String? {
        guard evictedKeys > 0, !wasFull else { return nil }
        return "the servers have evicted \(Phrase.count(Int(evictedKeys), "key")), although none was full at the start"
    }

    /// Everything that was lost or may have been, as clauses.
    package var losses: [String] {
        var clauses = noticedLosses + [unexpectedEvictions].compactMap(\.self) + (keyAudit?.losses ?? [])
        clauses += failovers.map { "\($0) took over without a handover, so its shard may lack the last writes" }
        return clauses + restartedMasters.map { "\($0) restarted as a master, so it may lack the last writes" }
    }

    /// Why the keys could not be compared, as clauses; empty if they were.
    package var reasonsForUncheckedKeys: [String] {
        if lateStart == .clusterWasDown { return ["the cluster was down when the rollout began"] }
        guard let keyAudit, lateStart == nil else { return ["an older version of Rehearse began this rollout"] }
        guard let names = unprovenSuccessors else { return keyAudit.gaps }
        return keyAudit.gaps + ["\(Phrase.list(names)) took over, and nothing shows that the last writes were kept"]
    }

    /// Whether a finished rollout must be reported again. Older versions did not save whether keys were missing.
    package var isInDoubt: Bool { !losses.isEmpty || (keyAudit == nil && (keysAfter ?? 0) < (keysBefore ?? 0)) }

    /// The comparisons that were made, as noun phrases with their figures.
    package var comparisons: [String] {
        guard let keyAudit else { return [] }
        var phrases = keyAudit.comparisons
        if let handovers = handoverAudit, handovers.count > 0 {
            phrases.append(
                "the replication offsets at each handover: \(handovers.equalCount) of \(handovers.count) seen equal")
        }
        return phrases + ["the masters' restarts, and their calls of FLUSHALL and FLUSHDB"]
    }
}
