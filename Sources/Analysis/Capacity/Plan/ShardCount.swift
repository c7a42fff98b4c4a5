import SystemModel

/// The number of shards that a workload needs. Today's number stays unless a server's thread or size forbids it.
struct ShardCount {
    let today: Int
    let needed: Int
    /// The workload times `today / needed`. With it, the model of today's cluster gives the load of a future shard.
    let amounts: Demand
    /// The names of the limits that more shards lift.
    let limitNames: [String]

    private static let maxShards = 1000

    /// Nil if no number is enough.
    init?(_ model: CapacityModel, for demand: Demand, reached: [LimitForecast]) {
        today = model.site.shardShares.count
        guard today > 0 else { return nil }
        var uses = model.uses(demand)
        let thread = uses.largest(\.thread)
        // High latency on a mostly idle thread comes from the storage, and more shards don't help.
        let isQueueing = thread > SizeBounds.thread && reached.contains { $0.limit.name == LimitUse.latencyName }
        var names: [String] = []
        if model.site.coreShare >= 1 { names.append(LimitUse.threadName) }
        if isQueueing { names.append(LimitUse.latencyName) }
        limitNames = names
        // Servers may stay as large as the user has already made them.
        let maxBytes = max(SizeBounds.serverMemory, model.site.memoryLimit ?? 0, model.site.memoryRequest ?? 0)
        // The factor by which the busiest or largest server exceeds its bound.
        func excess(of uses: [ServerUse]) -> Double {
            max(uses.largest(\.thread) / SizeBounds.thread, uses.largest(\.largest.resident) / maxBytes)
        }
        var shards = today
        var amounts = demand
        if thread > 1 || isQueueing || uses.largest(\.largest.resident) > maxBytes {
            // A server's base needs don't shrink with its shard, so one step may not be enough.
            while excess(of: uses) > 1 {
                let wanted = (Double(shards) * excess(of: uses)).rounded(.up)
                guard wanted <= Double(Self.maxShards), shards < Self.maxShards else { return nil }
                shards = max(shards + 1, Int(wanted))
                amounts = demand.withShards(times: Double(shards) / Double(today))
                uses = model.uses(amounts)
            }
        }
        needed = shards
        self.amounts = amounts
    }
}
