import ModelFile
import RedisCluster
import SystemModel

/// The parts of a server's memory that INFO names, in bytes.
struct MemoryParts {
    let used: Double
    /// The buffers that don't count against `maxmemory`.
    let buffers: Double
    let clients: Double
    let links: Double
    let scripts: Double
    /// The empty server and the replication backlog.
    let fixed: Double

    /// Resident bytes of code, stacks and libraries, independent of the keys (7.0.15).
    static let program = 5.8e6

    init(_ info: InfoReply) {
        func sum(_ names: String...) -> Double { names.compactMap(info.amount).reduce(0, +) }
        let named = sum(
            "mem_clients_slaves", "mem_aof_buffer", "mem_replica_full_sync_buffer", "mem_cluster_slot_import",
            "mem_cluster_slot_export")
        used = sum("used_memory")
        buffers = min(used, info["mem_clients_slaves"] == nil ? sum("mem_not_counted_for_evict") : named)
        clients = sum("mem_clients_normal")
        links = sum("mem_cluster_links")
        scripts = sum("used_memory_scripts")
        fixed = sum("used_memory_startup", "mem_replication_backlog")
    }

    var counted: Double { used - buffers }
    /// Everything else, which is taken to be keys if the server has any.
    var data: Double { max(0, counted - clients - links - scripts - fixed) }
}

/// Finds the signs that one server is at a limit, and the use of resources that its keys and requests don't explain.
/// A counter is such a sign only if it rises between two replies, or if a gauge confirms it.
struct ServerObservation {
    private(set) var observed = Demand.ObservedServer()
    private let sample: ServerSample
    private var info: InfoReply { sample.after }

    /// A part of the memory is recorded from this size, and from 2 % of the whole.
    private static let notableBytes: Double = 2e6
    /// Resident memory varies more than allocations do.
    private static let notableExcess: Double = 16e6
    private static let notableCores: Double = 0.1

    /// - Parameters:
    ///   - data: the memory of its keys.
    ///   - directives: those of the cluster, for a server that does not report its own.
    init(_ sample: ServerSample, data: Double, fragmentation: Double, directives: SizingDirectives) {
        self.sample = sample
        readMemory(data: data, fragmentation: fragmentation)
        readMaxMemory(directives)
        readPeaks(directives)
        readClients(directives)
        readThread()
        observed.delaysFsyncs = sample.increase("aof_delayed_fsync") ?? 0 > 0
    }

    /// Keeps the higher of its own amounts and those of another reply of the same server.
    mutating func include(_ other: ServerObservation) {
        let amounts: [WritableKeyPath<Demand.ObservedServer, Double>] = [
            \.dataMemory, \.usedMemory, \.clientMemory, \.linkMemory, \.scriptMemory, \.otherMemory, \.bufferMemory,
            \.residentMemory, \.excessMemory, \.connections, \.peakMemory, \.peakUsedMemory,
        ]
        for amount in amounts {
            observed[keyPath: amount] = max(observed[keyPath: amount], other.observed[keyPath: amount])
        }
        observed.readForks(other.info)
        if observed.maxMemory == 0 { observed.maxMemory = other.observed.maxMemory }
        if observed.maxClients == 0 { observed.maxClients = other.observed.maxClients }
        for flag in [\Demand.ObservedServer.refusesWrites, \.refusesClients, \.evicts] {
            observed[keyPath: flag] = observed[keyPath: flag] || other.observed[keyPath: flag]
        }
    }

    /// Whether it shows anything that the totals of a workload don't.
    var isNotable: Bool {
        let amounts = [
            observed.usedMemory, observed.clientMemory, observed.linkMemory, observed.scriptMemory,
            observed.otherMemory, observed.bufferMemory, observed.excessMemory, observed.cores,
            observed.peakUsedMemory,
        ]
        let hasHighPeak = observed.neededMemory > 1.25 * observed.residentMemory + Self.notableExcess
        return amounts.contains { $0 > 0 } || hasHighPeak || observed.refusesClients || observed.delaysFsyncs
            || observed.residentMemory > 0.9 * (observed.hostMemory > 0 ? observed.hostMemory : .infinity)
    }

    private mutating func readMemory(data: Double, fragmentation: Double) {
        let parts = MemoryParts(info)
        func notable(_ bytes: Double) -> Double { bytes >= max(Self.notableBytes, parts.used / 50) ? bytes : 0 }
        observed.name = sample.name
        observed.isMaster = sample.isMaster
        observed.dataMemory = data
        observed.clientMemory = notable(parts.clients)
        observed.linkMemory = notable(parts.links)
        observed.scriptMemory = notable(parts.scripts)
        observed.bufferMemory = notable(parts.buffers)
        if sample.isKeyCountKnown, sample.keyCount == 0 { observed.otherMemory = notable(parts.data) }
        observed.residentMemory = info.amount("used_memory_rss") ?? 0
        observed.hostMemory = info.amount("total_system_memory") ?? 0
        guard parts.used > 0 else { return }
        let excess = observed.residentMemory - MemoryParts.program - parts.counted * fragmentation - parts.buffers
        if excess >= max(Self.notableExcess, observed.residentMemory / 50) { observed.excessMemory = excess }
    }

    private mutating func readPeaks(_ directives: SizingDirectives) {
        observed.peakMemory = info.amount("used_memory_peak") ?? 0
        observed.readForks(info)
        // Only buffers that don't count against maxmemory can have exceeded it.
        let limit = info.amount("maxmemory") ?? directives.maxMemory
        let allowed = min(observed.peakMemory, limit > 0 ? limit : .infinity)
        if sample.isMaster, allowed > 1.1 * MemoryParts(info).used + Self.notableExcess {
            observed.peakUsedMemory = allowed
        }
    }

    /// Finds the bytes that a master has received beyond its data and twice its measured rate. They show that its
    /// writes come in bursts, even if no fork has met one yet.
    ///
    /// - Parameter bytesToFill: the bytes of the commands that write all of its keys once.
    mutating func readBursts(bytesToFill: Double) {
        guard sample.isMaster, let uptime = info.amount("uptime_in_seconds") else { return }
        // The first counter includes reads, and the second one the writes of earlier masters.
        let surpluses = ["total_net_input_bytes", "master_repl_offset"].compactMap { counter -> Double? in
            guard let total = info.amount(counter), total > 0, let rate = sample.rate(counter) else { return nil }
            return total - 2 * rate * uptime - max(bytesToFill, observed.dataMemory)
        }
        guard let surplus = surpluses.min(), surplus >= max(Self.notableExcess, observed.dataMemory / 4) else { return }
        observed.burstBytes = surplus
    }

    private mutating func readMaxMemory(_ directives: SizingDirectives) {
        let parts = MemoryParts(info)
        let limit = info.amount("maxmemory") ?? directives.maxMemory
        let hasNewErrors = sample.hasRisen { $0.amount("count", of: "errorstat_OOM") }
        // A replica ignores maxmemory.
        guard limit > 0, sample.isMaster, !sample.isMemoryEstimated, parts.counted >= 0.9 * limit || hasNewErrors
        else { return }
        let policy = info["maxmemory_policy"] ?? directives.maxMemoryPolicy
        let hasHadErrors = (info.amount("count", of: "errorstat_OOM") ?? 0) > 0
        let isAtLimit = parts.counted >= 0.99 * limit
        let mayEvict = policy.hasPrefix("allkeys") || (policy.hasPrefix("volatile") && sample.mayHaveExpiringKeys)
        observed.evicts = mayEvict && (isAtLimit || hasNewErrors || sample.hasRisen { $0.amount("evicted_keys") })
        observed.refusesWrites = hasNewErrors || (!mayEvict && (parts.counted > limit || (hasHadErrors && isAtLimit)))
        // A server that refuses writes would use more if it could.
        observed.usedMemory = max(parts.counted, observed.refusesWrites ? 1.01 * limit : 0)
        if limit != directives.maxMemory { observed.maxMemory = limit }
    }

    private mutating func readClients(_ directives: SizingDirectives) {
        func amount(_ name: String) -> Double { info.amount(name) ?? 0 }
        let limit = info.amount("maxclients") ?? directives.maxClients
        let all = amount("connected_clients") + amount("connected_slaves") + amount("cluster_connections")
        observed.connections = amount("connected_clients")
        let isConfirmed = amount("rejected_connections") > 0 && all >= 0.95 * limit
        let isAtLimit = all >= limit && info["maxclients"] != nil
        observed.refusesClients = isAtLimit || isConfirmed || sample.hasRisen { $0.amount("rejected_connections") }
        observed.maxClients = observed.refusesClients ? max(limit, all) : amount("maxclients")
        if observed.refusesClients, info["maxclients"] != nil { observed.maxClients = limit }
    }

    private mutating func readThread() {
        guard let cores = sample.cores, cores >= Self.notableCores else { return }
        // A workload file has two decimals.
        observed.cores = (cores * 100).rounded(.up) / 100
        guard let (counters, factor) = sample.costs, counters.hasCommandRates else { return }
        let otherCores = min(cores, ThreadCounters(counters).otherSeconds / counters.seconds * factor)
        if otherCores >= ThreadCounters.notableOtherCores { observed.otherCores = (otherCores * 100).rounded() / 100 }
        observed.command = counters.costliestCommand ?? ""
    }
}
