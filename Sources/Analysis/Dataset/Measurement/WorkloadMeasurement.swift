import Capacity
import InputFields
package import RedisCluster
package import SystemModel

/// Derives a workload from the servers' replies, whether they come from a live cluster or from saved reports.
/// `replacing(_:)` calls the `read` functions, each of which writes one group of measurements to a `DemandDraft`.
package struct WorkloadMeasurement {
    private let servers: [ServerSample]
    /// The servers that represent the shards: the masters, or all servers if some masters are missing.
    private let shards: [ServerSample]
    private let shardCount: Int
    private let version: ServerVersion
    private let source: String
    private let values: SampledValues
    /// The data size and the traffic of each server in `shards`.
    private let sizes: [ShardSize]
    private let traffic: [ShardTraffic]
    /// The servers were watched only for a moment, which can't show that nothing is ever written.
    var isBrief: Bool = false

    package static let unmeasuredReadsSource: String =
        "guess: not measured, because INFO lacks commandstats or they were reset; save INFO all twice"
    package static let lifetimeSource: String = "guess: from avg_ttl"

    /// - Parameters:
    ///   - shardCount: shards without a server in the sample are taken to be like the average of the others.
    ///   - source: the source to record for each number.
    package init(_ servers: [ServerSample], shardCount: Int? = nil, version: ServerVersion, source: String) {
        let masters = servers.filter(\.isMaster).sorted { ($0.firstSlot ?? 0) < ($1.firstSlot ?? 0) }
        let count = shardCount ?? masters.count
        let values = SampledValues(version)
        shards = masters.count >= count ? masters : servers
        self.servers = servers
        self.shardCount = count
        self.version = version
        self.source = source
        self.values = values
        sizes = shards.map { ShardSize($0, among: count, values: values) }
        traffic = Self.traffic(of: shards, replicas: servers.filter { !$0.isMaster })
    }

    /// The traffic of each shard, from counters if the servers were watched for some time. A single INFO has only
    /// instantaneous rates. Those of replicas are preferred, because they include no reads. They cover less than two
    /// seconds, so every shard gets the highest rates.
    private static func traffic(of shards: [ServerSample], replicas: [ServerSample]) -> [ShardTraffic] {
        if shards.allSatisfy({ $0.seconds > 0 }) { return shards.map(ShardTraffic.init) }
        let synced = replicas.filter { $0.after["master_link_status"] == "up" }
        let sources = synced.count >= shards.count(where: \.isMaster) ? synced : shards + synced
        guard let busiest = sources.map(ShardTraffic.init).max(by: { $0.stream < $1.stream }) else { return [] }
        return shards.map { _ in busiest }
    }

    /// The workload with every value that the servers reported, unless the user has set it. Growth, expectations and
    /// hardware are unchanged.
    package func replacing(_ base: Demand) -> Demand {
        var draft = DemandDraft(base, source: source)
        readKeys(&draft)
        readLifetimes(&draft)
        readTraffic(&draft)
        readShards(&draft)
        HitRateMeasurement(servers, shardCount: shardCount)?.add(to: &draft)
        ThreadMeasurement(masters: servers.filter(\.isMaster)).add(to: &draft)
        readServers(&draft)
        readValues(&draft)
        // The speeds depend on the snapshot size and the values that `readKeys` and `readValues` have put in the draft.
        readSpeeds(&draft)
        return draft.finished
    }

    /// An amount for the whole cluster, from its value at each of `shards`.
    private func clusterTotal(_ amounts: [Double]) -> Double {
        min(1e15, amounts.reduce(0, +) * Double(shardCount) / Double(max(1, amounts.count)))
    }

    // MARK: Data

    private var keys: Double { clusterTotal(sizes.map(\.keys)) }
    private var isMemoryMeasurable: Bool { sizes.contains { $0.memory >= ShardSize.smallestMeasurable } }
    private var hasKeySample: Bool { shards.contains { !$0.keys.isEmpty } }

    private func readKeys(_ draft: inout DemandDraft) {
        draft.setMeasured("keys", \.keys.value, min(1e12, keys.rounded()))
        guard keys > 0 else { return }
        draft.setMeasured("expiring", \.expiring, min(1, clusterTotal(shards.map(\.expiringCount)) / keys), .share)
        // The measurement holds for the current keys. If the user describes other keys, the formulas are used.
        guard !draft.isSet("keySize", "values", "expiring") else { return }
        if isMemoryMeasurable, !draft.isSet("server.bundledAllocator") {
            draft.setMeasured("server.bytesPerKey", \.server.bytesPerKey, clusterTotal(sizes.map(\.memory)) / keys)
        }
        guard isMemoryMeasurable || hasKeySample, !draft.isSet("server.compression", "server.snapshotPerKey") else {
            return
        }
        draft.setMeasured("server.snapshotPerKey", \.server.snapshotPerKey, clusterTotal(sizes.map(\.snapshot)) / keys)
        let unexplained = sizes.filter { $0.memory >= ShardSize.smallestMeasurable }.map { $0.unexplained / $0.memory }
        // A sample of a few hundred keys can leave 20 % of the memory unexplained by chance.
        if let worst = unexplained.max(), worst > 0.2 {
            draft.setMeasured("unexplained", \.unexplained, min(1, worst), .share)
        }
    }

    /// A rate of new keys from a few seconds would predict too much growth, so it is kept only for a full cache.
    private func readLifetimes(_ draft: inout DemandDraft) {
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

    private func readValues(_ draft: inout DemandDraft) {
        let sample = shards.flatMap(\.keys)
        guard let nameSizes = values.sizes(sample.map(\.nameLength)) else { return estimateValues(&draft) }
        let sampleSource = "live: \(sample.count) random keys"
        let classes = values.classes(of: sample)
        draft.setMeasured("keySize", text: nameSizes.text, source: sampleSource) { $0.keySize = nameSizes }
        let descriptions = classes.map { "\($0.kind.rawValue) \(Int(($0.share * 100).rounded())) %: \($0.size.text)" }
        draft.setMeasured("values", text: descriptions.joined(separator: ", "), source: sampleSource) {
            $0.values = classes
        }
    }

    /// Without sampled keys or a description of the values, assumes strings that explain the memory per key.
    private func estimateValues(_ draft: inout DemandDraft) {
        let areDescribed = draft.demand.provenance.contains { $0.path.hasPrefix("values[") }
        guard isMemoryMeasurable, keys > 0, !areDescribed else { return }
        // A key with a name of 24 bytes needs about 80 bytes besides its value.
        let valueBytes = clusterTotal(sizes.map(\.memory)) / keys - 80
        let longestString = 0x1p29
        let size = ByteSizes(constant: min(max(8, valueBytes), longestString).rounded())
        draft.setMeasured("values", text: "strings of \(size.text)", source: "guess: from the memory per key") {
            $0.values[0].size = size
        }
    }

    private func readSpeeds(_ draft: inout DemandDraft) {
        let perKey = SnapshotBytes.perKey(draft.demand)
        let snapshotPerMemoryByte = clusterTotal(sizes.map(\.snapshot)) / clusterTotal(sizes.map(\.memory))
        let snapshots = servers.map { server in
            let size = ShardSize(server, among: shardCount, values: values)
            let estimate = isMemoryMeasurable ? size.memory * snapshotPerMemoryByte : size.keys * perKey
            return (server.after, server.keys.isEmpty ? estimate : size.snapshot)
        }
        SnapshotSpeed(servers: snapshots, version: version).add(to: &draft)
    }

    // MARK: Traffic

    private func readTraffic(_ draft: inout DemandDraft) {
        let writes = clusterTotal(traffic.map(\.writes))
        let stream = clusterTotal(traffic.map(\.stream))
        let countsCommands = servers.filter(\.isMaster).allSatisfy(\.hasCommandRates)
        if writes > 0 || (!isBrief && countsCommands) { draft.setMeasured("writes", \.writes.value, writes) }
        if stream > 0, !draft.isSet("keySize", "values", "expiring") {
            draft.setMeasured("server.bytesPerWrite", \.server.bytesPerWrite, stream / writes)
        }
        // After a failover, any server may have the connections of the busiest master.
        let connections = shards.compactMap { $0.after.amount("connected_clients") }
        // One connection is that of the measurement.
        if let most = connections.max() { draft.setMeasured("connections", \.connections.value, max(0, most - 1)) }
        guard let seconds = servers.map(\.seconds).min(), seconds > 0 else { return }
        guard countsCommands else {
            if draft.demand.source(of: "reads") == nil {
                draft.setMeasured("reads", text: "0", source: Self.unmeasuredReadsSource) { _ in }
            }
            return
        }
        let replicaReads = servers.filter { !$0.isMaster }.reduce(0) { $0 + ShardTraffic($1).reads }
        let reads = clusterTotal(servers.filter(\.isMaster).map { ShardTraffic($0).reads }) + replicaReads
        draft.setMeasured("reads", \.reads.value, reads)
        if replicaReads > 0 { draft.setMeasured("replicaReads", \.replicaReads, replicaReads / reads, .share) }
        // All client traffic that does not belong to writes counts for reads, including that of other commands.
        let bytes = servers.compactMap(\.traffic)
        guard reads * seconds >= 1000, bytes.count == servers.count, !draft.isSet("keySize", "values") else { return }
        let received = bytes.map(\.received).reduce(0, +)
        let sent = bytes.map(\.sent).reduce(0, +)
        draft.setMeasured("server.bytesPerRequest", \.server.bytesPerRequest, max(0, received - stream) / reads)
        draft.setMeasured(
            "server.bytesPerReply", \.server.bytesPerReply, max(0, sent - writes * CommandBytes.writeReply) / reads)
    }

    // MARK: Differences between shards

    private func readShards(_ draft: inout DemandDraft) {
        // Each amount as a multiple of their mean.
        func relativeToMean(_ amounts: [Double]) -> [Double] {
            let sum = amounts.reduce(0, +)
            return sum > 0 ? amounts.map { $0 * Double(amounts.count) / sum } : shards.map { _ in 1 }
        }
        guard keys > 0 else { return }
        let memory = relativeToMean(sizes.map(isMemoryMeasurable ? \.memory : \.keys))
        let snapshot = isMemoryMeasurable ? relativeToMean(sizes.map(\.snapshot)) : memory
        // The offset of a master that never had a replica does not move.
        let hasStreams = traffic.contains { $0.stream > 0 }
        let writes = relativeToMean(traffic.map(hasStreams ? \.stream : \.writes))
        let reads = relativeToMean(traffic.map(\.reads))
        draft.setMeasured("hottestShard", \.hottestShard, memory.reduce(1, max))
        guard !draft.isSet("hottestShard", "hottestLoad") else { return }
        draft.setMeasured("hottestLoad", \.hottestLoad, (writes + reads).reduce(1, max))
        guard shards.count == shardCount, shards.allSatisfy(\.isMaster) else { return }
        draft.setMeasured("shards", text: "\(shardCount), each measured") { demand in
            demand.shards = shards.indices.map {
                .init(memory: memory[$0], snapshot: snapshot[$0], writes: writes[$0], reads: reads[$0])
            }
        }
    }

    // MARK: Servers

    /// Resident bytes of code, stacks and libraries, independent of the keys (7.0.15).
    private static let program = 5.8e6

    private func readServers(_ draft: inout DemandDraft) {
        // In smaller servers, the program itself accounts for most of the memory.
        let largeServerInfos = servers.map(\.after).filter { ($0.amount("used_memory") ?? 0) > 10e6 }
        let used = largeServerInfos.reduce(0) { $0 + ($1.amount("used_memory") ?? 0) }
        let resident = largeServerInfos.reduce(0) { $0 + max(0, ($1.amount("used_memory_rss") ?? 0) - Self.program) }
        if used > 0, resident > 0 {
            draft.setMeasured("server.fragmentation", \.server.fragmentation, max(1, resident / used))
        }
        let forkSecondsPerGibibyte = largeServerInfos.compactMap { info -> Double? in
            guard let microseconds = info.amount("latest_fork_usec"), let bytes = info.amount("used_memory_rss") else {
                return nil
            }
            return microseconds / 1e6 / (bytes / 1_073_741_824)
        }
        // A fork that seems much faster than usual was made when the server had less data.
        if let slowest = forkSecondsPerGibibyte.max(), slowest > Demand.Server().forkPerGibibyte / 4 {
            draft.setMeasured("server.forkPerGiB", \.server.forkPerGibibyte, slowest, .seconds)
        }
        readAllocator(&draft)
    }

    private func readAllocator(_ draft: inout DemandDraft) {
        func setMeasured(_ isBundled: Bool, _ source: String?) {
            draft.setMeasured("server.bundledAllocator", text: "\(isBundled)", source: source) {
                $0.server.bundledAllocator = isBundled
            }
        }
        if let reported = servers.lazy.compactMap(\.hasBundledAllocator).first { return setMeasured(reported, nil) }
        guard let allocator = servers.first?.after["mem_allocator"] else {
            return
        }
        setMeasured(
            allocator == Engine.nearest(to: version).allocator,
            "guess: based on the allocator version, because MEMORY MALLOC-STATS is not allowed")
    }
}
