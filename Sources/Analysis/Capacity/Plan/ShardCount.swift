import SystemModel

/// The number of shards that a workload needs. Today's number stays unless a server's thread or size forbids it.
struct ShardCount {
    let today: Int
    let needed: Int
    /// The workload at which each of today's shards carries the load that each of the needed shards will.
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
        let isQueueing = thread > SizeBounds.thread && reached.contains { $0.limit.name == "expectation.latency" }
        limitNames = (model.site.coreShare >= 1 ? ["cpu.thread"] : []) + (isQueueing ? ["expectation.latency"] : [])
        // Servers may stay as large as the user has already made them.
        let largest = max(SizeBounds.serverMemory, model.site.memoryLimit ?? 0, model.site.memoryRequest ?? 0)
        var shards = today
        var amounts = demand
        if thread > 1 || isQueueing || uses.largest(\.largest.resident) > largest {
            // A server's base needs don't shrink with its share, so one step may not be enough.
            while case let excess = max(
                uses.largest(\.thread) / SizeBounds.thread, uses.largest(\.largest.resident) / largest), excess > 1
            {
                let wanted = (Double(shards) * excess).rounded(.up)
                guard wanted <= Double(Self.maxShards), shards < Self.maxShards else { return nil }
                shards = max(shards + 1, Int(wanted))
                amounts = demand.scaled(by: Double(today) / Double(shards))
                uses = model.uses(amounts)
            }
        }
        needed = shards
        self.amounts = amounts
    }
}
