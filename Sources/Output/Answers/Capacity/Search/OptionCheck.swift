import Capacity
import RedisCluster
import Statistics
import SystemModel

/// A change that clears every limit.
struct SizeOption {
    let change: SizeChange
    /// The changed cluster.
    let model: CapacityModel
    /// False if it has too many pods to schedule, so that only its servers and their storage were judged.
    let isReadBack: Bool
    /// The months until it reaches a limit; nil beyond 50 years.
    let months: Double?
    /// The multiple of the planned workload at which it does.
    let factor: Double
}

/// Reads a changed cluster back, judges it like any other, and raises the sizes that still fall short.
struct OptionCheck {
    enum Verdict {
        case passed(SizeOption)
        /// The limits are empty if it has failed for another reason, such as a pod without a worker.
        case failed([LimitUse])
    }

    let today: SizeComparison
    let months: Double
    /// The workload at its largest within `months`. Its `headroom` is the margin to keep.
    var amounts: Demand
    var aim = SizeSearch.Aim.fit
    /// The names of the limits that no size lifts, and that are left out.
    var ignored: Set<String> = []
    let zoneCount: Int
    let shouldStop: () -> Bool
    /// The most requests per second that one master is known to answer within the latency target.
    private(set) var maxRequests = Double.infinity
    private(set) var readError: String?
    private var latency: LatencyCheck
    /// Reads the cluster with further words for `--set`.
    private let read: ([String]) throws -> SystemModel
    private let survivesWorkerLoss: Bool

    private static let maxRepairs = 8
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
        latency = LatencyCheck(plan, shouldStop: shouldStop)
        survivesWorkerLoss = model.model.survivesWorkerLoss
        // Today's bound holds for other shards only if a busy thread sets it, not a CPU limit, forks or the storage.
        guard let factor = latency.todaysLimit?.factor, model.site.coreShare >= 1, model.site.coreLimit ?? 2 >= 2,
            let saturating = model.loadSetup(model.demand)?.saturatingFactor, factor > saturating / 2
        else { return }
        maxRequests = factor * model.busiestRequests(model.demand)
    }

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
            if limit.name == LimitUse.threadName { return limit.use > 1 || model.site.coreShare >= 1 }
            return SizedResource(setting: limit) == nil || !limit.use.isFinite
        }
        let bytes = model.uses(padded).map { max($0.network.sent, $0.network.received) }.max() ?? 0
        if limits.isEmpty, bytes > amounts.hardware.workerBandwidth {
            limits += exceeded(in: model, at: padded, [.worker]).filter { SizedResource(setting: $0) == .workers }
        }
        if model.busiestRequests(padded) > maxRequests, let limit = latency.todaysLimit?.limit, counts(limit) {
            limits.append(limit)
        }
        return limits
    }

    /// Whether fewer shards meet the latency target even at the low end of its range. Nobody has to shrink a cluster,
    /// so the estimate of the thread's speed alone does not justify it.
    func surelyMeetsLatency(withShards shards: Int) -> Bool {
        guard let lowest = latency.todaysLimit?.factorInterval?.low else { return true }
        let requests = sketch(shards: shards).busiestRequests(amounts)
        return requests <= lowest * today.model.busiestRequests(today.model.demand)
    }

    private func counts(_ limit: LimitUse) -> Bool {
        (limit.kind != .eviction || aim == .keepAllKeys) && !ignored.contains(limit.name)
    }

    private func exceeded(in model: CapacityModel, at amounts: Demand, _ groups: [CapacityModel.LimitGroup])
        -> [LimitUse]
    {
        groups.flatMap { model.limits(amounts, $0) }.filter { $0.ratio > 1 && counts($0) }
    }

    // MARK: Reading back

    mutating func judge(_ proposal: SizeChange) -> Verdict {
        var change = proposal
        var limits: [LimitUse] = []
        for _ in 0..<Self.maxRepairs where !shouldStop() {
            guard let (model, isReadBack) = cluster(after: change) else {
                guard today.model.site.isBare, change.sizes[.workers] != nil, !change.impliesWorkers else { break }
                change.impliesWorkers = true
                continue
            }
            let groups = isReadBack ? CapacityModel.LimitGroup.allCases : [.server, .worker, .storage]
            let before = change.sizes
            if isReadBack, lacksWorkers(model) {
                guard addWorkers(to: &change, in: model, factor: 1) else { return .failed([]) }
                continue
            }
            limits = exceeded(in: model, at: amounts.withHeadroom, groups)
            // These forecasts are those of `--fail-on full`.
            let forecasts = limits.isEmpty ? LimitForecast.all(of: model, in: groups).filter { counts($0.limit) } : []
            limits += forecasts.filter { $0.isExceeded || $0.months ?? .infinity <= months }.map(\.limit)
            guard limits.isEmpty else {
                repair(&change, in: model, for: limits)
                guard change.sizes != before else { break }
                continue
            }
            let factor = Bisection.first(in: 1...1e6, within: 1.002) {
                !exceeded(in: model, at: amounts.withClients(times: $0), groups).isEmpty
            }
            let option = SizeOption(
                change: change, model: model, isReadBack: isReadBack, months: forecasts.compactMap(\.months).min(),
                factor: (factor ?? .infinity) / 1.002)
            if ignored.contains(LimitUse.latencyName) { return .passed(option) }
            // A CPU limit throttles the thread, and shares its time with a child process.
            let moreCores = model.site.coreLimit.flatMap { limit in [1.0, 2].first { $0 > limit } }
            switch latency.judge(option, at: amounts, findsBound: moreCores == nil) {
            case .met(let bounded): return .passed(bounded)
            case .missed(let requests):
                limits = [latency.todaysLimit?.limit].compactMap(\.self)
                if let requests { maxRequests = min(maxRequests, requests) }
                guard let moreCores else { return .failed(limits) }
                change.sizes[.cpuLimit] = moreCores
                change.sizes = change.sizes.consistent(with: today.sizes)
            }
        }
        return .failed(limits)
    }

    private mutating func cluster(after change: SizeChange) -> (model: CapacityModel, isReadBack: Bool)? {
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

    /// Whether more pods stay Pending than today, or the loss of a worker has become fatal.
    private func lacksWorkers(_ model: CapacityModel) -> Bool {
        func pending(_ model: CapacityModel) -> Int { model.site.servers.count { $0.worker == nil } }
        return pending(model) > pending(today.model) || (survivesWorkerLoss && !model.model.survivesWorkerLoss)
    }

    /// False if every server has a worker of its own already, in evenly filled zones.
    private func addWorkers(to change: inout SizeChange, in model: CapacityModel, factor: Double) -> Bool {
        let count = model.sizes[.workers] ?? 1
        let most = Double(model.site.servers.count + max(0, zoneCount - 1))
        guard count < most else { return false }
        change.sizes[.workers] = min(most, max(count + 1, (count * factor).rounded(.up)))
        return true
    }

    /// Raises the size behind each limit.
    private func repair(_ change: inout SizeChange, in model: CapacityModel, for limits: [LimitUse]) {
        let sizes = model.sizes
        let needs = ServerNeeds(forSizing(model), for: amounts, over: sizes, keepsMargin: true)
        var raised = needs.raised.filter { $0.key != .backlog }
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
    func busiestRequests(_ amounts: Demand) -> Double {
        uses(amounts).filter(\.server.isMaster).map { $0.reads + $0.writes }.max() ?? 0
    }
}

extension SystemModel {
    /// The likeliest placement, with the safest roles that it allows.
    var safestSituation: Situation {
        Situations(self).likeliest.withSafeRoles(domains: faultDomains, keepsShards: hasFixedShards)
    }

    /// Whether every slot gets a master again after the loss of any one worker, once the roles are spread safely.
    fileprivate var survivesWorkerLoss: Bool {
        guard shape.isReplicated else { return false }
        return Situations(self).likeliest.withSafeRoles(domains: [], keepsShards: hasFixedShards)
            .fatalLosses(domains: []) == 0
    }
}
