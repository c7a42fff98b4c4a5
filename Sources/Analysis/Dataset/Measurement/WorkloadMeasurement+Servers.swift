import Capacity
import InputFields
import RedisCluster
import SystemModel

/// The properties of the servers, the state of single ones, and the parts of the workload that remain unknown.
extension WorkloadMeasurement {
    /// A server with more resident memory per allocated byte has a problem of its own, which does not grow with keys.
    private static let usualFragmentation: Double = 2
    /// From this many requests a second on a server, its own costs decide whether it keeps up.
    private static let highRate: Double = 30_000

    func readServers(_ draft: inout DemandDraft) {
        // In smaller servers, the program itself accounts for most of the memory.
        let largeServerInfos = servers.filter { !$0.isMemoryEstimated }.map(\.after)
            .filter { ($0.amount("used_memory") ?? 0) > 10e6 }
        let usual = largeServerInfos.compactMap { info -> (used: Double, resident: Double)? in
            guard let used = info.amount("used_memory"), let resident = info.amount("used_memory_rss") else {
                return nil
            }
            let heap = max(0, resident - MemoryParts.program)
            return heap <= Self.usualFragmentation * used ? (used, heap) : nil
        }
        let resident = usual.reduce(0) { $0 + $1.resident }
        if resident > 0 {
            let used = usual.reduce(0) { $0 + $1.used }
            draft.setMeasured("server.fragmentation", \.server.fragmentation, max(1, resident / used))
        }
        let forkSecondsPerGibibyte = largeServerInfos.compactMap { info -> Double? in
            guard let microseconds = info.amount("latest_fork_usec"), let bytes = info.amount("used_memory_rss"),
                bytes > 0
            else { return nil }
            return microseconds / 1e6 / (bytes / 1_073_741_824)
        }
        // A fork that seems much faster than usual was made when the server had less data.
        if let slowest = forkSecondsPerGibibyte.max(), slowest > Demand.Server().forkPerGibibyte / 4 {
            draft.setMeasured("server.forkPerGiB", \.server.forkPerGibibyte, slowest, .seconds)
        }
        if let largest = servers.compactMap({ $0.after.amount("aof_current_size") }).max(), largest > 0 {
            draft.setMeasured("server.aofBytes", \.server.aofBytes, largest)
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
        guard let allocator = servers.first?.after["mem_allocator"] else { return }
        setMeasured(
            allocator == Engine.nearest(to: version).allocator,
            "guess: based on the allocator version, because MEMORY MALLOC-STATS is not allowed")
    }

    // MARK: Single servers

    /// Records the servers that show something notable, and those with the most memory, bursts and clients.
    func readObservations(_ draft: inout DemandDraft) {
        let demand = draft.demand
        // If the user's description of unknown keys explains less memory than was measured, the rest is no less real.
        let keepsMemory = hasEstimatedKeys && draft.isSet("keySize", "values")
        func observation(of server: ServerSample) -> ServerObservation {
            let data = keepsMemory ? 0 : ShardSize(server, among: shardCount, values: values).memory
            return ServerObservation(
                server, data: data, fragmentation: demand.server.fragmentation, directives: directives)
        }
        // At worst, each element has a command of its own, with some 64 bytes of protocol.
        let bytesToFillKey = demand.values.reduce(0) { sum, value in
            let field = value.kind == .hash ? value.fieldSize.mean : 0
            return sum + value.share * value.elements * (demand.keySize.mean + field + value.size.mean + 64)
        }
        let observations = servers.map { server in
            var worst = observation(of: server)
            worst.readBursts(bytesToFill: server.keyCount * bytesToFillKey)
            if let earlier = server.atStart { worst.include(observation(of: earlier)) }
            return worst
        }
        var indices = Set(observations.indices.filter { observations[$0].isNotable })
        let extremes: [KeyPath<Demand.ObservedServer, Double>] = [
            \.residentMemory, \.neededMemory, \.copiedMemory, \.burstBytes, \.connections,
        ]
        for amount in extremes {
            let amounts = observations.map { $0.observed[keyPath: amount] }
            if let most = amounts.max(), most > 0, let index = amounts.firstIndex(of: most) { indices.insert(index) }
        }
        draft.observed.servers = indices.sorted().map { placed(observations[$0].observed, index: $0, in: demand) }
        let limit = servers.compactMap { $0.after.amount("maxclients") }.min() ?? directives.maxClients
        for name in fullServers {
            var server = Demand.ObservedServer()
            server.name = name
            server.maxClients = limit
            server.refusesClients = true
            draft.observed.servers.append(server)
        }
    }

    /// The observation of `servers[index]`, with its shard if the workload lists the shards, and with its requests.
    private func placed(_ observed: Demand.ObservedServer, index: Int, in demand: Demand) -> Demand.ObservedServer {
        var observed = observed
        let server = servers[index]
        if !demand.shards.isEmpty {
            let ofReplica = shards.firstIndex { master in
                let history: String? = master.after["master_replid"]
                return (master.firstSlot != nil && master.firstSlot == server.firstSlot)
                    || (history != nil && history == server.after["master_replid"])
            }
            observed.shard = shardIndices.firstIndex(of: index) ?? ofReplica
        }
        guard observed.cores > 0 else { return observed }
        let own = ShardTraffic(server)
        guard server.isMaster else {
            // The workload spreads the reads of all replicas, so this is the part of them that it gives this one.
            let reads = servers.filter { !$0.isMaster }.reduce(0) { $0 + ShardTraffic($1).reads }
            let replicas = servers.compactMap { $0.after.amount("connected_slaves") }.reduce(
                Double(replicasPerShard), max)
            let factor = observed.shard.map { demand.shards[$0].reads } ?? 1
            observed.requests = min(own.reads, factor * reads / Double(shardCount) / max(1, replicas))
            return observed
        }
        // The workload divides the writes by their bytes, which may give this server fewer than it has.
        let writes = observed.shard.map { demand.shards[$0].writes * measuredWrites / Double(shardCount) }
        observed.requests = own.reads + min(own.writes, writes ?? own.writes)
        return observed
    }

    // MARK: Gaps

    func readGaps(_ draft: inout DemandDraft) {
        let masters = servers.filter(\.isMaster)
        var gaps: [Demand.Gap] = []
        let mayBeCache = directives.maxMemoryPolicy.hasPrefix("volatile") && !knowsExpiringKeys
        if shards.isEmpty || (hasEstimatedKeys && shards.allSatisfy(\.isMemoryEstimated)) || mayBeCache {
            gaps.append(.keys)
        }
        let knowsMemory = shards.contains { $0.after["used_memory"] != nil || !$0.keys.isEmpty }
        if keys > 0, !knowsMemory, !knowsValueSizes { gaps.append(.valueSizes) }
        // A workload that the user has typed may omit its requests, unless the replies show some.
        let unknown = masters.filter { !ShardTraffic($0).isKnown }
        let isTyped = draft.isSet("keys") && !servers.contains(where: \.showsLoad)
        if (unknown.count == masters.count && !isTyped) || unknown.contains(where: { ($0.cores ?? 0) >= 0.1 }) {
            gaps.append(.requests)
        }
        if limitUnmeasuredCosts(&draft) || servers.contains(where: { $0.isThreadInDoubt || $0.isThreadStarved }) {
            gaps.append(.replies)
        }
        if missesShards { gaps.append(.shards) }
        draft.observed.gaps = gaps
    }

    /// A server answers the requests that it was measured at, even if the default costs would not allow that. Returns
    /// true if it is unknown how busy it is then.
    private func limitUnmeasuredCosts(_ draft: inout DemandDraft) -> Bool {
        let rates = servers.filter(\.isMaster).map { (server: $0, rate: ShardTraffic($0).requests) }
        guard let busiest = rates.max(by: { $0.rate < $1.rate }), busiest.rate > Self.highRate else { return false }
        if !draft.hasMeasured("server.requestTime") {
            let usual = Demand.Server()
            let costs: [(String, WritableKeyPath<Demand, Double>, Double)] = [
                ("server.requestTime", \.server.requestTime, usual.requestTime),
                ("server.commandTime", \.server.commandTime, usual.commandTime),
            ]
            for (path, setting, usualTime) in costs where !draft.hasMeasured(path) {
                let time = usualTime * Self.highRate / busiest.rate
                draft.setMeasured(path, text: QuantityUnit.seconds.text(time), source: "guess: from the request rate") {
                    $0[keyPath: setting] = time
                }
            }
        }
        let knowsTime = busiest.server.threadSeconds != nil || busiest.server.costs?.sample.threadSeconds != nil
        return !knowsTime
    }
}
