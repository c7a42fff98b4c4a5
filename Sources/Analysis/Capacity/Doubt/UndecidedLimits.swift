package import Statistics
package import SystemModel

/// The limits that a workload reaches or not, depending on something that was assumed. Nothing is ordered for them.
package struct UndecidedLimits: Sendable {
    /// The limits of the thread and of the latency together, in multiples of today's requests.
    package struct Throughput: Sendable {
        package let needed: Double
        package let estimate: Double
        package let range: Interval

        package var isReached: Bool { estimate < needed }
    }

    /// Nil without requests, or if a thread was measured at its limit.
    package let throughput: Throughput?
    package private(set) var isThroughputUndecided: Bool = false
    /// Each undecided link, with its highest use.
    package private(set) var links: [(link: LoadAssumption, use: LimitUse)] = []
    /// The fullest limit of memory that is reached only with the assumed spread of writes, and the measured spread.
    package private(set) var forks: (use: LimitUse, spread: Double)?
    package private(set) var names: Set<LimitUse.Name> = []
    private var assumptions: [LoadAssumption] = []
    /// The factor on the thread's costs at the favourable end.
    private var costFactor: Double = 1

    /// A load within this factor of the measured one counts as seen.
    private static let sameLoad: Double = 1.1

    package var isEmpty: Bool { names.isEmpty }
    /// The throughput is too low even without the stray calls, but they must not enlarge the order.
    package var dropsStrayCalls: Bool { !isThroughputUndecided && assumptions.contains(.strayCalls) }

    package init(_ plan: CapacityPlan, months: Double) {
        self.init(plan.model, limits: plan.limits, months: months)
    }

    package init(_ model: CapacityModel, limits: [LimitForecast], months: Double) {
        let amounts: Demand = model.demand.largest(within: months)
        throughput = Throughput(model, limits: limits, at: amounts, months: months)
        if let throughput, Self.isUndecided(throughput, in: model) {
            isThroughputUndecided = true
            names = [.thread, .latency]
            assumptions = model.openAssumptions
            let factor: Double = max(throughput.estimate, throughput.needed)
            // The margin must not call for an order either.
            costFactor =
                factor / model.range(around: factor * CapacityModel.latencyShift).high / Self.sameLoad
                / (1 + amounts.headroom)
        } else if throughput?.isReached == true, model.openAssumptions.contains(.strayCalls) {
            assumptions = [.strayCalls]
        }
        addForks(of: model, at: amounts)
        let linked: [LimitUse] = model.demand.isMeasured ? Self.doubtedLinks(of: model, at: amounts) : []
        assumptions += linked.compactMap { model.assumedLink(behind: $0.name) }
        guard !isEmpty || !linked.isEmpty else { return }
        let best: CapacityModel = model.replacingDemand(by: favourable(model.demand))
        let remaining: [LimitUse.Name] = best.limits(amounts).filter(\.isViolated).map(\.name)
        if isThroughputUndecided, !remaining.contains(.workerCPU) { names.insert(.workerCPU) }
        for use in linked where !remaining.contains(use.name) {
            guard let link = model.assumedLink(behind: use.name) else { continue }
            names.insert(use.name)
            if !links.contains(where: { $0.link == link }) { links.append((link, use)) }
        }
    }

    /// The workload at the favourable end of everything that is undecided. Only the known limits remain with it.
    package func favourable(_ demand: Demand) -> Demand {
        demand.favoured(by: assumptions).withCosts(times: costFactor)
    }

    private mutating func addForks(of model: CapacityModel, at amounts: Demand) {
        guard let spread = model.measuredSpread else { return }
        func reached(in model: CapacityModel) -> [LimitUse] {
            model.limits(amounts).filter { CapacityModel.limitsOfForks.contains($0.name) && $0.ratio > 1 }
        }
        let assumed: [LimitUse] = reached(in: model)
        guard !assumed.isEmpty else { return }
        let certain = reached(in: model.replacingDemand(by: model.demand.favoured(by: [.writeSpread(spread)])))
        let doubted: [LimitUse] = assumed.filter { limit in !certain.contains { $0.name == limit.name } }
        guard let fullest = doubted.worstViolation ?? doubted.first else { return }
        forks = (fullest, spread)
        names.formUnion(doubted.map(\.name))
        assumptions.append(.writeSpread(spread))
    }

    private static func isUndecided(_ throughput: Throughput, in model: CapacityModel) -> Bool {
        let needed: Double = throughput.needed
        guard throughput.range.low < needed, needed <= throughput.range.high else { return false }
        if throughput.isReached, model.openAssumptions.contains(where: { $0 == .ioThreads || $0 == .strayCalls }) {
            return true
        }
        guard model.demand.isMeasured, !model.demand.hasTypedCosts || !model.openAssumptions.isEmpty else {
            return false
        }
        if 2 * throughput.range.low <= needed || model.demand.refutesFsyncTime { return true }
        // Only the whole range passes a load that the servers have not been seen to carry.
        return !throughput.isReached && needed > sameLoad * (model.measuredFactor ?? 0)
    }

    /// The limits of assumed links that are exceeded, or need more than a refuted one has carried; the fullest first.
    private static func doubtedLinks(of model: CapacityModel, at amounts: Demand) -> [LimitUse] {
        model.limits(amounts).filter { limit in
            guard let link = model.assumedLink(behind: limit.name) else { return false }
            let carried: Double = model.carriedTraffic(of: link)
            return limit.isViolated || (carried > 0 && limit.use > sameLoad * carried)
        }.sorted { $0.ratio > $1.ratio }
    }
}

extension UndecidedLimits.Throughput {
    fileprivate init?(_ model: CapacityModel, limits all: [LimitForecast], at amounts: Demand, months: Double) {
        let limits: [LimitForecast] = all.filter { $0.factorInterval != nil }
        let ranges: [Interval] = limits.compactMap(\.factorInterval)
        let isSaturated: Bool = model.uses(model.demand).flatMap(model.busyThreadLimits).contains(where: \.isViolated)
        guard model.demand.requests > 0, !isSaturated, let estimate = limits.map(\.factor).min(),
            let low = ranges.map(\.low).min(), let high = ranges.map(\.high).min()
        else { return nil }
        self.init(
            needed: amounts.requests / model.demand.requests, estimate: estimate,
            range: Interval(low: low, high: high))
        // Growing data can end the latency target before the requests do.
        if !isReached, limits.contains(where: { $0.isReached(within: months) }) { return nil }
    }
}
