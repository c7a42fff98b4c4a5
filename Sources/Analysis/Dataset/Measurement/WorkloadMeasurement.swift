import Capacity
import InputFields
package import RedisCluster
package import SystemModel

/// Derives a workload from the servers' replies, whether they come from a live cluster or from saved reports.
/// `replacing(_:)` calls the `read` functions, each of which writes one group of measurements to a `DemandDraft`.
package struct WorkloadMeasurement {
    let servers: [ServerSample]
    /// The servers that represent the shards: the masters, or all servers with data if some masters are missing.
    let shards: [ServerSample]
    /// Their positions in `servers`.
    let shardIndices: [Int]
    let shardCount: Int
    let version: ServerVersion
    private let source: String
    let values: SampledValues
    /// The cluster's settings, for servers that don't report their own.
    let directives: SizingDirectives
    /// The data size of each server in `shards`.
    let sizes: [ShardSize]
    /// The traffic of each server in `shards`, or of the masters whose traffic is known if that of some shard is not.
    private let traffic: [ShardTraffic]
    /// The servers were watched only for a moment, which can't show that nothing is ever written.
    var isBrief: Bool = false
    /// The most replicas of any shard, for masters that don't report theirs.
    var replicasPerShard: Int = 1
    /// Some masters did not answer, or were not asked.
    package var missesShards: Bool = false
    /// The servers that refused the connection with `tooManyClients`.
    package var fullServers: [String] = []

    package static let tooManyClients: String = "max number of clients"
    package static let unmeasuredReadsSource: String =
        "guess: not measured, because INFO lacks commandstats or they were reset; save INFO all twice"
    static let estimatedReadsSource: String = "guess: from the commands per second in INFO; save INFO all twice"
    package static let refutedSizeSource: String = "INFO of the servers: their traffic is too low for whole values"
    package static let lifetimeSource: String = "guess: from avg_ttl"

    /// - Parameters:
    ///   - shardCount: shards without a server in the sample are taken to be like the average of the others.
    ///   - source: the source to record for each number.
    package init(
        _ servers: [ServerSample], shardCount: Int? = nil, version: ServerVersion, source: String,
        directives: SizingDirectives = SizingDirectives()
    ) {
        let count = shardCount ?? servers.count(where: \.isMaster)
        let values = SampledValues(version)
        let indices = Self.representatives(among: servers, shardCount: count)
        let shards = indices.map { servers[$0] }
        shardIndices = indices
        self.shards = shards
        self.servers = servers
        self.shardCount = count
        self.version = version
        self.source = source
        self.values = values
        self.directives = directives
        sizes = ShardSize.completed(shards, among: count, values: values)
        let loaded = servers.filter { $0.isMaster && ShardTraffic($0).isKnown }
        let usesShards = loaded.isEmpty || (!shards.isEmpty && shards.allSatisfy { ShardTraffic($0).isKnown })
        traffic = Self.traffic(of: usesShards ? shards : loaded, replicas: servers.filter { !$0.isMaster })
    }

    /// The positions of the servers that represent the shards, in the order of their first slots.
    private static func representatives(among servers: [ServerSample], shardCount: Int) -> [Int] {
        let withData = servers.indices.filter { servers[$0].showsData }
        let masters = withData.filter { servers[$0].isMaster }
        guard masters.count >= shardCount else { return withData }
        // Replies that don't name their server may repeat one, or be those of a replica.
        func priority(_ index: Int) -> (Int, Double, Double) {
            let server = servers[index]
            return (server.firstSlot == nil ? 0 : 1, MemoryParts(server.after).data, server.keyCount)
        }
        return masters.sorted { priority($0) > priority($1) }.prefix(shardCount)
            .sorted { (servers[$0].firstSlot ?? 0, $0) < (servers[$1].firstSlot ?? 0, $1) }
    }

    /// The traffic of each shard, from counters if the servers were watched for some time. A single INFO has only
    /// instantaneous rates. The writes of replicas are preferred, because they include no reads. They cover less than
    /// two seconds, so every shard gets the highest rate of writes.
    private static func traffic(of shards: [ServerSample], replicas: [ServerSample]) -> [ShardTraffic] {
        let own = shards.map(ShardTraffic.init)
        if shards.allSatisfy({ $0.seconds > 0 }) { return own }
        let synced = replicas.filter { $0.after["master_link_status"] == "up" }
        let sources = synced.count >= shards.count(where: \.isMaster) ? synced : shards + synced
        guard let busiest = sources.map(ShardTraffic.init).max(by: { $0.stream < $1.stream }), busiest.stream > 0 else {
            return own
        }
        return own.map { $0.withWrites(of: busiest) }
    }

    /// The workload with every value that the servers reported, unless the user has set it. A stated growth,
    /// expectations and hardware are unchanged.
    package func replacing(_ base: Demand) -> Demand {
        var draft = DemandDraft(base, source: source)
        readKeys(&draft)
        readLifetimes(&draft)
        readTraffic(&draft)
        readAccumulation(&draft)
        readShards(&draft)
        HitRateMeasurement(servers, shardCount: shardCount)?.add(to: &draft)
        ThreadMeasurement(servers, usesTLS: directives.tlsPort > 0).add(to: &draft)
        readServers(&draft)
        readValues(&draft)
        dropRefutedSizes(&draft)
        // The speeds depend on the snapshot size and the values that `readKeys` and `readValues` have put in the draft.
        readSpeeds(&draft)
        readObservations(&draft)
        readGaps(&draft)
        return draft.finished
    }

    /// An amount for the whole cluster, from its value at each of `shards`.
    func clusterTotal(_ amounts: [Double]) -> Double {
        min(1e15, amounts.reduce(0, +) * Double(shardCount) / Double(max(1, amounts.count)))
    }

    // MARK: Traffic

    var measuredWrites: Double { clusterTotal(traffic.map(\.writes)) }

    private func readTraffic(_ draft: inout DemandDraft) {
        let writes = measuredWrites
        let stream = clusterTotal(traffic.map(\.stream))
        let masters = servers.filter { $0.isMaster && ShardTraffic($0).isKnown }
        let countsCommands = !masters.isEmpty && masters.allSatisfy(\.hasCommandRates)
        if writes > 0 || (!isBrief && countsCommands) { draft.setMeasured("writes", \.writes.value, writes) }
        if stream > 0, !draft.isSet("keySize", "values", "expiring") {
            draft.setMeasured("server.bytesPerWrite", \.server.bytesPerWrite, stream / writes)
        }
        // After a failover, any server may have the connections of the busiest one.
        let connections = servers.compactMap { $0.after.amount("connected_clients") }
        // One connection is that of the measurement.
        if let most = connections.max() { draft.setMeasured("connections", \.connections.value, max(0, most - 1)) }
        guard !masters.isEmpty else {
            if draft.demand.source(of: "reads") == nil {
                draft.setMeasured("reads", text: "0", source: Self.unmeasuredReadsSource) { _ in }
            }
            return
        }
        let replicaReads = servers.filter { !$0.isMaster }.reduce(0) { $0 + ShardTraffic($1).reads }
        let reads = min(1e12, clusterTotal(masters.map { ShardTraffic($0).reads }) + replicaReads)
        let readsSource: String? = countsCommands ? nil : Self.estimatedReadsSource
        draft.setMeasured("reads", text: QuantityUnit.plain.text(reads), source: readsSource) { $0.reads.value = reads }
        if replicaReads > 0 {
            draft.setMeasured("replicaReads", \.replicaReads, min(1, replicaReads / reads), .share)
        }
        let seconds = servers.map(\.seconds).min() ?? 0
        // All client traffic that does not belong to writes counts for reads, including that of other commands.
        let bytes = servers.compactMap(\.traffic)
        guard countsCommands, reads * seconds >= 1000, bytes.count == servers.count, !draft.isSet("keySize", "values")
        else { return }
        // As for the reads, masters without a reply count as the average of the others.
        func total(_ amount: ((received: Double, sent: Double)) -> Double) -> Double {
            let ofReplicas: [Double] = servers.filter { !$0.isMaster }.compactMap(\.traffic).map(amount)
            return ofReplicas.reduce(clusterTotal(masters.compactMap(\.traffic).map(amount)), +)
        }
        let (received, sent): (Double, Double) = (total(\.received), total(\.sent))
        draft.setMeasured("server.bytesPerRequest", \.server.bytesPerRequest, max(0, received - stream) / reads)
        draft.setMeasured(
            "server.bytesPerReply", \.server.bytesPerReply, max(0, sent - writes * CommandBytes.writeReply) / reads)
    }

    /// By default, a write or a reply has the size of a whole value. The masters' traffic can refute that.
    private func dropRefutedSizes(_ draft: inout DemandDraft) {
        guard !draft.isSet("keySize", "values") else { return }
        let masters: [ServerSample] = servers.filter(\.isMaster)
        let assumed = CommandBytes(draft.demand)
        func bound(
            _ path: String, _ setting: WritableKeyPath<Demand, Double?>, _ size: Double,
            calls: (ShardTraffic) -> Double, bytes: (ServerSample) -> Double?
        ) {
            let traffic: [Double] = masters.compactMap(bytes)
            let most: Double = traffic.reduce(0, +) / masters.map(ShardTraffic.init).map(calls).reduce(0, +)
            // Gauges are too coarse for a smaller difference.
            guard !draft.hasMeasured(path), traffic.count == masters.count, most > 0, size > 2 * most else { return }
            draft.setMeasured(path, text: QuantityUnit.plain.text(most), source: Self.refutedSizeSource) {
                $0[keyPath: setting] = most
            }
        }
        bound("server.bytesPerWrite", \.server.bytesPerWrite, assumed.write, calls: \.writes) { master in
            master.traffic?.received ?? master.after.amount("instantaneous_input_kbps").map { $0 * 1024 }
        }
        bound("server.bytesPerReply", \.server.bytesPerReply, assumed.readReply, calls: \.reads) { master in
            master.traffic?.sent ?? master.after.amount("instantaneous_output_kbps").map { $0 * 1024 }
        }
    }

    // MARK: Differences between shards

    private func readShards(_ draft: inout DemandDraft) {
        // Each amount as a multiple of their mean.
        func relativeToMean(_ amounts: [Double]) -> [Double] {
            let sum = amounts.reduce(0, +)
            return sum > 0 ? amounts.map { $0 * Double(amounts.count) / sum } : amounts.map { _ in 1 }
        }
        guard keys > 0 || traffic.contains(where: { $0.requests > 0 }) else { return }
        let memory = relativeToMean(sizes.map(isMemoryMeasurable ? \.memory : \.keys))
        let snapshot = isMemoryMeasurable ? relativeToMean(sizes.map(\.snapshot)) : memory
        // The offset of a master that never had a replica does not move.
        let hasStreams = traffic.contains { $0.stream > 0 }
        let writes = relativeToMean(traffic.map(hasStreams ? \.stream : \.writes))
        let reads = relativeToMean(traffic.map(\.reads))
        draft.setMeasured("hottestShard", \.hottestShard, memory.reduce(1, max))
        guard !draft.isSet("hottestShard", "hottestLoad") else { return }
        draft.setMeasured("hottestLoad", \.hottestLoad, (writes + reads).reduce(1, max))
        let knowsEachLoad = Set(shards.map { ShardTraffic($0).isKnown }).count == 1 && traffic.count == shardCount
        guard shards.count == shardCount, shards.allSatisfy(\.isMaster), knowsEachLoad else { return }
        draft.setMeasured("shards", text: "\(shardCount), each measured") { demand in
            demand.shards = shards.indices.map {
                .init(memory: memory[$0], snapshot: snapshot[$0], writes: writes[$0], reads: reads[$0])
            }
        }
    }
}
