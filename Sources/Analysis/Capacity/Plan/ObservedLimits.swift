import RedisCluster
package import SystemModel

/// A measurement is a lower bound for its server. The parts of it that keys and requests cause shrink with them, for
/// example if shards are added. The other parts stay.
extension Demand.ObservedServer {
    /// From this fraction of its CPU time or of its memory, a server counts as full. Neither is ever measured at 100 %:
    /// a thread waits for its core now and then, and a server that fills its memory is killed.
    static let fullFraction: Double = 0.95

    /// A pasted reply may not name its server.
    fileprivate var displayName: String { name.isEmpty ? "the measured server" : name }

    /// Smaller differences from the measured amount come from rounding.
    private static func fraction(_ amount: Double, of measured: Double) -> Double {
        amount < 0.97 * measured ? amount / measured : 1
    }

    /// The bytes that the server saves if its keys take only `data` bytes.
    func savedMemory(withData data: Double) -> Double {
        dataMemory * (1 - Self.fraction(data, of: dataMemory))
    }

    fileprivate func cores(atRequests rate: Double) -> Double {
        otherCores + max(0, cores - otherCores) * Self.fraction(rate, of: requests)
    }
}

extension ServerMemory {
    /// Adds the memory that these servers had beyond the formulas.
    ///
    /// - Parameter isCache: its `used_memory` follows `maxmemory`, so that measurement is no lower bound.
    mutating func raise(to servers: [Demand.ObservedServer], isCache: Bool) {
        guard !servers.isEmpty else { return }
        observed = ObservedMemory(servers)
        peaks = MeasuredPeaks(servers, data: keyspace.total, fragmentation: fragmentation)
        if !isCache { observed.other += max(0, measuredUse(of: servers) - used) }
    }

    /// At worst, all writes that came in bursts meet one fork.
    mutating func allowForBursts(of servers: [Demand.ObservedServer], bytesPerWrite: Double) {
        guard let bytes = servers.map(\.burstBytes).max(), bytes > 0 else { return }
        let writes = bytes / max(1, bytesPerWrite)
        let atRandom = copyOnWrite.duplicated(keys: keys, writes: writes, fragmentation: fragmentation)
        // A job that visits each key once copies more than random writes do.
        peaks.copiedInBurst = min(heap * copyOnWrite.spread, max(atRandom, bytes * fragmentation))
    }

    fileprivate func measuredUse(of servers: [Demand.ObservedServer]) -> Double {
        servers.map { $0.usedMemory - $0.savedMemory(withData: keyspace.total) }.max() ?? 0
    }
}

extension ServerUse.Thread {
    /// The thread with the work that these servers had besides reads and writes, and at least their CPU time.
    ///
    /// - Parameter peak: the factor on that other work. Clients cause most of it, so it rises with their peak.
    func raised(to servers: [Demand.ObservedServer], requests: Double, peak: Double) -> ServerUse.Thread {
        guard let otherCores = servers.map({ $0.otherCores * peak }).max() else { return self }
        let least = leastCores + otherCores
        let measured = servers.map { $0.cores(atRequests: requests) }.max() ?? 0
        return ServerUse.Thread(
            leastCores: least, cores: max(least, measured, min(1, cores + otherCores)), waiting: waiting)
    }
}

extension ServerUse {
    /// Names the measured cause of the memory use if there is one, and otherwise the `state`.
    func subject(_ noun: String, isResident: Bool, state: String? = nil) -> LimitUse.Subject {
        let total = isResident ? steady : memory.used
        guard let cause = memory.observed.mainCause(of: total, isResident: isResident) else {
            return .init(noun, of: server.name, state.map { .state($0) })
        }
        func overhead(_ server: Demand.ObservedServer) -> Double {
            ObservedMemory([server]).counted + (isResident ? server.bufferMemory + server.excessMemory : 0)
        }
        return .init(noun, of: observed.max { overhead($0) < overhead($1) }?.displayName ?? server.name, .fact(cause))
    }
}

/// The limits that only measurements show.
extension CapacityModel {
    /// By master: the observations of its shard. The largest shard gets those whose shard is unknown or is gone.
    static func observations(
        _ demand: Demand, in model: SystemModel, shards: [LoadProfile.Shard]
    ) -> [[Demand.ObservedServer]] {
        var byShard = [[Demand.ObservedServer]](repeating: [], count: shards.count)
        func size(_ index: Int) -> (Double, Double) { (shards[index].memory, shards[index].slots) }
        guard !demand.observed.servers.isEmpty, let largest = shards.indices.max(by: { size($0) < size($1) }) else {
            return byShard
        }
        let ranks = shards.indices.map(model.initialState.part(ofMaster:))
        for server in demand.observed.servers {
            byShard[server.shard.flatMap { ranks.firstIndex(of: $0) } ?? largest].append(server)
        }
        return byShard
    }

    /// Neither the user nor the servers' replies say anything about the keys.
    package var lacksWorkload: Bool { model.workload?.isSizeKnown == false && !demand.observed.gaps.contains(.keys) }

    /// A server's own `maxmemory`, unless the user has set that of all servers.
    func maxMemory(of use: ServerUse) -> Double {
        guard !directives.overridden.contains("maxmemory") else { return directives.maxMemory }
        return use.observed.map(\.maxMemory).filter { $0 > 0 }.min() ?? directives.maxMemory
    }

    /// A thread that was measured at its limit has no time left, whatever its commands are.
    func busyThreadLimits(_ use: ServerUse) -> [LimitUse] {
        let capacity = Demand.ObservedServer.fullFraction * min(1, site.coreLimit ?? 1)
        return use.observed.filter { $0.cores > capacity }.map { server in
            var cores = server.cores(atRequests: use.reads + use.writes)
            // Requests that were not counted are taken to follow the keys.
            if server.requests == 0, server.dataMemory > 0, demand.openGaps.contains(.requests) {
                cores *= 1 - server.savedMemory(withData: use.memory.keyspace.total) / server.dataMemory
            }
            let detail = server.command.isEmpty ? "as measured" : "busy with \(server.command)"
            return LimitUse(
                name: .thread, subject: .init("main thread", of: server.displayName, .state(detail)),
                consequence: "requests queue up: a thread counts as full from 95 % of its CPU", kind: .hard,
                unit: .share, use: cores, capacity: capacity)
        }
    }

    /// Each count of `aof_delayed_fsync` is a write that has waited 2 s for an fsync, of which one is due each second
    /// (aof.c, flushAppendOnlyFile).
    var stalledStorageLimits: [LimitUse] {
        guard model.conf.appendOnly, model.conf.appendFsync != .no else { return [] }
        return demand.observed.servers.filter(\.delaysFsyncs).prefix(1).map { server in
            LimitUse(
                name: .storageStalls, subject: .init("fsync on the storage", of: server.displayName),
                consequence: "the server freezes while it waits for its disk: aof_delayed_fsync is rising", kind: .hard,
                unit: .seconds, use: 2, capacity: 1)
        }
    }

    /// The limit for a server whose resident memory was measured close to `capacity`.
    ///
    /// - Parameter capacity: nil for the memory that the server reported for its host.
    func residentLimits(_ use: ServerUse, named name: LimitUse.Name, of owner: String, capacity: Double?) -> [LimitUse]
    {
        use.observed.compactMap { server in
            let usable = Demand.ObservedServer.fullFraction * (capacity ?? server.hostMemory)
            guard usable > 0, server.residentMemory > usable else { return nil }
            let saved = server.savedMemory(withData: use.memory.keyspace.total) * demand.server.fragmentation
            return LimitUse(
                name: name, subject: use.subject("resident memory", isResident: true),
                consequence: "the server is about to be OOM-killed: it may use 95 % of \(owner)", kind: .hard,
                unit: .bytes, use: server.residentMemory - saved, capacity: usable)
        }
    }

    /// Empty unless a store's `maxmemory` has been lowered below its measured peak.
    func pastUseLimits(_ use: ServerUse) -> [LimitUse] {
        guard use.memory.peaks.counted > maxMemory(of: use) else { return [] }
        return [
            LimitUse(
                name: .maxMemory,
                subject: .init("maxmemory", of: use.server.name, .state(MemoryState.measured.rawValue)),
                consequence: oomConsequence, kind: .hard, unit: .bytes, use: use.memory.peaks.counted,
                capacity: maxMemory(of: use))
        ]
    }

    /// A cache is meant to evict keys for other keys, and not for buffers.
    func overheadLimits(_ use: ServerUse) -> [LimitUse] {
        let isFull = use.wantedKeys > use.keys || use.observed.contains(where: \.evicts)
        guard isFull, use.memory.observed.counted > maxMemory(of: use) / 10 else { return [] }
        return [
            LimitUse(
                name: .memoryOverhead, subject: use.subject("memory besides keys", isResident: false),
                consequence: "keys are evicted to make room, and get less than half of maxmemory", kind: .hard,
                unit: .bytes, use: use.memory.observed.counted, capacity: maxMemory(of: use) / 2)
        ]
    }

    /// A cache that refused writes could not evict enough keys, because those without a TTL are larger than the others.
    func refusalLimits(_ use: ServerUse) -> [LimitUse] {
        let refusing = use.observed.filter { $0.refusesWrites && $0.evicts }
        guard !refusing.isEmpty, directives.maxMemoryPolicy.hasPrefix("volatile") else { return [] }
        return [
            LimitUse(
                name: .keysWithoutTTL, subject: use.subject("maxmemory", isResident: false),
                consequence: oomConsequence, kind: .hard, unit: .bytes, use: use.memory.measuredUse(of: refusing),
                capacity: maxMemory(of: use), isFatal: true)
        ]
    }

    /// Replicas and the two links to each peer count against `maxclients` too (networking.c, acceptCommonHandler).
    func clientLimits(_ use: ServerUse, _ amounts: Demand) -> [LimitUse] {
        let ofCluster = Double(2 * (model.shape.nodes - 1) + model.shape.replicasPerMaster)
        func limit(_ name: String, state: String? = nil, clients: Double, reported: Double) -> LimitUse {
            let usesDirective = reported == 0 || directives.overridden.contains("maxclients")
            return LimitUse(
                name: .clients, subject: .init("maxclients", of: name, state.map { .state($0) }),
                consequence: "new clients are refused", kind: .hard, unit: .count, use: clients + ofCluster,
                capacity: usesDirective ? directives.maxClients : reported)
        }
        guard amounts.connections.value > 0 || use.observed.contains(where: \.refusesClients) else { return [] }
        let isStatedByUser = demand.origin(of: "connections") == .option
        let refusals = use.observed.filter { $0.refusesClients && !isStatedByUser }.map { server in
            // The cluster's own connections may have been fewer or more than those of the model.
            let clients = max(server.connections, server.maxClients + 1 - ofCluster)
            return limit(
                server.displayName, state: "it refuses clients now", clients: clients, reported: server.maxClients)
        }
        let busiest = demand.observed.servers.max { $0.connections < $1.connections }
        // The default does not override the files, which may have been edited since.
        let reported = busiest.map(\.maxClients).flatMap { $0 == SizingDirectives().maxClients ? nil : $0 }
        return refusals + [limit(use.server.name, clients: amounts.connections.value, reported: reported ?? 0)]
    }
}

extension Demand {
    /// The peak as a multiple of the load at which the servers were observed. With a history, that load is unknown.
    func peakOverMeasurement(at amounts: Demand) -> Double {
        guard history == nil, peak.factor > 1, requests > 0 else { return 1 }
        return max(1, peak.factor * amounts.requests / requests)
    }

    /// The parts of the workload that are neither measured nor set by the user. With any of them, it is unknown whether
    /// the workload fits.
    package var openGaps: [Gap] {
        observed.gaps.filter { gap in
            let settings: [String] =
                switch gap {
                case .keys: ["keys"]
                case .valueSizes: ["values", "server.bytesPerKey"]
                case .requests: ["reads"]
                case .replies: ["server.requestTime"]
                case .shards: ["hottestShard"]
                case .peaks: []
                }
            return !settings.contains { origin(of: $0) == .option }
        }
    }
}
