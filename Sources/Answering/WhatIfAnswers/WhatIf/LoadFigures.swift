import Assessment
import Capacity
import ClusterAnswers
import DiscreteEvent
import Documents
import ModelFile
import RedisCluster
import Studies
import SystemModel
import Wording

/// The rows of `what-if` about requests: the busiest thread, the latency, the highest traffic that meets the latency
/// target, and the time at which a cache begins to evict.
struct LoadFigures {
    private typealias Figure = DiffResult.Figure

    static let evictionID: String = "eviction"
    static let latencyID: String = "latency"

    /// Nil if the input shows no traffic.
    private let requests: RequestForecast?
    private let isSizeKnown: Bool
    private let isTargetUndecided: Bool
    /// The median round trip between two workers, s.
    private let roundTrip: Double
    private let target: Demand.Expectations
    /// Nil unless the servers evict.
    private let eviction: LimitForecast?
    /// Nil unless a full server refuses writes.
    private let refusal: LimitForecast?
    private let hitRate: HitRateFigures
    private let capacity: CapacityModel?
    private let seed: UInt64
    /// The estimated settings behind most of the latency, and behind the load of a thread; nil if they are known.
    private var latencyEstimate: String?
    private let threadEstimate: String?

    /// - Parameter today: the figures with which these are compared.
    init(_ side: WhatIfSide.Results, near today: LoadFigures? = nil) {
        let model = side.report.loaded.model
        let traffic = model.workload.map { $0.demand.reads.value + $0.demand.writes.value } ?? 0
        let capacity = traffic > 0 ? CapacityModel(model) : nil
        self.capacity = capacity
        seed = side.report.study.assessment.effort.seed
        isSizeKnown = model.workload?.isSizeKnown == true
        isTargetUndecided = side.report.doubt?.names.contains(.latency) == true
        requests =
            side.report.capacity?.requests
            ?? capacity.flatMap {
                RequestForecast($0, seed: side.report.study.assessment.effort.seed, near: today?.requests)
            }
        roundTrip = 2 * model.environment.network.betweenHosts.quantile(0.5) / 1e9
        target = model.workload?.demand.expectations ?? Demand.Expectations()
        eviction = side.report.limits.first { $0.limit.kind == .eviction }
        refusal = side.report.limits.first { $0.limit.name == .maxMemory && $0.limit.kind == .hard }
        hitRate = HitRateFigures(capacity)
        let isCommandTimeKnown: Bool = capacity?.demand.server.commandTime != Demand().server.commandTime
        threadEstimate = isCommandTimeKnown || capacity?.hasMeasuredThread == true ? nil : "demand.server.commandTime"
        latencyEstimate = requests.flatMap { mainEstimate(of: $0, in: model) }
    }

    /// It takes a few short simulations.
    private var latencyCause: FigureCause? {
        guard let requests, let capacity else { return nil }
        if roundTrip > requests.latency { return .network(roundTrip: roundTrip) }
        return LatencyCause(capacity, seed: seed).map {
            .latency($0, threadLoad: requests.threadLoad, in: capacity.model)
        }
    }

    /// The setting behind the largest part of the latency, if it is an estimate.
    private func mainEstimate(of requests: RequestForecast, in model: SystemModel) -> String? {
        let environment: Environment = model.environment
        if roundTrip > requests.latency { return environment.keyIfEstimated("network.betweenHosts") }
        guard model.conf.appendOnly, model.conf.appendFsync == .always, let demand = model.workload?.demand,
            demand.writes.value > 0
        else {
            // A thread that is mostly idle adds little. Its tail comes from pauses, which have many causes.
            return requests.threadLoad > 0.5 ? threadEstimate : nil
        }
        guard demand.server.fsyncTime == 0 else { return nil }
        guard model.isOnNFS else { return environment.keyIfEstimated("disk.sync") }
        let nfs: Environment.NFS = environment.nfs
        let waitsForDisk: Bool = nfs.export == .sync && nfs.commit.quantile(0.99) > nfs.rtt.quantile(0.99)
        return environment.keyIfEstimated(waitsForDisk ? "nfs.commit" : "nfs.rtt")
    }

    /// The row of the first limit has no direction if that is the latency target on both sides, and the search is too
    /// coarse to tell them apart. Other rows stay as they are.
    func ignoringNoise(in figure: DiffResult.Figure, comparedWith other: LoadFigures) -> DiffResult.Figure {
        guard figure.id == Figure.firstLimitID, let old = requests?.limit, let new = other.requests?.limit,
            figure.before.detail == old.limit.subject.text, figure.after.detail == new.limit.subject.text,
            old.isExceeded == new.isExceeded, max(old.factor, new.factor) <= 1.05 * min(old.factor, new.factor)
        else { return figure }
        // Another rate of growth changes the date, but not the factor.
        let months = [old.months, new.months].compactMap(\.self)
        var same = figure
        if months.isEmpty || (months.count == 2 && abs(months[0] - months[1]) <= max(1, 0.05 * months[0])) {
            same.differs = false
        }
        return same
    }

    var missesTarget: Bool { requests?.meetsTarget == false && !isTargetUndecided }

    /// The regression if the user's own latency target is met here, but not in the alternative.
    func missedTarget(in other: LoadFigures) -> DiffResult.Change? {
        guard other.target.isStated, !missesTarget, other.missesTarget else {
            return nil
        }
        return DiffResult.Change(
            id: Self.latencyID, words: "latency target (\(other.target.quantileName))", verdict: .worse,
            before: isTargetUndecided ? "undecided" : "met", after: "missed")
    }

    func figures(with other: LoadFigures) -> [DiffResult.Figure] {
        // The order is that of importance: clients notice the latency and evicted keys, but not the last two.
        let requests: [Figure] = requestFigures(with: other).map { figure in
            let slower: LoadFigures = figure.verdict == .better ? self : other
            if figure.id == Self.latencyID {
                return figure.resting(on: slower.latencyEstimate).explained(
                    by: figure.verdict == nil ? nil : slower.latencyCause)
            }
            return figure.resting(on: figure.id == Figure.busiestThreadID ? slower.threadEstimate : nil)
        }
        let cache = hitRate.figures(with: other.hitRate) + [evictionFigure(with: other)].compactMap(\.self)
        return requests.prefix(1) + cache + requests.dropFirst()
    }

    /// A sentence on where the latency target applies, or on why there is no latency.
    ///
    /// - Parameters:
    ///   - figures: the result of `figures(with:)`.
    ///   - baseline: the name of this side.
    func note(on figures: [DiffResult.Figure], of other: LoadFigures, isAsked: Bool, baseline: String) -> String? {
        guard other.requests != nil else {
            return isAsked
                ? "The input shows no traffic: for the latency, add --set traffic=10k/s." : nil
        }
        let isShown = figures.contains { [Self.latencyID, "highestTraffic"].contains($0.id) && $0.differs }
        let isMissedAlready: Bool = missesTarget
        guard isShown || (isAsked && isMissedAlready) else { return nil }
        let goal = "\(other.target.quantileName) of \(Phrase.duration(other.target.latency * 1e9))"
        var note = "The \(other.target.isStated ? "" : "default ")latency target, \(goal), is at the server's socket"
        note += isMissedAlready ? ", and is already missed \(baseline)." : ", without the network."
        return note + (other.isSizeKnown ? "" : " The dataset is assumed to be empty.")
    }

    private func requestFigures(with other: LoadFigures) -> [Figure] {
        guard let after = other.requests else { return [] }
        guard let before = requests else { return figuresOfFirstTraffic(after, in: other) }
        func differ(_ one: Double, _ other: Double, by ratio: Double, andAtLeast minimum: Double) -> Bool {
            max(one, other) > ratio * min(one, other) && abs(one - other) >= minimum
        }
        let thread = Self.figure(
            Figure.busiestThreadID, "load of the busiest thread",
            from: .init(text: Phrase.use(before.threadLoad), value: before.threadLoad.finite(decimals: 4)),
            to: .init(text: Phrase.use(after.threadLoad), value: after.threadLoad.finite(decimals: 4)),
            differs: differ(before.threadLoad, after.threadLoad, by: 1.1, andAtLeast: 0.01),
            isWorse: after.threadLoad > before.threadLoad)
        let latencyBefore = before.latency + roundTrip
        let latencyAfter = after.latency + other.roundTrip
        let isMissed = missedTarget(in: other) != nil
        let latency = Self.figure(
            Self.latencyID, other.latencyWords,
            from: Self.cell(ofLatency: latencyBefore), to: Self.cell(ofLatency: latencyAfter),
            differs: isMissed || before.meetsTarget != after.meetsTarget
                || differ(latencyBefore, latencyAfter, by: 1.25, andAtLeast: 0.0002),
            isWorse: isMissed || latencyAfter > latencyBefore)
        let traffic = Self.figure(
            "highestTraffic", other.trafficWords,
            from: Self.cell(ofTraffic: before.highestTraffic), to: Self.cell(ofTraffic: after.highestTraffic),
            differs: differ(before.highestTraffic, after.highestTraffic, by: 1.2, andAtLeast: 1),
            isWorse: after.highestTraffic < before.highestTraffic)
        return [latency, thread, traffic]
    }

    private var latencyWords: String { "\(target.quantileName) latency with the network" }
    private var trafficWords: String { "traffic that meets \(Phrase.duration(target.latency * 1e9))" }

    /// The rows if only the alternative has traffic. They have no direction, unless a stated target is missed.
    private func figuresOfFirstTraffic(_ after: RequestForecast, in other: LoadFigures) -> [Figure] {
        let cells = [
            (Self.latencyID, other.latencyWords, Self.cell(ofLatency: after.latency + other.roundTrip)),
            (
                Figure.busiestThreadID, "load of the busiest thread",
                Figure.Cell(text: Phrase.use(after.threadLoad), value: after.threadLoad.finite(decimals: 4))
            ), ("highestTraffic", other.trafficWords, Self.cell(ofTraffic: after.highestTraffic)),
        ]
        return cells.map { id, words, cell in
            Figure(
                id: id, kind: .load, words: words, before: .init(text: "unknown"), after: cell, differs: true,
                verdict: id == Self.latencyID && !after.meetsTarget ? .worse : nil)
        }
    }

    private static func cell(ofLatency seconds: Double) -> Figure.Cell {
        guard seconds.isFinite else { return .init(text: "overloaded") }
        return .init(text: Phrase.duration(seconds * 1e9), value: (seconds * 1000).rounded(decimals: 3))
    }

    /// With two significant digits, because the search is coarse.
    private static func cell(ofTraffic perSecond: Double) -> Figure.Cell {
        var step = 1.0
        while perSecond >= 100 * step { step *= 10 }
        let rounded = (perSecond / step).rounded() * step
        return .init(text: rounded > 0 ? "\(Phrase.amount(rounded))/s" : "none", value: rounded)
    }

    private func evictionFigure(with other: LoadFigures) -> Figure? {
        guard eviction != nil || other.eviction != nil else { return nil }
        func cell(_ limit: LimitForecast?) -> Figure.Cell {
            guard let limit, limit.factor.isFinite else { return .init(text: "never") }
            if limit.isExceeded { return .init(text: "now", value: 0) }
            guard let months = limit.months else { return .init(text: "at \(Phrase.factor(limit.factor))x the load") }
            return .init(text: Phrase.inMonths(months), value: months.rounded(decimals: 2))
        }
        func distance(_ limit: LimitForecast?) -> (months: Double, factor: Double) {
            (limit?.months ?? .infinity, limit?.factor ?? .infinity)
        }
        var (before, after): (Figure.Cell, Figure.Cell) = (cell(eviction), cell(other.eviction))
        var isWorse: Bool = distance(other.eviction) < distance(eviction)
        // Without eviction, a full server refuses writes, which is worse whenever it begins.
        if eviction == nil, let refusal, refusal.factor.isFinite {
            before.text = "never; writes fail \(cell(refusal).text)"
            after.effect = "a full server evicts keys instead of refusing writes"
            isWorse = false
        } else if other.eviction == nil, let refusal = other.refusal, refusal.factor.isFinite {
            after.text = "never; writes fail \(cell(refusal).text)"
            after.effect = "writes fail \(cell(refusal).text), because a full server evicts nothing"
            isWorse = true
        }
        return Self.figure(
            Self.evictionID, "eviction begins", from: before, to: after, differs: before.text != after.text,
            isWorse: isWorse)
    }

    private static func figure(
        _ id: String, _ words: String, from before: Figure.Cell, to after: Figure.Cell, differs: Bool, isWorse: Bool
    ) -> Figure {
        let direction: DiffResult.Change.Direction = isWorse ? .worse : .better
        return Figure(
            id: id, kind: .load, words: words, before: before, after: after, differs: differs,
            verdict: differs ? direction : nil)
    }
}
