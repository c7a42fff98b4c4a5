import Assessment
import Capacity
import DiscreteEvent
import RedisCluster
import Results
import RolloutSimulation
import Rollouts
import Survival
import SystemModel
import Wording

/// Compares the two remedies for a cluster whose servers run out of memory: more memory, and more shards.
struct CapacityCures {
    private let capacity: CapacityModel
    /// Nil if the servers are not full by the requested time, or if the sizing changes the shard count. Its sizes then
    /// don't describe more memory for today's shards.
    private let sizing: Sizing?
    private let shardsToday: Int
    /// The smallest number of shards that holds the workload on servers of today's size.
    private let shardsNeeded: Int

    private static let limitNames: [String] = ["memory.limit", "memory.maxmemory"]
    private static let maxShards: Int = 1000
    /// Memory sizes are rounded up to a multiple of 64 MiB.
    private static let memoryStep: Double = 64 * 1024 * 1024

    /// Nil unless the servers' memory is full by the requested time, or within a year. Also nil if even `maxShards`
    /// shards would not hold the workload.
    init?(_ report: CapacityReport) {
        let memoryLimits = report.plan.limits.filter { Self.limitNames.contains($0.limit.name) }
        // A cache whose keys never expire fills any memory that it gets.
        let curable = memoryLimits.filter { forecast in
            let isFullCache = forecast.limit.kind == .eviction && forecast.isExceeded
            return !isFullCache || report.demand.lifetime != nil
        }
        let horizonMonths = max(12, report.months)
        guard curable.contains(where: { ($0.months ?? .infinity) <= horizonMonths }) else { return nil }
        let capacity = report.plan.model
        let demand = report.demand.largest(within: report.months)
        let currentShards = capacity.shardShares.count
        let largerShardCounts = (currentShards...max(currentShards, Self.maxShards)).dropFirst()
        let sufficientShards = largerShardCounts.first { shards in
            // Model more shards as today's shards with proportionally less workload, plus a safety margin.
            let loadFactor = ServerSizes.memoryMargin * Double(currentShards) / Double(shards)
            return Self.limits(of: capacity, demand.scaled(by: loadFactor)).allSatisfy { $0.ratio <= 1 }
        }
        guard let sufficientShards else { return nil }
        let isFullByThen = memoryLimits.contains { $0.isReached(within: report.months) }
        let sizingKeepsShardCount = report.sizing?[.shards]?.needed == Double(currentShards)
        self.capacity = capacity
        sizing = isFullByThen && sizingKeepsShardCount ? report.sizing : nil
        shardsToday = currentShards
        shardsNeeded = sufficientShards
    }

    private static func limits(of capacity: CapacityModel, _ workload: Demand) -> [LimitUse] {
        capacity.limits(workload, .server).filter { limitNames.contains($0.name) }
    }

    var all: [CapacityCure] { [moreMemory, moreShards] }

    private var model: SystemModel { capacity.model }

    /// A server's memory limit, or its maxmemory if there is no limit, in bytes.
    private var serverMemory: Double { capacity.site.memoryLimit ?? capacity.directives.maxMemory }

    /// The time to replace one pod; 0 without Kubernetes.
    private var podSeconds: Double {
        model.kubernetes.map { Double(PodReplacementTime(model, $0).all) / 1e9 / Double(model.shape.nodes) } ?? 0
    }

    /// Raises each server's memory to the size that `sizing` needs. Without one, it adds as much as `moreShards` does.
    private var moreMemory: CapacityCure {
        func raised(_ size: Double, isLimit: Bool) -> Double {
            if let needed = sizing?[isLimit ? .memoryLimit : .maxMemory]?.needed { return needed }
            let scaled: Double = size * Double(shardsNeeded) / Double(shardsToday)
            return (scaled / Self.memoryStep).rounded(.up) * Self.memoryStep
        }
        let newServerMemory = raised(serverMemory, isLimit: capacity.site.memoryLimit != nil)
        let servers = model.shape.nodes
        let added = max(0, newServerMemory - serverMemory) * Double(servers)
        let resyncSeconds = model.environment.process.fullCopy.mean / 1e9
        let purchase = "\(KubernetesUnits.bytes(newServerMemory)) for each of \(servers) servers"
        let cure = CapacityCure(
            id: .moreMemory, shards: shardsToday, serverMemory: newServerMemory, addedMemory: added,
            order: added > 0 ? purchase : "nothing: raise maxmemory",
            seconds: model.kubernetes == nil ? 0 : (Double(servers) * (podSeconds + resyncSeconds)).rounded(),
            risk: riskOfMoreMemory)
        return addingExhaustionDate(cure) { workload in
            Self.limits(of: capacity, workload).contains { limit in
                limit.use > raised(limit.capacity, isLimit: limit.name == "memory.limit")
            }
        }
    }

    private var riskOfMoreMemory: String {
        guard model.kubernetes != nil else { return "later resyncs take longer" }
        guard model.conf.appendOnly || model.conf.savePoints else { return "a plain rollout loses all keys" }
        return model.shape.isReplicated ? "each pod restarts and resyncs" : "each restart stops writes"
    }

    private var moreShards: CapacityCure {
        let addedShards = shardsNeeded - shardsToday
        let addedServers = addedShards * (1 + model.shape.replicasPerMaster)
        let method = MigrationMethod(model.engine.version)
        let slotsToMove = SlotLayout.slotCount * addedShards / shardsNeeded
        let moveSeconds = ReshardingTime(model).seconds(toMove: slotsToMove, method, masters: shardsNeeded)
        let workerCount = ClusterState(model).usableWorkers.count
        // With the masters spread evenly, no worker may have more of them than the quorum can lose.
        func quorumSurvivesWorkerLoss(masters: Int) -> Bool { masters <= Quorum(of: masters).tolerated * workerCount }
        let needsWorker =
            quorumSurvivesWorkerLoss(masters: shardsToday) && !quorumSurvivesWorkerLoss(masters: shardsNeeded)
        let cure = CapacityCure(
            id: .moreShards, shards: shardsNeeded, serverMemory: serverMemory,
            addedMemory: serverMemory * Double(addedServers),
            order: "\(Phrase.count(addedServers, "more server")) of \(KubernetesUnits.bytes(serverMemory))"
                + (needsWorker ? ", 1 worker" : ""),
            seconds: (podSeconds + moveSeconds).rounded(),
            risk: method == .keyByKey ? "a failure leaves a slot open" : "a failure restarts the move")
        return addingExhaustionDate(cure) { workload in
            let resharded = workload.scaled(by: Double(shardsToday) / Double(shardsNeeded))
            return Self.limits(of: capacity, resharded).contains { $0.ratio > 1 }
        }
    }

    /// Adds the time at which the servers are full again despite the cure.
    private func addingExhaustionDate(_ cure: CapacityCure, isFull: (Demand) -> Bool) -> CapacityCure {
        var cure = cure
        let months = LimitForecast.firstMonth { isFull(capacity.demand.after(months: $0)) }
        cure.months = months?.rounded(decimals: 1)
        cure.date = months.flatMap { capacity.demand.asOf?.adding(months: $0) }.map { "\($0)" }
        return cure
    }
}
