import RedisCluster
import SystemModel

/// Builds the rows of a `Sizing`: for each resource, today's size and the size that lasts for `months`. The servers'
/// rows must be added first, because those of the workers depend on them.
struct SizeTable {
    private(set) var sizes: [Sizing.Size] = []
    /// The recommended sizes of one server, with their margins.
    let wanted: ServerSizes
    private let shards: ShardCount
    private let limits: [LimitForecast]
    private let months: Double
    private let model: CapacityModel
    /// The model with the needed backlog and replica buffer, and its servers under the workload.
    private let resized: CapacityModel
    private let uses: [ServerUse]

    /// - Parameter limits: the earliest first.
    init(_ model: CapacityModel, shards: ShardCount, limits: [LimitForecast], months: Double) {
        self.model = model
        self.shards = shards
        self.limits = limits
        self.months = months
        let advised = ServerSizes(model, for: shards.amounts)
        // A larger backlog is optional. Keep today's if the cluster reaches no limit, but would with the larger one.
        let withBacklog = model.withAtLeast(backlog: advised.backlog ?? 0, replicaBuffer: 0)
        let keepsBacklog =
            !limits.contains { $0.isReached(within: months) }
            && withBacklog.limits(shards.amounts).contains { $0.ratio > 1 }
        wanted = keepsBacklog ? ServerSizes(model, for: shards.amounts, backlogSeconds: 0) : advised
        resized = model.withAtLeast(backlog: wanted.backlog ?? 0, replicaBuffer: wanted.replicaBuffer ?? 0)
        uses = resized.uses(shards.amounts)
    }

    /// The number of servers with the needed shards.
    var servers: Int { Self.divideRoundingUp(shards.needed * uses.count, by: shards.today) }

    private static func divideRoundingUp(_ count: Int, by divisor: Int) -> Int { (count + divisor - 1) / divisor }

    /// Adds a row. Today's size is enough if it holds the use, even without a margin.
    ///
    /// - Parameters:
    ///   - use: the use in the resized cluster.
    ///   - wanted: the use with a margin.
    ///   - names: the names of the limits that today's size sets.
    private mutating func add(
        _ resource: Sizing.Resource, today: Double?, use: Double, wanted: Double, limits names: [String] = []
    ) {
        // The margin alone never makes a resource grow.
        var needed = wanted
        if let today, use <= today { needed = min(today, wanted) }
        let resourceLimits = limits.filter { names.contains($0.limit.name) }
        let reachesLimit = resourceLimits.contains { $0.isReached(within: months) }
        let isShort = needed > (today ?? .infinity)
        let cause: Sizing.Cause? =
            switch (reachesLimit, isShort) {
            case (true, false): .moreShards
            case (false, true): [.backlog, .cpuRequest, .shards].contains(resource) ? .advice : .otherSizes
            default: nil
            }
        sizes.append(
            Sizing.Size(
                resource: resource, today: today, needed: needed, limits: resourceLimits, cause: cause,
                lacksMargin: needed < wanted))
    }

    private func needed(_ resource: Sizing.Resource) -> Double? { sizes.first { $0.resource == resource }?.needed }

    // MARK: Each server

    mutating func addServerSizes() {
        let site = model.site
        let directives = model.directives
        let peak = uses.largest(\.largest.resident)
        // Kubernetes refuses a limit below the request, and no patch lowers the request.
        let wantedLimit = max(wanted.memoryLimit, site.memoryRequest ?? 0)
        add(.memoryLimit, today: site.memoryLimit, use: peak, wanted: wantedLimit, limits: ["memory.limit"])
        let limit = needed(.memoryLimit) ?? .infinity
        if !site.isBare {
            let request = min(wanted.memoryRequest, limit)
            add(.memoryRequest, today: site.memoryRequest, use: peak, wanted: request, limits: ["memory.request"])
            // The request depends on the limit, but is listed before it.
            sizes.swapAt(0, 1)
        }
        add(
            .maxMemory, today: directives.maxMemory > 0 ? directives.maxMemory : nil,
            use: min(uses.largest(\.memory.used), resized.evictsEnough(uses) ? directives.maxMemory : .infinity),
            wanted: min(wanted.maxMemory, limit), limits: ["memory.maxmemory", "memory.withoutTTL"])
        addReplicationSizes()
        addProcessorSizes()
        if let volume = wanted.volume {
            let files = uses.largest(\.files.peak)
            add(.volume, today: model.volumeBytes, use: files, wanted: volume, limits: ["storage.volume"])
        }
    }

    private mutating func addReplicationSizes() {
        guard let backlog = wanted.backlog, let buffer = wanted.replicaBuffer else { return }
        // Neither is ever lowered: bursts of writes are larger than the average.
        let currentBacklog = Double(model.model.conf.replicationBacklogBytes)
        let stream = uses.largest(\.memory.streamPerSecond) * ServerSizes.backlogSeconds
        add(.backlog, today: currentBacklog, use: min(stream, backlog), wanted: max(backlog, currentBacklog))
        guard let limit = model.limits(shards.amounts, .server).first(where: { $0.name == "resync.buffer" }) else {
            return
        }
        // A long resync may exceed the soft limit although it stays below the hard one.
        let hardLimit = model.directives.replicaBufferHard
        let softLimit = model.directives.replicaBufferSoft
        let softLimitApplies = hardLimit == 0 || (limit.ratio > 1 && limit.use <= hardLimit)
        let today = softLimitApplies ? softLimit : hardLimit
        add(
            .replicaBuffer, today: today, use: today * limit.ratio, wanted: max(buffer, today),
            limits: ["resync.buffer"])
    }

    private mutating func addProcessorSizes() {
        let site = model.site
        // A thread takes more than it needs for its throughput, and a limit below that throttles it in each period.
        let threadUtilisation = uses.largest(\.mainThread.cores)
        func roundedUp(_ cores: Double) -> Double { (cores * 10).rounded(.up) / 10 }
        let limit = site.coreLimit.map { current in
            threadUtilisation <= current
                ? current : max(current, min(1, roundedUp(threadUtilisation / SizeBounds.thread)))
        }
        let request = max(wanted.cores, roundedUp(threadUtilisation))
        add(.cpuRequest, today: site.coreRequest, use: threadUtilisation, wanted: min(request, limit ?? .infinity))
        // A limit is never lowered: a child process that writes a snapshot uses what the server leaves.
        guard let today = site.coreLimit, let limit else { return }
        let limitThrottlesThread = today < 1 && site.coreShare >= today
        add(
            .cpuLimit, today: today, use: threadUtilisation, wanted: limit,
            limits: limitThrottlesThread ? [LimitUse.threadName] + (limit > today ? [LimitUse.latencyName] : []) : [])
    }

    mutating func addShards() {
        let needed = Double(shards.needed)
        add(.shards, today: Double(shards.today), use: needed, wanted: needed, limits: shards.limitNames)
    }

    // MARK: Workers

    private typealias Usage = (use: Double, capacity: Double)
    private static let mebibyte: Double = 0x1p20
    private static let gibibyte: Double = 0x1p30

    /// Workers grow with their servers, and new shards get new workers. Returns the most servers on one worker.
    mutating func addWorkerSizes() -> Int {
        let site = model.site
        let workersToday = max(1, model.usedWorkers(uses).count)
        let memoryPerServer = needed(site.isBare ? .memoryLimit : .memoryRequest) ?? 0
        let coresPerServer = needed(.cpuRequest) ?? 0
        let proportionalWorkers = Self.divideRoundingUp(workersToday * shards.needed, by: shards.today)
        var workers = proportionalWorkers
        var serversPerWorker = resized.maxServersPerWorker(shards.amounts)
        let maxBytes = max(
            Double(SizeBounds.workerGibibytes) * Self.gibibyte, site.workers.compactMap(\.memoryBytes).max() ?? 0)
        func exceedsLargestWorker(_ servers: Int) -> Bool {
            Double(servers) * memoryPerServer > maxBytes
                || Double(servers) * coresPerServer > Double(SizeBounds.workerCores)
        }
        while serversPerWorker > 1, exceedsLargestWorker(serversPerWorker) {
            workers += 1
            // The servers must still fit after one worker is lost.
            serversPerWorker = Self.divideRoundingUp(servers, by: workers - 1)
        }
        add(.workers, today: Double(workersToday), use: Double(workers), wanted: Double(workers))
        let workerLimits = [CapacityModel.LimitGroup.worker, .workerLost, .storage].flatMap {
            resized.limits(shards.amounts, $0)
        }
        func addRow(_ resource: Sizing.Resource, _ names: [String], wanted: Double, requested: [Usage] = []) {
            let used: [Usage] = workerLimits.filter { names.contains($0.name) }.map { ($0.use, $0.capacity) }
            let tightest = (used + requested).max { $0.use / $0.capacity < $1.use / $1.capacity }
            var use = wanted
            // Today's loads apply only if the servers are spread as they are today.
            if workers == proportionalWorkers, let tightest { use = tightest.use }
            add(resource, today: tightest?.capacity, use: use, wanted: max(wanted, use.rounded(.up)), limits: names)
        }
        let roundingUnit = memoryPerServer * Double(serversPerWorker) < Self.gibibyte ? Self.mebibyte : Self.gibibyte
        addRow(
            .workerMemory, ["memory.worker", "memory.workerLost"],
            wanted: (Double(serversPerWorker) * memoryPerServer / roundingUnit).rounded(.up) * roundingUnit,
            requested: requestedMemory)
        // One more core is for a child process that writes a snapshot.
        addRow(.workerCores, ["cpu.worker"], wanted: (Double(serversPerWorker) * coresPerServer).rounded(.up) + 1)
        if site.isBare, !site.onNFS, let volume = wanted.volume {
            addRow(.workerDisk, ["storage.disk"], wanted: Double(serversPerWorker) * volume)
        }
        return serversPerWorker
    }

    /// If the memory request rises: each worker's total requests, and the memory that it has for them.
    private var requestedMemory: [Usage] {
        guard let request = needed(.memoryRequest), request > (model.site.memoryRequest ?? 0) else { return [] }
        return model.site.workers.enumerated().compactMap { index, worker in
            let pods = model.site.servers.count { $0.worker == index }
            guard pods > 0, let capacity = worker.room else { return nil }
            return (use: Double(pods) * request, capacity: capacity)
        }
    }
}
