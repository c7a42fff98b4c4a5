package import SystemModel

/// The table of sizes: for each resource, today's size and the one that lasts for `months` of growth.
package struct SizeTable: Sendable {
    package struct Size: Sendable {
        package let resource: SizedResource
        /// Nil if it is not set, or not known.
        package let today: Double?
        package let needed: Double
        /// The size to choose for a new cluster. It is below `needed` if today's is kept although less would do.
        package let wanted: Double
        /// The limits that today's size sets, the earliest first.
        package let limits: [LimitForecast]

        package var isShort: Bool { today.map { needed > $0 } ?? false }
    }

    package let months: Double
    /// The workload at its largest within that time.
    package let demand: Demand
    package private(set) var sizes: [Size] = []
    /// The number of servers with the needed shards.
    package let servers: Int
    /// The state in which a server's memory peaks.
    package let peak: MemoryState
    /// The most servers on one worker, also after another worker is lost.
    package let serversPerWorker: Int
    /// The limits that are reached within that time, the earliest first.
    package let reached: [LimitForecast]
    package let followsOption: Bool

    package subscript(resource: SizedResource) -> Size? { sizes.first { $0.resource == resource } }

    /// - Parameters:
    ///   - limits: the forecasts of all limits of the model, the earliest first.
    ///   - option: a changed cluster and the sizes that it changes, which the table then shows. Without one, the table
    ///     has the needs of today's shards and workers.
    package init(
        _ model: CapacityModel, limits: [LimitForecast], months: Double,
        following option: (model: CapacityModel, change: Sizes)? = nil
    ) {
        let demand = model.demand.largest(within: months)
        var today = model.sizes
        let changed = option?.model ?? model
        let needs = ServerNeeds(
            changed, for: demand, over: today.changed(by: option?.change ?? [:]), keepsMargin: false)
        var change = option?.change ?? needs.raised
        let workers = WorkerNeeds(model).running(
            needs, sized: today.changed(by: change), bandwidth: demand.hardware.workerBandwidth)
        let count = Int(change[.workers] ?? today[.workers] ?? 1)
        if option == nil, !needs.raised.isEmpty || limits.contains(where: { $0.isReached(within: months) }) {
            change = change.changed(by: workers.change(toExactly: count))
        }
        // A long resync may exceed the soft limit although it stays below the hard one.
        if let buffer = change[.replicaBuffer], buffer <= model.directives.replicaBufferHard {
            today[.replicaBuffer] = model.directives.replicaBufferSoft
        }
        var wanted = needs.wanted.changed(by: workers.size(ofEachOf: count))
        wanted[.shards] = Double(changed.shardShares.count)
        wanted[.workers] = Double(min(count, needs.uses.count))
        // Kubernetes refuses a limit below the request, and no patch lowers the request.
        let request = change[.memoryRequest] ?? today[.memoryRequest] ?? 0
        self.months = months
        self.demand = demand
        followsOption = option != nil
        reached = limits.filter { $0.isReached(within: months) }
        servers = needs.uses.count
        peak = needs.sizes.peak
        serversPerWorker = workers.servers(onEachOf: count).all
        for resource in SizedResource.allCases where Self.shows(resource, today, change, isBare: model.site.isBare) {
            guard let size = wanted[resource] ?? change[resource] else { continue }
            // Bursts of writes are larger than the average, and a child process uses the CPU that the server leaves.
            let isKept = option != nil || [.backlog, .replicaBuffer, .cpuLimit].contains(resource)
            let least = resource == .memoryLimit ? max(size, request) : size
            let unchanged = today[resource].map { isKept ? $0 : min($0, least) } ?? least
            sizes.append(
                Size(
                    resource: resource, today: today[resource], needed: change[resource] ?? unchanged, wanted: size,
                    limits: limits.filter { resource.limitNames.contains($0.limit.name) }))
        }
    }

    private static func shows(_ resource: SizedResource, _ today: Sizes, _ change: Sizes, isBare: Bool) -> Bool {
        switch resource {
        case .memoryRequest: !isBare
        case .cpuLimit, .replicaBuffer: today[resource] != nil
        case .maxClients: change[resource] != nil
        default: true
        }
    }
}

extension LimitForecast {
    /// Eviction does not count, because a full cache needs no change.
    package func isReached(within months: Double) -> Bool {
        limit.kind != .eviction && (self.months ?? .infinity) <= months
    }
}
