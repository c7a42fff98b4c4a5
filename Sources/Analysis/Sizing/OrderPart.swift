package import Capacity
package import Survival
import SystemModel

/// One purchase or setting of an order, and the reason for it.
package struct OrderPart {
    /// The most costly first.
    package enum Kind: String, CaseIterable {
        case shards, memory, cpu, workers, volume, maxClients, replicaBuffer

        /// `maxmemory` never rises without the memory behind it.
        var resources: [SizedResource] {
            switch self {
            case .shards: [.shards]
            case .memory: [.maxMemory, .memoryLimit, .memoryRequest]
            case .cpu: [.cpuLimit, .cpuRequest]
            case .workers: [.workers] + SizedResource.ofWorker
            case .volume: [.volume]
            case .maxClients: [.maxClients]
            case .replicaBuffer: [.replicaBuffer]
            }
        }
    }

    /// The way in which an order would fail with less.
    package enum Need {
        /// These are reached within the planning period.
        case limits([LimitUse])
        /// No limit is reached, but these lack their margin. It is empty if only a simulation has shown that.
        case margin([LimitUse])
        /// The simulated latency is so near its target that another seed may decide otherwise.
        case closeCall
        /// Some pod finds no worker.
        case room
        /// The cluster no longer recovers from these events.
        case survival([FaultKind])
        /// The sizes of the workers are unknown, so nothing shows that they have room for more servers.
        case unknownRoom
    }

    package let kind: Kind
    package fileprivate(set) var change: SizeChange
    /// The result of the whole order without this part; nil if the part is only advice.
    package fileprivate(set) var need: Need?
    /// The result with one shard or worker fewer; nil unless the part adds several.
    package fileprivate(set) var needOfLast: Need?

    /// A later step has more shards or workers.
    package private(set) var isPartial: Bool = false

    /// The same purchase with a lower number of shards or workers.
    func reduced(to count: Int) -> OrderPart {
        let resource: SizedResource = kind.resources[0]
        guard let whole = change.sizes[resource], Double(count) < whole else { return self }
        var part: OrderPart = self
        // Servers get smaller only once all new shards are there.
        part.change.sizes = change.sizes.filter { kind.resources.contains($0.key) }
        part.change.sizes[resource] = Double(count)
        part.needOfLast = nil
        part.isPartial = true
        return part
    }

    package var limits: [LimitUse] {
        switch need {
        case .limits(let limits), .margin(let limits): limits
        default: []
        }
    }
}

extension OptionCheck {
    /// Splits an option into its parts, and reads it back without each of them. A longer backlog is in no part.
    mutating func parts(of whole: SizeOption) -> [OrderPart] {
        // Smaller servers are possible only with the new shards.
        let lowersMemory: Bool = OrderPart.Kind.memory.resources.contains {
            whole.change.sizes[$0] ?? .infinity < today.sizes[$0] ?? 0
        }
        return OrderPart.Kind.allCases.compactMap { kind in
            var resources: [SizedResource] = kind.resources
            if lowersMemory, kind == .memory { return nil }
            if lowersMemory, kind == .shards { resources += OrderPart.Kind.memory.resources }
            var part = OrderPart(kind: kind, change: whole.change)
            part.change.sizes = whole.change.sizes.filter { resources.contains($0.key) }
            part.change.evensSlots = kind == .shards && whole.change.evensSlots
            guard !part.change.sizes.isEmpty || part.change.evensSlots else { return nil }
            var rest: SizeChange = whole.change
            rest.sizes = rest.sizes.filter { !resources.contains($0.key) }
            rest.evensSlots = whole.change.evensSlots && kind != .shards
            part.need = need(of: part, in: whole, reducedTo: rest)
            if let count = part.change.sizes[resources[0]], kind == .shards || kind == .workers,
                count - 1 > today.sizes[resources[0], default: 0]
            {
                let fewer: Sizes = whole.change.sizes.changed(by: [resources[0]: count - 1])
                rest.sizes = fewer
                part.needOfLast = need(of: part, in: whole, reducedTo: rest)
            }
            return part
        }
    }

    private mutating func need(of part: OrderPart, in whole: SizeOption, reducedTo change: SizeChange)
        -> OrderPart.Need?
    {
        // Hosts that follow the servers can't be changed by themselves.
        if part.kind == .workers, change.impliesWorkers { return .room }
        guard let (model, isReadBack) = cluster(after: change) else { return .room }
        if isReadBack, part.kind == .workers, lacksRoom(model) { return .room }
        let candidate: Candidate = (change, model, isReadBack)
        var exact: OptionCheck = self
        exact.amounts = amounts.withoutHeadroom
        let exceeded: [LimitUse] = exact.shortages(of: candidate)
        let affectsLatency: Bool = part.kind == .shards || part.change.sizes[.cpuLimit] != nil
        let isSimulated: Bool = part.kind == .shards && change.sizes[.shards] != nil && exceeded.isEmpty
        let factor: Double = affectsLatency ? latencyFactor(of: model, isSimulated: isSimulated) : .infinity
        func latency(below needed: Double) -> [LimitUse] {
            factor < needed ? [latencyLimit?.limit].compactMap(\.self) : []
        }
        // Other runs may meet a target that these miss within their noise. Only the lack of margin is certain then.
        let missesTarget: Bool = factor < (isSimulated ? 1 - LatencyCheck.noise : 1)
        if missesTarget || !exceeded.isEmpty { return .limits(latency(below: 1) + exceeded) }
        let losses: [FaultKind] = isReadBack ? fatalLosses(in: model) : []
        if !losses.isEmpty { return .survival(losses) }
        if part.kind == .workers, !whole.protectedEvents.isEmpty { return .survival(whole.protectedEvents) }
        let narrow: [LimitUse] = shortages(of: candidate)
        let needed: Double = 1 + amounts.headroom
        if narrow.isEmpty, isSimulated, max(factor / needed, needed / factor) <= 1 + LatencyCheck.noise {
            return .closeCall
        }
        if !narrow.isEmpty || affectsLatency { return .margin(latency(below: needed) + narrow) }
        guard part.kind == .workers else { return nil }
        return today.sizes[.workerMemory] == nil ? .unknownRoom : .room
    }

    /// The multiple of the planned requests at which a cluster misses the latency target.
    ///
    /// - Parameter isSimulated: false applies today's bound on a master's requests, a rough guide to other shards.
    private func latencyFactor(of model: CapacityModel, isSimulated: Bool) -> Double {
        guard let latencyLimit, !ignored.contains(.latency) else { return .infinity }
        guard isSimulated else {
            return latencyLimit.factor * today.model.busiestRequests(today.model.demand)
                / model.busiestRequests(amounts)
        }
        let goal = LatencyCheck.Reach(factor: 1 + amounts.headroom, months: months)
        return latency.reach(of: model, at: amounts, in: months, upTo: goal).factor
    }
}
