import DiscreteEvent
import RedisCluster
import Statistics
package import SystemModel

/// Something besides the thread's speed that a limit depends on, and that the input does not show.
package enum LoadAssumption: Sendable, Equatable {
    /// The main thread does all socket work, although there are I/O threads.
    case ioThreads
    /// Each connection has one request at a time, although there are signs of shared ones.
    case pooledConnections
    /// Slow calls that another measurement may not show are a steady part of the requests.
    case strayCalls
    case fsyncTime
    case fsyncSpread
    case workerLink
    case storageLink
    /// Writes go to random keys, although measured forks copied only this fraction of the memory.
    case writeSpread(Double)

    /// In bytes per second: 100 Gbit/s.
    package static let fastestLink: Double = 12.5e9
    /// An fsync on a local SSD with a protected cache, in seconds.
    private static let fastestFsync: Double = 0.1e-3

    /// The workload at the favourable end of this assumption.
    func favouring(_ demand: Demand) -> Demand {
        var best: Demand = demand
        switch self {
        case .ioThreads:
            best.server.requestTime = 0
            best.server.turnTime = 0
            best.server.byteTime = 0
        case .pooledConnections: best.sharesConnections = true
        case .strayCalls: best.slowCommands.removeAll { Demand.strayCallSeconds.contains($0.time) }
        case .fsyncTime:
            best.server.fsyncTime = min(Self.fastestFsync, demand.refutesFsyncTime ? demand.server.fsyncTime : 1)
            best.server.fsyncSpread = 1
        case .fsyncSpread: best.server.fsyncSpread = 1
        case .workerLink: best.hardware.workerBandwidth = max(demand.hardware.workerBandwidth, Self.fastestLink)
        case .storageLink: best.hardware.storageBandwidth = Self.fastestLink
        case .writeSpread(let measured): best.writeSpread = measured
        }
        return best
    }
}

extension Demand {
    /// A wait for a core can make any call take this long. Shorter calls hardly move a limit.
    package static let strayCallSeconds: ClosedRange<Double> = 1e-3...0.1
    package static let strayCallsSource: String = "guess: from a few slow calls, or from a busy machine"

    /// The measured slow commands that another measurement may not show.
    package var strayCalls: [SlowCommand] {
        guard provenance.contains(where: { $0.source == Self.strayCallsSource }) else { return [] }
        return slowCommands.filter { Self.strayCallSeconds.contains($0.time) }
    }

    func favoured(by assumptions: [LoadAssumption]) -> Demand { assumptions.reduce(self) { $1.favouring($0) } }
}

extension CapacityModel {
    /// Up to this many connections are either shared, or a pool that may grow.
    private static let fewConnections: Double = 8
    /// On shared connections, a few requests arrive together even at a low load.
    private static let occasionalPipelining: Range<Double> = 1.03..<1.25

    /// Real servers met a latency target at higher loads than was estimated, so its range lies this much higher. This
    /// is calibrated on the trials in docs/accuracy.md.
    static let latencyShift: Double = 1.2

    /// The assumptions behind the limits of the thread and of the latency, the weightiest first.
    package var threadAssumptions: [LoadAssumption] {
        var assumptions: [LoadAssumption] = [fsyncAssumption].compactMap(\.self)
        if directives.ioThreads > 1, site.coreLimit ?? .infinity > 1, !demand.hasTypedCosts {
            assumptions.append(.ioThreads)
        }
        if !demand.strayCalls.isEmpty { assumptions.append(.strayCalls) }
        if mayShareConnections { assumptions.append(.pooledConnections) }
        return assumptions
    }

    /// The assumptions that widen the ranges. A typed workload is judged by its stated values.
    var openAssumptions: [LoadAssumption] { threadAssumptions.filter { demand.isMeasured || $0 == .ioThreads } }

    /// False if every limit is judged by its estimate.
    package var mayHaveUndecidedLimits: Bool { demand.isMeasured || !openAssumptions.isEmpty || measuredSpread != nil }

    /// The workload at the favourable end of the thread's speed, and of every open assumption.
    package var favourableDemand: Demand {
        let open: [LoadAssumption] =
            openAssumptions + [measuredSpread.map(LoadAssumption.writeSpread)].compactMap(\.self)
        guard demand.isMeasured else { return demand.favoured(by: open) }
        let links: [LoadAssumption] = [.network, .storageBandwidth].compactMap(assumedLink)
        let speedUp: Double = demand.hasTypedCosts ? 1 : range(around: 1).high
        return demand.favoured(by: open + links).withCosts(times: 1 / speedUp)
    }

    private var fsyncAssumption: LoadAssumption? {
        guard model.conf.appendOnly, model.conf.appendFsync == .always, demand.writes.value > 0 else { return nil }
        if demand.refutesFsyncTime { return .fsyncTime }
        if demand.server.fsyncTime > 0 { return isFsyncSpreadAssumed ? .fsyncSpread : nil }
        return isEstimated(site.onNFS ? "nfs.commit" : "disk.sync") ? .fsyncTime : nil
    }

    private func isEstimated(_ path: String) -> Bool {
        [.guess, .omitted].contains(model.environment.provenance.first { $0.path == path }?.origin ?? .omitted)
    }

    private var isFsyncSpreadAssumed: Bool {
        demand.server.fsyncSpread == nil && isEstimated("disk.sync")
    }

    /// The p99 of the disk's fsyncs divided by their median. It is the pessimistic end for a measured mean.
    var spreadOfDisk: Double {
        let sync: Distribution = model.environment.disk.sync
        return max(1, sync.quantile(0.99) / max(1, sync.quantile(0.5)))
    }

    /// The spread of `fsyncTime`; nil for that of the disk. An unknown one is halfway between its ends.
    var fsyncSpread: Double? {
        demand.isMeasured && isFsyncSpreadAssumed ? spreadOfDisk.squareRoot() : demand.server.fsyncSpread
    }

    /// Nil if neither the workload nor the clients' libraries show it.
    var sharesConnections: Bool? {
        if demand.sharesConnections || demand.source(of: "sharedConnections") != nil { return demand.sharesConnections }
        return demand.isMeasured ? model.evidence.clients?.shareConnections : nil
    }

    private var mayShareConnections: Bool {
        guard demand.isMeasured, sharesConnections == nil, demand.connections.value > 0, !opensConnectionsOnDemand
        else { return false }
        // Requests on a shared connection would arrive together while the thread does other work.
        if demand.pipelining == 1, demand.observed.servers.contains(where: { $0.otherCores > 0 }) { return false }
        return demand.connections.value <= Self.fewConnections || Self.occasionalPipelining.contains(demand.pipelining)
    }

    /// The assumed link behind a limit; nil for other limits, and if the user has stated its speed.
    package func assumedLink(behind limit: LimitUse.Name) -> LoadAssumption? {
        func isDefault(_ key: String) -> Bool { demand.source(of: "hardware.\(key)")?.hasPrefix("guess:") ?? true }
        switch limit {
        case .network, .networkAfterLoss: return isDefault("workerBandwidth") ? .workerLink : nil
        case .storageBandwidth: return isDefault("storageBandwidth") ? .storageLink : nil
        default: return nil
        }
    }

    /// The thread's limit, with a range that reaches the favourable end of the open assumptions.
    func widened(_ forecast: LimitForecast) -> LimitForecast {
        guard forecast.limit.name == .thread, let own = forecast.factorInterval, !openAssumptions.isEmpty else {
            return forecast
        }
        let best: CapacityModel = replacingDemand(by: demand.favoured(by: openAssumptions))
        let other: Interval? = LimitForecast.all(of: best, in: [.server]).first { $0.limit.name == .thread }?
            .factorInterval
        return LimitForecast(
            limit: forecast.limit, factor: forecast.factor,
            factorInterval: Interval(low: own.low, high: max(own.high, other?.high ?? 0)), months: forecast.months)
    }

    /// The range of the latency limit: that of the thread's speed, at both ends of the open assumptions.
    func latencyRange(around factor: Double, seed: UInt64, shouldStop: @escaping () -> Bool) -> Interval {
        func limit(of end: Demand) -> Double {
            var study = LoadStudy(replacingDemand(by: end), at: end, seed: seed, runCount: 1, shouldStop: shouldStop)
            study?.maxRoundTrips = RequestForecast.roundTripsOfShortRun
            return study?.largestLoad()?.factor.value ?? factor
        }
        let assumptions: [LoadAssumption] = openAssumptions
        let shift: Double = demand.isMeasured ? Self.latencyShift : 1
        guard !assumptions.isEmpty else { return range(around: factor * shift) }
        var lowest: Double = factor
        if assumptions.contains(.fsyncSpread) || demand.refutesFsyncTime {
            var worst: Demand = demand
            if demand.refutesFsyncTime { worst.server.fsyncTime *= Demand.longestFsyncOverEstimate }
            worst.server.fsyncSpread = spreadOfDisk
            lowest = min(factor, limit(of: worst))
        }
        let highest: Double = max(factor, limit(of: demand.favoured(by: assumptions)))
        return Interval(low: range(around: lowest).low, high: range(around: highest * shift).high)
    }
}
