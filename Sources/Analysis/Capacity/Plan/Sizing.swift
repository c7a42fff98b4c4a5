package import SystemModel

/// The size of each resource today, and the size that lasts for `months` of growth, in bytes, cores or counts.
/// `SizeTable` computes the rows.
///
/// Normally a resource must grow if, and only if, it would fill within that time. A row's `cause` explains an
/// exception.
package struct Sizing: Sendable {
    package enum Resource: String, Sendable, CaseIterable {
        case memoryRequest = "memory.request"
        case memoryLimit = "memory.limit"
        case maxMemory = "maxmemory"
        case backlog = "repl-backlog-size"
        case replicaBuffer = "replica-buffer"
        case cpuRequest = "cpu.request"
        case cpuLimit = "cpu.limit"
        case volume, shards, workers
        case workerMemory = "worker.memory"
        case workerCores = "worker.cpu"
        case workerDisk = "worker.disk"
    }

    /// The reason for a size, if it is not the date on which the resource fills.
    package enum Cause: Sendable, Equatable {
        /// It never fills, but the cluster is safer with more.
        case advice
        /// It would fill, but more shards relieve it.
        case moreShards
        /// It would last, but has to make room for other sizes that grow.
        case otherSizes
    }

    package struct Size: Sendable {
        package let resource: Resource
        /// Nil if it is not set, or not known.
        package let today: Double?
        package let needed: Double
        /// The limits that today's size sets, the earliest first.
        package let limits: [LimitForecast]
        package let cause: Cause?
        /// Today's size holds the forecast use, but not the usual margin.
        package let lacksMargin: Bool

        package var isShort: Bool { today.map { needed > $0 } ?? false }
    }

    package let months: Double
    /// The workload at its largest within that time.
    package let demand: Demand
    package let sizes: [Size]
    /// The number of servers with the needed shards.
    package let servers: Int
    /// The state in which a server's memory peaks.
    package let peak: MemoryState
    /// The memory limit that this peak needs. The table has more if today's request is larger.
    package let limitForPeak: Double
    /// The most servers on one worker, also after another worker is lost.
    package let serversPerWorker: Int
    /// The limits that are reached within that time, the earliest first.
    package let reached: [LimitForecast]

    /// More shards as an alternative to a higher memory limit; nil if today's limit is enough, or if they are not
    /// cheaper.
    package let moreShards: MoreShards?

    package subscript(resource: Resource) -> Size? { sizes.first { $0.resource == resource } }

    /// The reached limits that no size in the table lifts, such as the bandwidth of the storage.
    package var unsolved: [LimitForecast] {
        let solved = Set(sizes.flatMap(\.limits).map(\.limit.name))
        return reached.filter { !solved.contains($0.limit.name) }
    }

    /// Nil without a workload, or if no number of shards is enough.
    ///
    /// - Parameter limits: the forecasts of all limits of the model, the earliest first.
    package init?(_ model: CapacityModel, limits: [LimitForecast], months: Double) {
        let demand = model.demand.largest(within: months)
        guard demand.keys.value > 0 || demand.reads.value + demand.writes.value > 0 else { return nil }
        let reached = limits.filter { $0.isReached(within: months) }
        guard let shards = ShardCount(model, for: demand, reached: reached) else { return nil }
        var table = SizeTable(model, shards: shards, limits: limits, months: months)
        table.addServerSizes()
        table.addShards()
        limitForPeak = table.wanted.memoryLimit
        let needsLimit = table.sizes.contains { $0.resource == .memoryLimit && ($0.isShort || $0.today == nil) }
        moreShards = needsLimit ? MoreShards(model, than: shards, each: table.wanted.memoryLimit) : nil
        serversPerWorker = table.addWorkerSizes()
        self.months = months
        self.demand = demand
        self.reached = reached
        sizes = table.sizes
        servers = table.servers
        peak = table.wanted.peak
    }
}

extension LimitForecast {
    /// Eviction does not count, because a full cache needs no change.
    package func isReached(within months: Double) -> Bool {
        limit.kind != .eviction && (self.months ?? .infinity) <= months
    }
}

extension Demand {
    /// The workload with each amount at its peak within the next `months`. For one that shrinks, that is today's value.
    package func largest(within months: Double) -> Demand {
        var largest = after(months: months)
        for amount in [\Demand.keys, \.newKeys, \.reads, \.writes, \.connections] {
            largest[keyPath: amount].value = max(largest[keyPath: amount].value, self[keyPath: amount].value)
        }
        return largest
    }
}
