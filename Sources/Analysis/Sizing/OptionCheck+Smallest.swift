package import Capacity
import SystemModel

/// Keeps an order from buying more than it needs. Round sizes and advice are added only if they take no more workers,
/// and leave the room for a drain.
extension OptionCheck {
    /// The sizes that have to rise. On known workers without busy neighbours, a higher CPU request is only advice.
    func required(of needs: ServerNeeds) -> Sizes {
        guard today.sizes[.workerCores] != nil, today.model.site.coreShare >= 1 else { return needs.raised }
        return needs.raised.filter { $0.key != .cpuRequest }.consistent(with: today.sizes)
    }

    mutating func finished(_ passed: Candidate) -> Candidate {
        var best: Candidate = passed
        if aim != .shrink, passed.isReadBack { dropNeedlessPurchases(from: &best) }
        best.change.exactMemory = today.serverMemory(after: best.change)
        let steps: [(Double) -> Double] = [ServerSizes.orderable, { ServerSizes.rounded($0, steps: 8) }]
        for round in steps where adopt(rounded(best.change, by: round), in: &best) { break }
        guard aim != .shrink, best.isReadBack else { return best }
        let sizes: Sizes = today.sizes.changed(by: best.change.sizes)
        if amounts.purchasing.prices.core == nil,
            let cores = ServerNeeds(best.model, for: amounts, over: sizes, keepsMargin: true).raised[.cpuRequest]
        {
            adopt([.cpuRequest: cores], in: &best)
        }
        // New shards restart no server, and a longer backlog is not worth doing so.
        if Set(best.change.sizes.keys).subtracting([.workers]) == [.shards, .backlog] {
            adopt(today.sizes.filter { $0.key == .backlog }, in: &best)
        }
        adopt(best.change.sizes.filter { $0.key == .backlog }.mapValues(ServerSizes.orderable), in: &best)
        return best
    }

    /// Changes some sizes of a candidate, unless it would then fail.
    ///
    /// - Parameter isSaving: the sizes may take away the room for a drain.
    @discardableResult
    private mutating func adopt(_ sizes: Sizes, in candidate: inout Candidate, isSaving: Bool = false) -> Bool {
        var change: SizeChange = candidate.change
        for (resource, size) in sizes {
            // The size of a replica buffer also sets its soft limit.
            change.sizes[resource] = size == today.sizes[resource] && resource != .replicaBuffer ? nil : size
        }
        change.sizes = change.sizes.consistent(with: today.sizes)
        guard change.sizes != candidate.change.sizes else { return true }
        guard let changed = passing(change),
            isSaving || !changed.isReadBack || !strandsPods(changed.model) || strandsPods(candidate.model)
        else { return false }
        candidate = changed
        return true
    }

    private mutating func dropNeedlessPurchases(from best: inout Candidate) {
        for resources in [OrderPart.Kind.memory, .volume].map(\.resources) {
            let raised: Sizes = today.sizes.filter { resources.contains($0) && best.change.sizes[$0] ?? 0 > $1 }
            adopt(raised, in: &best, isSaving: true)
        }
        // Nothing shows that workers of unknown size have room for more servers.
        guard today.sizes[.workerMemory] != nil, !best.change.impliesWorkers else { return }
        for resource in [.workers] + SizedResource.ofWorker {
            if let size = today.sizes[resource] { adopt([resource: size], in: &best, isSaving: true) }
        }
        // Halving the surplus takes few readings of a large cluster.
        var (tooFew, enough): (Double, Double) = (today.sizes[.workers] ?? 0, best.change.sizes[.workers] ?? 0)
        while enough - tooFew > Double(2 * max(2, zoneCount)) {
            let middle: Double = ((tooFew + enough) / 2).rounded(.up)
            if adopt([.workers: middle], in: &best, isSaving: true) { enough = middle } else { tooFew = middle }
        }
        // Evenly filled zones may pass although one more worker does not.
        var count: Double = enough - 1
        var failures: Int = 0
        while count > today.sizes[.workers, default: 0], failures < max(1, zoneCount) {
            failures = adopt([.workers: count], in: &best, isSaving: true) ? 0 : failures + 1
            count -= 1
        }
    }

    private func rounded(_ change: SizeChange, by round: (Double) -> Double) -> Sizes {
        let resources: [SizedResource] = [.memoryLimit, .memoryRequest, .replicaBuffer, .volume]
        var sizes: Sizes = change.sizes.filter { resources.contains($0.key) }.mapValues(round)
        if let bytes = change.sizes[.maxMemory], let limit = sizes[.memoryLimit] ?? today.sizes[.memoryLimit] {
            sizes[.maxMemory] = ServerSizes.rounded(maxMemory: bytes, within: limit / change.neededMemory, by: round)
        }
        return sizes
    }

    /// The settings of redis.conf with which today's hardware lasts longer, without a margin; nil if there are none.
    func deferral(of limits: [LimitForecast]) -> SizeOption? {
        let settings: [SizedResource?] = [.maxMemory, .replicaBuffer, .maxClients]
        let ordered: [LimitForecast] = limits.byDate.filter { $0.limit.kind != .eviction }
        let hardware: Double =
            ordered.first { !settings.contains(SizedResource(setting: $0.limit)) }?.months ?? .infinity
        guard let first = ordered.first?.months, first < hardware else { return nil }
        var check: OptionCheck = self
        let demand: Demand = today.model.demand.withoutHeadroom
        check.amounts = demand
        let later: Demand = demand.largest(within: min(months, 0.95 * hardware))
        let needs = ServerNeeds(today.model, for: later, over: today.sizes, keepsMargin: false)
        var change = SizeChange(
            sizes: needs.raised.filter { settings.contains($0.key) }, neededMemory: needs.sizes.memoryLimit)
        change.sizes = change.sizes.changed(by: rounded(change, by: ServerSizes.orderable))
        guard !change.sizes.isEmpty, let candidate = check.passing(change) else { return nil }
        var option: SizeOption = check.option(candidate)
        option.months = [option.months, latencyLimit?.months].compactMap(\.self).min()
        option.factor = min(option.factor, latencyLimit?.factor ?? .infinity)
        // A gain of a few days is worth naming only if the cluster does not fit today.
        return option.months ?? .infinity > (first > 0 ? first + 0.25 : 0) ? option : nil
    }
}

extension ServerSizes {
    /// The roundest `maxmemory` with which a full server still refuses writes before it is OOM-killed.
    ///
    /// - Parameter slack: the memory limit, as a multiple of the one that `bytes` needs.
    package static func rounded(maxMemory bytes: Double, within slack: Double, by round: (Double) -> Double) -> Double {
        let choices: [Double] = [round(bytes)] + [4, 8, 16].map { rounded(bytes, steps: $0) }
        return choices.first { $0 / bytes <= slack } ?? bytes
    }
}
