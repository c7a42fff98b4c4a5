import Capacity
import InputFields
import RedisCluster
import RedisText
import SystemModel

/// The keys, their lifetimes and their values.
extension WorkloadMeasurement {
    var keys: Double { clusterTotal(sizes.map(\.keys)) }
    var isMemoryMeasurable: Bool { sizes.contains { $0.memory >= ShardSize.smallestMeasurable } }
    /// The replies show the memory of the keys, but not their number.
    var hasEstimatedKeys: Bool { !shards.isEmpty && !shards.contains { $0.keyCount > 0 } && keys > 0 }
    var knowsExpiringKeys: Bool { keys == 0 || shards.contains(where: \.countsExpiringKeys) }
    private var hasKeySample: Bool { shards.contains { !$0.keys.isEmpty } }

    func readKeys(_ draft: inout DemandDraft) {
        // Saved replies of servers without keys describe no dataset.
        guard keys > 0 || !isBrief else { return }
        let count = min(1e12, keys.rounded())
        let source: String? = hasEstimatedKeys ? "guess: from the memory in use" : nil
        draft.setMeasured("keys", text: QuantityUnit.plain.text(count), source: source) { $0.keys.value = count }
        guard keys > 0 else { return }
        readExpiringKeys(&draft)
        // The measurement holds for the current keys. If the user describes other keys, the formulas are used.
        guard !draft.isSet("keySize", "values", "expiring") else { return }
        let keys = hasEstimatedKeys ? max(1, draft.demand.keys.value) : keys
        if isMemoryMeasurable, !draft.isSet("server.bundledAllocator") {
            draft.setMeasured("server.bytesPerKey", \.server.bytesPerKey, clusterTotal(sizes.map(\.memory)) / keys)
        }
        guard isMemoryMeasurable || hasKeySample, !draft.isSet("server.compression", "server.snapshotPerKey") else {
            return
        }
        draft.setMeasured("server.snapshotPerKey", \.server.snapshotPerKey, clusterTotal(sizes.map(\.snapshot)) / keys)
        // Without a sample, nothing suggests keys that a sample would miss.
        guard hasKeySample else { return }
        let unexplained = sizes.filter { $0.memory >= ShardSize.smallestMeasurable }.map { $0.unexplained / $0.memory }
        // A sample of a few hundred keys can leave 20 % of the memory unexplained by chance.
        if let worst = unexplained.max(), worst > 0.2 {
            draft.setMeasured("unexplained", \.unexplained, min(1, worst), .share)
        }
    }

    private func readExpiringKeys(_ draft: inout DemandDraft) {
        let counted = shards.filter(\.countsExpiringKeys)
        let countedKeys = counted.reduce(0) { $0 + $1.keyCount }
        if countedKeys > 0 {
            let expiring = counted.reduce(0) { $0 + $1.expiringCount }
            draft.setMeasured("expiring", \.expiring, min(1, expiring / countedKeys), .share)
        } else if directives.maxMemoryPolicy.hasPrefix("volatile") {
            draft.setMeasured("expiring", text: "100%", source: "guess: from maxmemory-policy") { $0.expiring = 1 }
        }
    }

    /// A rate of new keys from a few seconds would predict too much growth, so it is kept only for a full cache.
    func readLifetimes(_ draft: inout DemandDraft) {
        let newKeys = clusterTotal(shards.map(\.newKeys))
        let expiring = clusterTotal(shards.map(\.expiringCount))
        let isEvicting = newKeys > 0 && shards.contains { ($0.rate("evicted_keys") ?? 0) > 0 }
        if isEvicting { draft.setMeasured("newKeys", \.newKeys.value, newKeys) }
        let databasesWithTTL = shards.flatMap(\.databases).filter { $0.expires > 0 && $0.secondsLeft > 0 }
        guard !databasesWithTTL.isEmpty else { return }
        let meanSecondsLeft =
            databasesWithTTL.reduce(0) { $0 + $1.secondsLeft * $1.expires }
            / databasesWithTTL.reduce(0) { $0 + $1.expires }
        // The average key is halfway through its life, which eviction may cut short.
        let age = isEvicting ? min(meanSecondsLeft, expiring / newKeys / 2) : meanSecondsLeft
        let lifetime = min(max(1, (meanSecondsLeft + age).rounded()), 365 * 86_400)
        draft.setMeasured("lifetime", text: "\(Int(lifetime))s", source: Self.lifetimeSource) { $0.lifetime = lifetime }
    }

    /// Keys without a TTL stay until somebody deletes them, so their number is likely to keep rising.
    func readAccumulation(_ draft: inout DemandDraft) {
        let added: [Double] = shards.map { $0.addedLastingKeys ?? 0 }
        let writes: Double = shards.reduce(0) { $0 + ShardTraffic($1).writes * $1.seconds }
        // If writes create and delete keys at random, as locks do, the count wanders by the root of their number.
        guard added.reduce(0, +) >= max(Self.fewestAddedKeys, 3 * writes.squareRoot()) else { return }
        let policy: String = directives.maxMemory > 0 ? directives.maxMemoryPolicy : ""
        if policy.hasPrefix("allkeys"), shards.contains(where: { ($0.rate("evicted_keys") ?? 0) > 0 }) { return }
        let rate: Double = clusterTotal(zip(added, shards).map { $0 / max(0.5, $1.seconds) })
        guard rate > 0 else { return }
        draft.setMeasured("accumulatingKeys", text: QuantityUnit.plain.text(rate)) { $0.accumulateKeys(at: rate) }
    }

    private static let fewestAddedKeys: Double = 20

    func readValues(_ draft: inout DemandDraft) {
        let sample = shards.flatMap(\.keys)
        guard let nameSizes = values.sizes(sample.map(\.nameLength)) else { return estimateValues(&draft) }
        let sampleSource = "live: \(sample.count) random keys"
        draft.setMeasured("keySize", text: nameSizes.text, source: sampleSource) { $0.keySize = nameSizes }
        set(values.classes(of: sample), in: &draft, source: sampleSource)
    }

    private func set(_ classes: [Demand.ValueClass], in draft: inout DemandDraft, source: String) {
        let descriptions = classes.map { "\($0.kind.rawValue) \(Int(($0.share * 100).rounded())) %: \($0.size.text)" }
        draft.setMeasured("values", text: descriptions.joined(separator: ", "), source: source) { $0.values = classes }
    }

    /// Without sampled keys or a description of the values, assumes strings that explain the memory per key.
    private func estimateValues(_ draft: inout DemandDraft) {
        let areDescribed = draft.demand.provenance.contains { $0.path.hasPrefix("values[") }
        guard keys > 0, !areDescribed, isMemoryMeasurable || !readScannedValues(&draft) else { return }
        // A key with a name of 24 bytes needs about 80 bytes besides its value.
        var valueBytes = (draft.demand.server.bytesPerKey ?? clusterTotal(sizes.map(\.memory)) / keys) - 80
        var source = "guess: from the memory per key"
        if !isMemoryMeasurable {
            // The servers hold these keys, so values of an assumed size must not be the reason why they don't fit.
            valueBytes = directives.maxMemory / 1.5 / (sizes.map(\.keys).max() ?? 1) - 80
            source = "guess: from maxmemory"
            let isUnmeasured = shards.allSatisfy { $0.after["used_memory"] == nil }
            guard isUnmeasured, directives.maxMemory > 0, valueBytes < Demand.ValueClass().size.mean else { return }
        }
        let size = ByteSizes(constant: min(max(8, valueBytes), Self.longestString).rounded())
        draft.setMeasured("values", text: "strings of \(size.text)", source: source) { $0.values[0].size = size }
    }

    private static let longestString: Double = 0x1p29

    /// The mean sizes that `--bigkeys` or `--memkeys` has found on the fullest of the scanned servers, by type.
    private var scannedTypes: [(kind: Demand.ValueClass.Kind, keys: Double, bytes: Double?, elements: Double?)] {
        let scanned = servers.filter { $0.after[ServerReport.ToolField.nameLength] != nil }
        guard let info = scanned.max(by: { $0.keyCount < $1.keyCount })?.after else { return [] }
        return Demand.ValueClass.Kind.allCases.compactMap { kind in
            let name = ServerReport.ToolField.typePrefix + kind.rawValue
            guard let keys = info.amount("keys", of: name), keys > 0 else { return nil }
            return (kind, keys, info.amount("bytes", of: name), info.amount("elements", of: name))
        }
    }

    /// `--bigkeys` counts the elements of a collection, but not their bytes.
    var knowsValueSizes: Bool { !scannedTypes.isEmpty && scannedTypes.allSatisfy { $0.bytes != nil } }

    /// Returns false if no server was scanned.
    private func readScannedValues(_ draft: inout DemandDraft) -> Bool {
        let types = scannedTypes
        let total = types.reduce(0) { $0 + $1.keys }
        guard total > 0 else { return false }
        let classes = types.map { type in
            var value = Demand.ValueClass()
            value.share = type.keys / total
            if let elements = type.elements {
                value.kind = type.kind
                value.elements = min(max(1, elements), 1e12)
                // The smallest plausible elements give a lower bound.
                value.fieldSize = ByteSizes(constant: 8)
            }
            value.size = ByteSizes(constant: min(max(1, type.bytes ?? 8), Self.longestString).rounded())
            return value
        }
        let source = "redis-cli's scan of the keys"
        if let length = servers.compactMap({ $0.after.amount(ServerReport.ToolField.nameLength) }).max() {
            let size = ByteSizes(constant: min(max(1, length), Self.longestString).rounded())
            draft.setMeasured("keySize", text: size.text, source: source) { $0.keySize = size }
        }
        set(classes, in: &draft, source: source)
        return true
    }

    func readSpeeds(_ draft: inout DemandDraft) {
        let perKey = SnapshotBytes.perKey(draft.demand)
        let snapshotPerMemoryByte = clusterTotal(sizes.map(\.snapshot)) / clusterTotal(sizes.map(\.memory))
        let snapshots = servers.map { server in
            let size = ShardSize(server, among: shardCount, values: values)
            let estimate = isMemoryMeasurable ? size.memory * snapshotPerMemoryByte : size.keys * perKey
            return (server.after, server.keys.isEmpty ? estimate : size.snapshot)
        }
        SnapshotSpeed(servers: snapshots, version: version).add(to: &draft)
    }
}
