package import Capacity
import Clients
import RedisCluster
import Statistics
import Survival
package import SystemModel

/// A change that clears every limit.
package struct SizeOption {
    package internal(set) var change: SizeChange
    /// The changed cluster.
    package let model: CapacityModel
    /// False if it has too many pods to schedule, so that only its servers and their storage were judged.
    package let isReadBack: Bool
    /// The months until it reaches a limit; nil beyond 50 years.
    package internal(set) var months: Double?
    /// The multiple of the planned workload at which it does.
    package internal(set) var factor: Double
    /// With another seed, it might miss its margin on the latency.
    var isNearLatencyLimit: Bool = false
    /// The events that are worse than today.
    package internal(set) var regressions: [EventRegression] = []
    /// The events that would stop recovering with fewer workers.
    var protectedEvents: [FaultKind] = []
}

/// Reads a changed cluster back, judges it like any other, and raises the sizes that still fall short.
struct OptionCheck {
    enum Verdict {
        case passed(SizeOption)
        /// It meets the latency target, but with slightly less than the margin.
        case narrow(SizeOption)
        /// The limits are empty if it has failed for another reason, such as a pod without a worker.
        case failed([LimitUse])
    }

    let today: SizeComparison
    let months: Double
    /// The workload at its largest within `months`. Its `headroom` is the margin to keep.
    var amounts: Demand
    var aim = SizeSearch.Aim.fit
    /// The names of the limits that no size lifts, and that are left out.
    var ignored: Set<LimitUse.Name> = []
    let zoneCount: Int
    /// The workers whose drain leaves a pod Pending today; nil if that is unknown.
    let undrainable: Set<String>?
    let shouldStop: () -> Bool
    /// A master with more requests per second, including the margin, is not worth a test of its latency.
    var maxRequests = Double.infinity
    /// The most shards that have missed the latency target in a simulation.
    private(set) var mostSlowShards: Int
    private(set) var readError: String?
    let latency: LatencyCheck
    let latencyLimit: LimitForecast?
    /// Reads the cluster with further words for `--set`.
    private let read: ([String]) throws -> SystemModel
    private let survivesWorkerLoss: Bool
    private let survivesZoneLoss: Bool

    private static let maxRepairs = 16
    /// Scheduling more pods takes too long.
    private static let maxScheduledPods = 100

    init(
        _ plan: CapacityPlan, months: Double, shouldStop: @escaping () -> Bool,
        read: @escaping ([String]) throws -> SystemModel
    ) {
        let model = plan.model
        today = SizeComparison(model)
        self.months = months
        self.shouldStop = shouldStop
        self.read = read
        amounts = model.demand.largest(within: months)
        zoneCount = model.model.zones.count
        mostSlowShards = model.shardShares.count
        latency = LatencyCheck(seed: plan.seed, runCount: plan.runCount, shouldStop: shouldStop)
        latencyLimit = plan.verdict.requests?.limit
        undrainable = model.undrainableWorkers
        survivesZoneLoss = model.model.survivesZoneLoss
        survivesWorkerLoss = model.model.survivesWorkerLoss
        // Today's bound holds for other shards only if a busy thread sets it, not a CPU limit, forks or the storage.
        guard let factor = latencyLimit?.factor, model.site.coreShare >= 1, model.site.coreLimit ?? 2 >= 2,
            let saturating = model.loadSetup(model.demand)?.saturatingFactor, factor > saturating / 2
        else { return }
        maxRequests = factor * model.busiestRequests(model.demand) * tolerance
    }

    /// An option that misses its margin on the latency by up to this factor is still listed.
    private var tolerance: Double { 1 + min(amounts.headroom, LatencyCheck.noise) }

    // MARK: Formulas

    func sketch(shards: Int, sizes: Sizes = [:]) -> CapacityModel {
        let model = today.model
        let shape = ClusterShape(masters: shards, replicasPerMaster: model.model.shape.replicasPerMaster)
        return CapacityModel(
            sketchOf: model.model, shape: shape, directives: model.directives,
            demand: model.demand.rebalanced(from: model.model, to: shards), sizes: sizes)
    }

    /// A cache that is to keep all its keys is sized like a store.
    func forSizing(_ model: CapacityModel) -> CapacityModel {
        guard aim == .keepAllKeys else { return model }
        var directives = model.directives
        directives.maxMemoryPolicy = "noeviction"
        return CapacityModel(
            model.model, directives: directives, volumeBytes: model.volumeBytes.map { Int($0) }, demand: model.demand,
            isSketch: true)
    }

    /// The limits that the servers of these shards exceed whatever their sizes and workers.
    func obstacles(in model: CapacityModel) -> [LimitUse] {
        let padded = amounts.withHeadroom
        var limits = exceeded(in: model, at: padded, [.server, .storage]).filter { limit in
            // A thread that lacks only CPU can get more.
            if limit.name == .thread { return limit.use > 1 || model.site.coreShare >= 1 }
            return SizedResource(setting: limit) == nil || !limit.use.isFinite
        }
        if limits.isEmpty, amounts.source(of: "writes") == nil {
            // The default rate is that of each master, so more shards are read back with more writes.
            var assumed: Demand = today.model.demand
            assumed.writes.value *= Double(model.shardShares.count) / Double(today.model.shardShares.count)
            limits = exceeded(in: model, at: assumed, [.storage]).filter { $0.name == .storageBandwidth }
        }
        let bytes = model.uses(padded).map { max($0.network.sent, $0.network.received) }.max() ?? 0
        if limits.isEmpty, bytes > amounts.hardware.workerBandwidth {
            limits += exceeded(in: model, at: padded, [.worker]).filter { SizedResource(setting: $0) == .workers }
        }
        if model.busiestRequests(padded) > maxRequests, let limit = latencyLimit?.limit, counts(limit) {
            limits.append(limit)
        }
        return limits
    }

    /// Whether fewer shards meet the latency target even at the low end of its range. Nobody has to shrink a cluster,
    /// so the estimate of the thread's speed alone does not justify it.
    func surelyMeetsLatency(withShards shards: Int) -> Bool {
        guard let lowest = latencyLimit?.factorInterval?.low else { return true }
        let requests = sketch(shards: shards).busiestRequests(amounts)
        return requests <= lowest * today.model.busiestRequests(today.model.demand)
    }

    /// Some numbers of masters lose their majority with a zone, however they are spread.
    func keepsZones(_ shards: Int) -> Bool {
        !today.model.model.shape.isReplicated || WorkerNeeds.keepsQuorum(masters: shards, spreadOver: zoneCount)
            || !WorkerNeeds.keepsQuorum(masters: today.model.shardShares.count, spreadOver: zoneCount)
    }

    private func counts(_ limit: LimitUse) -> Bool {
        (limit.kind != .eviction || aim != .fit) && !ignored.contains(limit.name)
    }

    func exceeded(in model: CapacityModel, at amounts: Demand, _ groups: [CapacityModel.LimitGroup])
        -> [LimitUse]
    {
        groups.flatMap { model.limits(amounts, $0) }.filter { $0.ratio > 1 && counts($0) }
    }

    // MARK: Reading back

    /// A change with the cluster that results from it.
    typealias Candidate = (change: SizeChange, model: CapacityModel, isReadBack: Bool)

    mutating func judge(_ proposal: SizeChange) -> Verdict {
        var change = proposal
        var limits: [LimitUse] = []
        var (lastSizes, lastLimits): (Sizes, [LimitUse]) = ([:], [])
        for _ in 0..<Self.maxRepairs where !shouldStop() {
            guard let (model, isReadBack) = cluster(after: change) else {
                guard today.model.site.isBare, change.sizes[.workers] != nil, !change.impliesWorkers else { break }
                change.impliesWorkers = true
                continue
            }
            if isReadBack, lacksWorkers(model) {
                guard addWorkers(to: &change, in: model, factor: 1) else { return .failed([]) }
                continue
            }
            limits = shortages(of: (change, model, isReadBack))
            guard limits.isEmpty else {
                // A size that the input does not take can't be repaired by raising it again.
                guard model.sizes != lastSizes || limits != lastLimits else { break }
                (lastSizes, lastLimits) = (model.sizes, limits)
                let before = change.sizes
                repair(&change, in: model, for: limits)
                guard change.sizes != before else { break }
                continue
            }
            // Finishing reads the input many times, and does not lower the latency.
            let candidate: Candidate = (change, model, isReadBack)
            let option: SizeOption = option(isTooSlow(model) ? candidate : finished(candidate))
            // A CPU limit throttles the thread, and shares its time with a child process.
            let moreCores = model.site.coreLimit.flatMap { limit in [1.0, 2].first { $0 > limit } }
            let verdict: Verdict = judgeLatency(of: option, setsBound: moreCores == nil)
            if case .passed = verdict { return verdict }
            guard let moreCores else { return verdict }
            change.sizes[.cpuLimit] = moreCores
            change.sizes = change.sizes.consistent(with: today.sizes)
        }
        return .failed(limits)
    }

    /// Whether it misses the latency target by so much that it is not even listed.
    private func isTooSlow(_ model: CapacityModel) -> Bool {
        guard let latencyLimit, !ignored.contains(.latency) else { return false }
        if latencyLimit.isExceeded, latency.clearlyMisses(model, at: amounts) { return true }
        let needed: Double = 1 + amounts.headroom
        let enough = LatencyCheck.Reach(factor: needed, months: months)
        return latency.reach(of: model, at: amounts, in: months, upTo: enough).factor * tolerance < needed
    }

    /// The change exactly as it is, if it passes every test but that of the latency.
    mutating func passing(_ change: SizeChange) -> Candidate? {
        guard !shouldStop(), let (model, isReadBack) = cluster(after: change),
            shortages(of: (change, model, isReadBack)).isEmpty, !isReadBack || !lacksWorkers(model)
        else { return nil }
        return (change, model, isReadBack)
    }

    private func groups(of candidate: Candidate) -> [CapacityModel.LimitGroup] {
        candidate.isReadBack ? CapacityModel.LimitGroup.allCases : [.server, .worker, .storage]
    }

    /// A larger workload can need less, as when a cache is full and its tables stop doubling.
    func shortages(of candidate: Candidate) -> [LimitUse] {
        let workloads: [Demand] = [amounts.withHeadroom, amounts, candidate.model.demand]
        return workloads.lazy.map { exceeded(in: candidate.model, at: $0, groups(of: candidate)) }.first { !$0.isEmpty }
            ?? []
    }

    /// Adds the time and the margin that the formulas allow.
    func option(_ candidate: Candidate) -> SizeOption {
        let (change, model, isReadBack) = candidate
        let months: Double? = LimitForecast.firstMonth {
            !exceeded(in: model, at: model.demand.after(months: $0), groups(of: candidate)).isEmpty
        }
        let factor: Double? = Bisection.first(in: 1...1e6, within: 1.002) {
            !exceeded(in: model, at: amounts.withClients(times: $0), groups(of: candidate)).isEmpty
        }
        return SizeOption(
            change: change, model: model, isReadBack: isReadBack, months: months,
            factor: (factor ?? .infinity) / 1.002)
    }

    /// - Parameter setsBound: whether a miss rules out other candidates with as many requests for a master.
    private mutating func judgeLatency(of original: SizeOption, setsBound: Bool) -> Verdict {
        guard original.months ?? .infinity > months else { return .failed([]) }
        guard let latencyLimit, !ignored.contains(.latency) else { return .passed(original) }
        var option: SizeOption = original
        let reach = latency.reach(
            of: option.model, at: amounts, in: months, upTo: .init(factor: option.factor, months: option.months))
        let needed: Double = 1 + amounts.headroom
        option.factor = min(option.factor, reach.factor)
        option.months = [option.months, reach.months].compactMap(\.self).min()
        option.isNearLatencyLimit = reach.factor < needed * (1 + LatencyCheck.noise)
        if reach.factor >= needed { return .passed(option) }
        let isNarrow: Bool = reach.factor * tolerance >= needed
        mostSlowShards = max(mostSlowShards, option.model.shardShares.count)
        if setsBound {
            let bound: Double = requestBound(after: option.model, missedAt: reach.factor, today: latencyLimit)
            maxRequests = min(maxRequests, isNarrow ? bound : bound * tolerance)
        }
        return isNarrow ? .narrow(option) : .failed([latencyLimit.limit])
    }

    /// The most requests per second for a master that are worth a test, after a cluster has missed the latency target.
    ///
    /// - Parameter factor: the multiple of the planned requests up to which that cluster meets the target.
    private mutating func requestBound(after slow: CapacityModel, missedAt factor: Double, today limit: LimitForecast)
        -> Double
    {
        let shards: Int = slow.shardShares.count
        let requests: Double = slow.busiestRequests(amounts)
        let hasGained: Bool = factor * amounts.requests > limit.factor * today.model.demand.requests
        let extrapolated: Double = hasGained || shards < 2 * today.model.shardShares.count ? factor * requests : 0
        // A far miss is no basis for extrapolation: the pauses of forks shrink with a master's data, not its requests.
        guard extrapolated < requests / 2, let fast = fastSketch(doubling: shards) else { return extrapolated }
        return max(extrapolated, fast.busiestRequests(amounts.withHeadroom))
    }

    /// Doubles the shards until a short run meets the latency target. Nil if none does, or if the first does already,
    /// so that the cause is one that a sketch lacks.
    private mutating func fastSketch(doubling slowShards: Int) -> CapacityModel? {
        var shards: Int = slowShards
        while !shouldStop() {
            let model: CapacityModel = sketch(shards: shards)
            if latency.roughlyMeets(model, at: amounts) { return shards > slowShards ? model : nil }
            mostSlowShards = max(mostSlowShards, shards)
            guard shards < SizeBounds.shards else { break }
            shards = min(2 * shards, SizeBounds.shards)
        }
        return nil
    }

    mutating func cluster(after change: SizeChange) -> (model: CapacityModel, isReadBack: Bool)? {
        let words = change.words(for: today.model)
        guard !words.isEmpty else { return (today.model, true) }
        let isTooLarge = today.servers(after: change) > max(Self.maxScheduledPods, 2 * today.model.model.shape.nodes)
        if isTooLarge {
            return (sketch(shards: today.shards(after: change), sizes: today.sizes.changed(by: change.sizes)), false)
        }
        do { return CapacityModel(try read(words)).map { ($0, true) } } catch {
            readError = readError ?? "\(error)"
            return nil
        }
    }

    /// Room for a drain is no reason to buy workers, but a smaller cluster must keep it.
    func lacksWorkers(_ model: CapacityModel) -> Bool {
        lacksRoom(model) || !fatalLosses(in: model).isEmpty || (aim == .shrink && strandsPods(model))
    }

    /// Whether more pods stay Pending than today.
    func lacksRoom(_ model: CapacityModel) -> Bool {
        func pending(_ model: CapacityModel) -> Int { model.site.servers.count { $0.worker == nil } }
        return pending(model) > pending(today.model)
    }

    /// The first of the losses of a worker and of a zone that has become fatal.
    func fatalLosses(in model: CapacityModel) -> [FaultKind] {
        if survivesWorkerLoss, !model.model.survivesWorkerLoss { return [.loseWorker] }
        return survivesZoneLoss && !model.model.survivesZoneLoss ? [.loseZone] : []
    }

    /// Whether a drain leaves a pod Pending, although it does not today.
    func strandsPods(_ model: CapacityModel) -> Bool {
        guard let undrainable, let after = model.undrainableWorkers else { return false }
        if undrainable.isEmpty { return !after.isEmpty }
        // If some drains leave a pod Pending today, that of a new or an empty worker may do so too.
        let site: ClusterSite = today.model.site
        return !after.subtracting(undrainable).isDisjoint(
            with: site.servers.compactMap(\.worker).map { site.workers[$0].name })
    }

    /// A worker for each server, and a spare one in evenly filled zones.
    func mostWorkers(for model: CapacityModel) -> Int { model.site.servers.count + max(1, 2 * zoneCount - 1) }

    /// False if no further worker could help.
    private func addWorkers(to change: inout SizeChange, in model: CapacityModel, factor: Double) -> Bool {
        let count = model.sizes[.workers] ?? 1
        let most = Double(mostWorkers(for: model))
        guard count < most else { return false }
        change.sizes[.workers] = min(most, max(count + 1, (count * factor).rounded(.up)))
        return true
    }

    /// Raises the size behind each limit.
    private func repair(_ change: inout SizeChange, in model: CapacityModel, for limits: [LimitUse]) {
        let sizes = model.sizes
        let needs = ServerNeeds(forSizing(model), for: amounts, over: sizes, keepsMargin: true)
        var raised = required(of: needs).filter { $0.key != .backlog }
        let canSpread = sizes[.workers, default: 0] < Double(model.site.servers.count)
        let replacesWorkers = SizedResource.ofWorker.contains { change.sizes[$0] != nil }
        var spread: Double?
        for limit in limits where limit.ratio.isFinite {
            let factor = max(1.05, limit.ratio)
            switch SizedResource(setting: limit) {
            case nil: break
            case .shards:
                guard model.site.coreShare < 1 else { break }
                if sizes[.cpuLimit, default: 1] < 1 { raised[.cpuLimit] = 1 } else { raised[.cpuRequest] = 1 }
            case .workers: spread = max(spread ?? 1, factor)
            case let resource? where SizedResource.ofWorker.contains(resource):
                guard replacesWorkers || !canSpread else {
                    spread = max(spread ?? 1, factor)
                    break
                }
                let unit: Double = resource == .workerCores ? 1 : 0x1p30
                raised[resource] = ((sizes[resource] ?? limit.use) * factor / unit).rounded(.up) * unit
            case let resource? where raised[resource] == nil:
                raised[resource] = sizes[resource].map { size in
                    resource == .maxClients ? (size * factor).rounded(.up) : ServerSizes.rounded(size * factor)
                }
            default: break
            }
        }
        if let request = raised[.memoryRequest] ?? raised[.maxMemory],
            request > raised[.memoryLimit] ?? sizes[.memoryLimit] ?? .infinity
        {
            raised[.memoryLimit] = request
        }
        change.sizes = change.sizes.merging(raised, uniquingKeysWith: max).consistent(with: today.sizes)
        // Larger pods may need larger workers.
        let room = WorkerNeeds(today.model).running(
            needs, sized: today.sizes.changed(by: change.sizes), bandwidth: amounts.hardware.workerBandwidth)
        if replacesWorkers || !canSpread {
            let larger = room.change(toExactly: Int(sizes[.workers] ?? 1))
            change.sizes.merge(larger, uniquingKeysWith: max)
        }
        if let spread, canSpread { _ = addWorkers(to: &change, in: model, factor: spread) }
    }
}

extension CapacityModel {
    /// The requests per second of the busiest master.
    package func busiestRequests(_ amounts: Demand) -> Double {
        uses(amounts).filter(\.server.isMaster).map { $0.reads + $0.writes }.max() ?? 0
    }
}
