import Assessment
import Capacity
import DiscreteEvent
import RedisCluster
import RolloutSimulation
import Rollouts
import Survival
import SystemModel
import Wording

@testable import Results

/// More memory and more shards, side by side, for a cluster whose servers run out of memory.
struct CapacityCures {
    private let capacity: CapacityModel
    /// Nil if the servers are not full by the requested time, so that the sizing changes nothing.
    private let sizing: Sizing?
    /// The numbers of shards before and after.
    private let today: Int
    private let shards: Int

    private static let limitNames: [String] = ["memory.limit", "memory.maxmemory"]
    private static let maxShards: Int = 1000

    /// Nil unless the servers' memory is full by the requested time, or within a year.
    init?(_ report: CapacityReport) {
        let limits = report.plan.limits.filter { Self.limitNames.contains($0.limit.name) }
        // A cache whose keys never expire fills any memory that it gets.
        let curable = limits.filter { $0.limit.kind != .eviction || !$0.isExceeded || report.demand.lifetime != nil }
        guard curable.contains(where: { $0.months ?? .infinity <= max(12, report.months) }) else { return nil }
        let (capacity, demand) = (report.plan.model, report.demand.largest(within: report.months))
        let today = capacity.shardShares.count
        let fitting = (today...max(today, Self.maxShards)).dropFirst().first { shards in
            let share = ServerSizes.memoryMargin * Double(today) / Double(shards)
            return Self.limits(of: capacity, demand.scaled(by: share)).allSatisfy { $0.ratio <= 1 }
        }
        guard let fitting else { return nil }
        let isSized =
            limits.contains { $0.isReached(within: report.months) } && report.sizing?[.shards]?.needed == Double(today)
        (self.capacity, sizing, self.today, shards) = (capacity, isSized ? report.sizing : nil, today, fitting)
    }

    private static func limits(of capacity: CapacityModel, _ amounts: Demand) -> [LimitUse] {
        capacity.limits(amounts, .server).filter { limitNames.contains($0.name) }
    }

    var all: [CapacityCure] { [moreMemory, moreShards] }

    private var model: SystemModel { capacity.model }

    private var serverMemory: Double { capacity.site.memoryLimit ?? capacity.directives.maxMemory }

    private var podSeconds: Double {
        model.kubernetes.map { Double(PodReplacementTime(model, $0).all) / 1e9 / Double(model.shape.nodes) } ?? 0
    }

    /// Without a sizing, it adds as much memory as the other cure.
    private var moreMemory: CapacityCure {
        func raised(_ size: Double, isLimit: Bool) -> Double {
            sizing?[isLimit ? .memoryLimit : .maxMemory]?.needed
                ?? (size * Double(shards) / Double(today) / 0x1p26).rounded(.up) * 0x1p26
        }
        let (each, servers) = (raised(serverMemory, isLimit: capacity.site.memoryLimit != nil), model.shape.nodes)
        let added = max(0, each - serverMemory) * Double(servers)
        let resync = model.environment.process.fullCopy.mean / 1e9
        let restarts = model.shape.isReplicated ? "each pod restarts and resyncs" : "each restart stops writes"
        let risk = model.conf.appendOnly || model.conf.savePoints ? restarts : "a plain rollout loses all keys"
        let cure = CapacityCure(
            id: .moreMemory, shards: today, serverMemory: each, addedMemory: added,
            order: added > 0
                ? "\(KubernetesUnits.bytes(each)) for each of \(servers) servers" : "nothing: raise maxmemory",
            seconds: model.kubernetes == nil ? 0 : (Double(servers) * (podSeconds + resync)).rounded(),
            risk: model.kubernetes == nil ? "later resyncs take longer" : risk)
        return dated(cure) { amounts in
            Self.limits(of: capacity, amounts).contains {
                $0.use > raised($0.capacity, isLimit: $0.name == "memory.limit")
            }
        }
    }

    private var moreShards: CapacityCure {
        let servers = (shards - today) * (1 + model.shape.replicasPerMaster)
        let method = MigrationMethod(model.engine.version)
        let slots = SlotLayout.slotCount * (shards - today) / shards
        let workers = ClusterState(model).usableWorkers.count
        let losesQuorum = [today, shards].map { $0 > Quorum(of: $0).tolerated * workers } == [false, true]
        let cure = CapacityCure(
            id: .moreShards, shards: shards, serverMemory: serverMemory, addedMemory: serverMemory * Double(servers),
            order: "\(Phrase.count(servers, "more server")) of \(KubernetesUnits.bytes(serverMemory))"
                + (losesQuorum ? ", 1 worker" : ""),
            seconds: (podSeconds + ReshardingTime(model).seconds(toMove: slots, method, masters: shards)).rounded(),
            risk: method == .keyByKey ? "a failure leaves a slot open" : "a failure restarts the move")
        return dated(cure) { amounts in
            Self.limits(of: capacity, amounts.scaled(by: Double(today) / Double(shards))).contains { $0.ratio > 1 }
        }
    }

    private func dated(_ cure: CapacityCure, isFull: (Demand) -> Bool) -> CapacityCure {
        var cure = cure
        let months = LimitForecast.firstMonth { isFull(capacity.demand.after(months: $0)) }
        cure.months = months?.rounded(decimals: 1)
        cure.date = months.flatMap { capacity.demand.asOf?.adding(months: $0) }.map { "\($0)" }
        return cure
    }
}
