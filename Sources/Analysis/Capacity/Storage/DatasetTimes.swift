import Clients
package import DiscreteEvent
package import RedisCluster
package import SystemModel

/// How long servers take to load or free a dataset, for the average shard of a workload.
package struct DatasetTimes: Sendable, Equatable {
    /// The load time at startup: from the AOF if there is one, otherwise from the last snapshot, if any (server.c,
    /// loadDataFromDisk). The AOF may be at any point between two rewrites.
    package let loading: Distribution
    /// The time for a replica to flush its old dataset in a full resync.
    package let emptying: Distribution

    /// Upper bound for any wait, ns: one day, as in environment files.
    static let longest = 86_400e9

    /// - Parameters:
    ///   - freeing: the time to free one key, ns.
    ///   - cores: the CPU limit of the servers' containers; nil for none.
    package init(
        _ demand: Demand, masters: Int, conf: RedisConf, directives: SizingDirectives, freeing: Double = 0,
        cores: Double? = nil
    ) {
        let keys = demand.keys.value / Double(max(1, masters))
        // A single thread gets at most one core, and at least one millicore.
        let coreFraction = min(1, max(cores ?? 1, 0.001))
        emptying = .constant(min(keys * freeing / coreFraction, Self.longest))
        let demand = demand.throttled(to: cores)
        let snapshot = keys * SnapshotBytes.perKey(demand)
        var directives: SizingDirectives = directives
        if let measured = demand.server.aofBytes {
            // With few writes, a small AOF stays far below auto-aof-rewrite-min-size for a long time.
            let withinAnHour: Double =
                measured + 3600 * CommandBytes(demand).stream * demand.writes.value / Double(max(1, masters))
            directives.rewriteMinimum = min(directives.rewriteMinimum, withinAnHour)
        }
        let files = FileUse(
            snapshot: snapshot, stream: 0, writes: 0, conf: conf, directives: directives, childSeconds: 0,
            receivesCopies: false)
        func nanoseconds(_ bytes: Double) -> Double { min(bytes / demand.server.loadRate * 1e9, Self.longest) }
        let least = nanoseconds(conf.appendOnly ? snapshot : files.kept)
        let grows = conf.appendOnly && demand.writes.value > 0 && files.largestAppendOnly.isFinite
        let most = grows ? nanoseconds(files.largestAppendOnly) : least
        loading = least < most ? .uniform(least, most) : .constant(least)
    }
}

extension Demand {
    /// Loading and saving a dataset are single-threaded. With a CPU limit below one core, the thread uses up its quota
    /// early in each period and is throttled for the remainder (see `CPUQuota`).
    func throttled(to cores: Double?) -> Demand {
        let share = min(1, cores ?? 1)
        guard share > 0, share < 1 else { return self }
        var throttled = self
        if !server.ratesIncludeCPULimit || source(of: "server.loadRate") == nil { throttled.server.loadRate *= share }
        if !server.ratesIncludeCPULimit { throttled.server.snapshotRate *= share }
        return throttled
    }
}
