import Alternatives
import Assessment
import ClusterModel
import ModelFile
import Parallelism
import Quantities
import RedisCluster
import Statistics
import Studies
import SystemModel
import Wording

@testable import Results

/// The effects of a change that are not downtime. No gate judges them, because they are what the user weighs.
struct TradeOffs {
    private typealias Figure = DiffResult.Figure

    /// The runs from which false failovers are estimated, unless the user asks for a number.
    private static let falseFailoverRuns: Int = 32

    let today: WhatIfSide.Results
    private let falseFailoversToday = Once<Estimate>()

    init(today: WhatIfSide.Results) { self.today = today }

    func figures(with other: WhatIfSide.Results) throws(Interrupted) -> [DiffResult.Figure] {
        let models = [today, other].map(\.report.loaded.model)
        func count(_ id: String, _ kind: Figure.Kind, _ words: String, _ value: (SystemModel) -> Int) -> Figure {
            let values = models.map { Double(value($0)) }
            var figure = Self.figure(id, words, from: values[0], to: values[1], differs: values[0] != values[1])
            figure.kind = kind
            return figure
        }
        return [try falseFailovers(with: other)].compactMap(\.self) + shardsDown(with: other) + lostWrites(with: other)
            + [
                count("tiedPods", .tradeOff, "pods tied to their worker", \.podsTiedToWorkers),
                count("workers", .resource, "workers to run", \.workerCount),
                count("servers", .resource, "servers to run", \.shape.nodes),
            ]
    }

    private static func figure(_ id: String, _ words: String, from before: Double, to after: Double, differs: Bool)
        -> Figure
    {
        let direction: DiffResult.Change.Direction = after > before ? .worse : .better
        func text(_ value: Double) -> String {
            (0.1..<1).contains(value) ? Digits.shortest(value, 2) : Phrase.small(value)
        }
        return Figure(
            id: id, kind: .tradeOff, words: words,
            before: .init(text: text(before), value: before.rounded(decimals: 4)),
            after: .init(text: text(after), value: after.rounded(decimals: 4)), differs: differs,
            verdict: differs ? direction : nil)
    }

    /// - Parameter minimum: the smallest difference that matters.
    private static func differ(_ one: Estimate, _ other: Estimate, by minimum: Double) -> Bool {
        let first = SampledFigure(one)
        let second = SampledFigure(other)
        return abs(one.value - other.value) >= minimum
            && (first.isWorse(than: second, as: .count) || second.isWorse(than: first, as: .count))
    }

    /// Nil if nothing changes on which false failovers depend much.
    private func falseFailovers(with other: WhatIfSide.Results) throws(Interrupted) -> Figure? {
        func causes(_ side: WhatIfSide.Results) -> [String] {
            let model = side.report.loaded.model
            let delays = model.environment.provenance.filter {
                ["disturbances.", "network.", "nfs."].contains(where: $0.path.hasPrefix)
            }
            return ["\(model.conf.nodeTimeout)"] + delays.map(\.value)
        }
        func estimate(_ side: WhatIfSide.Results) throws(Interrupted) -> Estimate {
            let effort = side.report.study.assessment.effort
            let limited = effort.isFixed ? effort : effort.limited(to: Self.falseFailoverRuns)
            guard let rate = FalseFailovers.estimate(side.report.loaded.model, limited) else { throw Interrupted() }
            return rate.total
        }
        guard causes(today) != causes(other) else { return nil }
        let before = try falseFailoversToday.value { () throws(Interrupted) in try estimate(today) }
        let after = try estimate(other)
        return Self.figure(
            "falseFailovers", "false failovers a month", from: before.value, to: after.value,
            differs: Self.differ(before, after, by: TimeoutTradeoff.negligible))
    }

    /// The mean for the event in which it changes most. Lost writes can be counted only once a cluster has recovered.
    private func lostWrites(with other: WhatIfSide.Results) -> [Figure] {
        guard [today, other].contains(where: { $0.report.loaded.model.environment.load > 0 }) else { return [] }
        let figures = today.outcomes.keys.sorted().compactMap { id -> Figure? in
            let means = [today, other].compactMap { side -> Estimate? in
                guard let runs = side.outcomes[id], !runs.contains(where: \.unservedAtHorizon) else { return nil }
                return Summary(runs.map(\.writesLost))?.meanEstimate(atLeast: 0)
            }
            guard means.count == 2 else { return nil }
            return Self.figure(
                "writesLost", today.outcomes.count == 1 ? "lost writes" : "lost writes in \(id)",
                from: means[0].value.rounded(), to: means[1].value.rounded(),
                differs: Self.differ(means[0], means[1], by: 1))
        }
        func rank(_ figure: Figure) -> [Double] {
            let after = figure.after.value ?? 0
            return [
                figure.verdict == .worse ? 1 : 0, figure.differs ? abs(after - (figure.before.value ?? 0)) : 0, after,
            ]
        }
        return [figures.max { rank($0).lexicographicallyPrecedes(rank($1)) }].compactMap(\.self)
    }

    /// Tells a partial outage from a total one. One run is too few to show a difference, unless a setting explains it.
    private func shardsDown(with other: WhatIfSide.Results) -> [Figure] {
        guard let before = today.shardsDown, let after = other.shardsDown else { return [] }
        let models = [today, other].map(\.report.loaded.model)
        let differs = before != after && models[0].conf.requireFullCoverage != models[1].conf.requireFullCoverage
        guard differs || before == after else { return [] }
        var figure = Self.figure(
            "shardsDown", "shards down at the peak", from: Double(before), to: Double(after), differs: differs)
        figure.before.text += " of \(models[0].shape.masters)"
        figure.after.text += " of \(models[1].shape.masters)"
        return before + after > 0 ? [figure] : []
    }
}
