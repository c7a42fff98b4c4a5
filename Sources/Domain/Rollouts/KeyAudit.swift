import Wording

/// Compares each shard's keys before and after a rollout, by evidence that expiring keys can't hide: the number of keys
/// without a TTL, and a sample of long-lived keys that is looked up again.
///
/// Any missing key keeps the result from being verified. The clients' activity only decides whether missing keys are
/// reported as lost, or as not checked.
package struct KeyAudit: Sendable, Equatable, Codable {
    /// The events on a master that can take keys away without any fault.
    struct Activity: Sendable, Equatable, Codable {
        /// The calls of commands that can delete a key.
        var deletions: Int64 = 0
        /// The calls that can delete many keys at once, such as DEL. They are also counted in `deletions`.
        var batchDeletions: Int64 = 0
        /// The calls of commands that can overwrite a key with one that has a TTL.
        var overwrites: Int64 = 0
        var expiredKeys: Int64 = 0
        /// A hash disappears with its last field.
        var expiredFields: Int64 = 0
        var evictedKeys: Int64 = 0

        mutating func add(_ other: Activity) {
            deletions += other.deletions
            batchDeletions += other.batchDeletions
            overwrites += other.overwrites
            expiredKeys += other.expiredKeys
            expiredFields += other.expiredFields
            evictedKeys += other.evictedKeys
        }
    }

    /// The evidence about one shard, or about the whole cluster.
    private struct Tally: Sendable, Equatable, Codable {
        /// Such as "the shard of cache-0".
        var subject: String
        var withoutTTLBefore: Int64
        var withTTLBefore: Int64
        var withoutTTLAfter: Int64 = 0
        var withTTLAfter: Int64 = 0
        var activity = Activity()
        var sample = KeySampleResult.Shard()

        init(_ subject: String, _ masters: [ShardContents]) {
            self.subject = subject
            withTTLBefore = masters.reduce(0) { $0 + $1.keysWithTTL }
            withoutTTLBefore = masters.reduce(0) { $0 + $1.keysWithoutTTL }
        }

        mutating func update(_ masters: [ShardContents]) {
            withoutTTLAfter = masters.reduce(0) { $0 + $1.keysWithoutTTL }
            withTTLAfter = masters.reduce(0) { $0 + $1.keysWithTTL }
        }
    }

    private enum Finding {
        case kept
        /// With a clause that says what is missing, or why nothing could be compared.
        case lost(String), notChecked(String)
    }

    /// INFO does not show how many keys a DEL has named, so each may explain this many.
    private static let keysPerBatch: Double = 1000

    /// By `ServerStatus.slotSignature`.
    private var shards: [String: Tally] = [:]
    private var total: Tally
    /// Keys have moved between shards, so only the total can be compared.
    private var hasMovedSlots: Bool
    /// A slot was migrating at the start, so some keys may have been counted twice.
    private let hadOpenSlot: Bool
    /// The sample was taken by a run that resumed the rollout.
    private var isSampleLate: Bool = false
    /// See `KeySampleResult.omission`.
    private var sampleOmission: String?

    /// - Parameter cluster: it must be writable, so that each slot has exactly one master.
    init(_ cluster: ObservedCluster) {
        let masters = cluster.shards
        total = Tally("the cluster", masters.map(\.status.contents))
        hadOpenSlot = masters.contains(where: \.status.isMigrating)
        hasMovedSlots = hadOpenSlot
        for shard in masters {
            shards[shard.status.slotSignature] = Tally("the shard of \(shard.master)", [shard.status.contents])
        }
    }

    /// Every count that is saved, so that they can be validated when they are read.
    var allCounts: [Int64] {
        ([total] + shards.values).flatMap { tally -> [Int64] in
            let activity = tally.activity
            return [
                tally.withoutTTLBefore, tally.withoutTTLAfter, tally.withTTLAfter, tally.sample.lookedUp,
                tally.sample.missing, activity.deletions, activity.overwrites, activity.expiredKeys,
                activity.expiredFields, activity.evictedKeys, activity.batchDeletions, tally.withTTLBefore,
                tally.sample.missingInShard,
            ]
        }
    }

    // MARK: Recording

    /// - Parameter cluster: it must be writable.
    mutating func recordCounts(_ cluster: ObservedCluster) {
        let masters = cluster.shards
        total.update(masters.map(\.status.contents))
        for shard in masters {
            let signature = shard.status.slotSignature
            if shards[signature] == nil { hasMovedSlots = true }
            shards[signature]?.update([shard.status.contents])
            shards[signature]?.subject = "the shard of \(shard.master)"
        }
    }

    mutating func record(_ activity: Activity, inShard signature: String?) {
        total.activity.add(activity)
        if let signature { shards[signature]?.activity.add(activity) }
    }

    mutating func record(_ sample: KeySampleResult, in cluster: ObservedCluster) {
        isSampleLate = sample.isLate
        sampleOmission = sample.omission
        total.sample = KeySampleResult.Shard()
        for shard in cluster.shards {
            let part = sample.byMaster[shard.master] ?? KeySampleResult.Shard()
            shards[shard.status.slotSignature]?.sample = part
            total.sample.lookedUp += part.lookedUp
            total.sample.missing += part.missing
            total.sample.missingInShard += part.missingInShard
        }
    }

    // MARK: The result

    /// The keys that are gone although the clients' activity does not explain it, as clauses.
    var losses: [String] { findings.compactMap { if case .lost(let clause) = $0 { clause } else { nil } } }

    /// The reasons why some keys can be neither confirmed nor called lost, as clauses.
    var gaps: [String] {
        findings.reduce(into: []) { clauses, finding in
            if case .notChecked(let clause) = finding, !clauses.contains(clause) { clauses.append(clause) }
        }
    }

    /// The comparisons that were made, as noun phrases with their figures.
    var comparisons: [String] {
        var phrases: [String] = []
        if !hadOpenSlot, total.withoutTTLBefore > 0 {
            let scope = hasMovedSlots ? "the cluster" : "each shard"
            phrases.append(
                "the keys without a TTL in \(scope): \(total.withoutTTLBefore) before, \(total.withoutTTLAfter) after")
        }
        let sample = total.sample
        if sample.lookedUp > 0 {
            let moment = isSampleLate ? ", taken when this run began" : ""
            phrases.append(
                "a sample of long-lived keys\(moment): \(sample.lookedUp - sample.missing) of \(sample.lookedUp) found")
        }
        return phrases
    }

    private var findings: [Finding] {
        let tallies = hasMovedSlots ? [total] : shards.values.sorted { $0.subject < $1.subject }
        return tallies.map(finding)
    }

    private func finding(for tally: Tally) -> Finding {
        let drop = hadOpenSlot ? 0 : tally.withoutTTLBefore - tally.withoutTTLAfter
        var gone: [String] = []
        if drop > 0 { gone.append("\(drop) of its \(tally.withoutTTLBefore) keys without a TTL") }
        if tally.sample.missing > 0 { gone.append("\(tally.sample.missing) of \(tally.sample.lookedUp) sampled keys") }
        if !gone.isEmpty {
            let clause = "\(tally.subject) lacks \(Phrase.list(gone))"
            let causes = Self.causes(in: tally.activity)
            if Self.exceedsActivity(drop: drop, in: tally) {
                return .lost(causes.isEmpty ? clause : "\(clause), which is too many for \(causes)")
            }
            return .notChecked("\(clause), which \(causes) may explain")
        }
        // The counts suffice if those of the keys with a TTL add up exactly. Otherwise new ones may hide a loss.
        let addsUp = tally.withTTLBefore == 0 || tally.withTTLAfter + tally.activity.expiredKeys == tally.withTTLBefore
        if addsUp, !hadOpenSlot { return .kept }
        if isSampleLate { return .notChecked("\(tally.subject) was sampled only after the rollout was interrupted") }
        if let sampleOmission { return .notChecked("the sample of keys is incomplete, because \(sampleOmission)") }
        let hasCount = !hadOpenSlot && tally.withoutTTLBefore > 0
        if hasCount || tally.sample.lookedUp > 0 || tally.withoutTTLBefore + tally.withTTLBefore == 0 { return .kept }
        return .notChecked("no key of \(tally.subject) could be followed from the start to the end")
    }

    /// Whether more keys are gone than the activity explains.
    private static func exceedsActivity(drop: Int64, in tally: Tally) -> Bool {
        let activity = tally.activity
        let sample = tally.sample
        let removed =
            Double(activity.deletions + activity.expiredFields + activity.evictedKeys)
            + Double(activity.batchDeletions) * (keysPerBatch - 1)
        let givenTTL = Double(min(activity.overwrites, tally.withTTLAfter + activity.expiredKeys))
        if Double(max(drop, sample.missing)) > removed + givenTTL { return true }
        // An overwritten key is still found until it expires. That may happen to a few, but not to a large part. The
        // estimate for the shard is halved, to allow for the error of sampling.
        let isLargePart = sample.missing >= 50 && sample.missing >= sample.lookedUp / 10
        return isLargePart && Double(max(sample.missing, sample.missingInShard / 2)) > removed
    }

    /// The events that can have taken keys away, as one noun phrase; empty if there were none.
    private static func causes(in activity: Activity) -> String {
        let counts = [
            (activity.deletions, "deleting command"), (activity.evictedKeys, "eviction"),
            (activity.expiredFields, "expired hash field"), (activity.overwrites, "overwriting command"),
        ]
        return Phrase.list(counts.filter { $0.0 > 0 }.map { count, noun in Phrase.count(Int(count), noun) })
    }
}

/// The outcome of looking up the keys that a driver sampled when its run began. It has no key names.
package struct KeySampleResult: Sendable {
    package struct Shard: Sendable, Equatable, Codable {
        /// Without the keys whose TTL has run out since.
        package var lookedUp: Int64 = 0
        package var missing: Int64 = 0
        /// The estimated number of missing keys in the whole shard, extrapolated from the sample.
        package var missingInShard: Int64 = 0

        package init() {}
    }

    /// By the name of the master that owns the keys now.
    package var byMaster: [String: Shard] = [:]
    /// An earlier run had begun the rollout, so the sample does not cover all of it.
    package var isLate: Bool = false
    /// Why the sample leaves out some master's keys with a long TTL, as a clause; nil if it does not.
    package var omission: String?

    package init() {}
}

extension ServerStatus {
    /// Identifies a master's slots: it stays the same through a failover, and changes when slots move.
    var slotSignature: String {
        let count = slots.reduce(0) { $0 + $1.count }
        let sum = slots.reduce(0) { $0 + ($1.lowerBound + $1.upperBound) * $1.count / 2 }
        return "\(slots.map(\.lowerBound).min() ?? 0)/\(count)/\(sum)"
    }
}
