import ClusterModel
import Parallelism
import Quantities
import Randomness
import RedisCluster
package import SystemModel

/// Replays faults of which only some stages are known, as from logs, and applies the test for a single recording.
///
/// The runs are reduced to the same stages, so that a missing line counts neither for nor against them. The stage
/// `healed` is the end of the downtime.
package struct StageReplay: Sendable {
    package let stages: [RecordingReplay.ComparedStage]
    package let downtime: Prediction
    package let timingSurprise: Double
    /// Whether any run empties a shard, and whether any loses keys or writes.
    package let emptiesShard: Bool
    package let losesData: Bool
    /// The observation that rules the runs out, as a clause.
    package private(set) var mismatch: String?
    /// At least one run in twenty is as extreme as the observation.
    private let isTypical: Bool

    private static let kinds: [(stage: Stage, kind: ViewChange.Kind)] = [
        (.failed, .failed), (.promoted, .promoted), (.healed, .stateUp),
    ]
    /// A recorder notices if a server stalls for longer than this, and a log does not. In ns.
    private static let unnoticedDelay: Int64 = 250_000_000

    /// The runs that a larger cluster gets first.
    private static let firstRuns: Int = 100
    private static let maxServersOfSmallCluster: Int = 12

    /// Nil after an interruption.
    ///
    /// Only a rare observation needs all runs. If the first ones have many like it, further runs can't rule it out.
    ///
    /// - Parameters:
    ///   - observed: ns after the fault.
    ///   - faultWidth: the width of the interval in which the fault occurred, ns.
    ///   - seeksLoss: data was lost, which may happen in few runs.
    package init?(
        _ observed: [Stage: ClosedRange<Int64>], faultWidth: Int64, seeksLoss: Bool, model: SystemModel,
        scenario: Scenario, options: ReplayOptions
    ) {
        let warmUps = SharedWarmUps()
        func simulate(_ numbers: Range<Int>) -> [Run] {
            ThreadPool(size: options.jobs).map(numbers, shouldStop: options.shouldStop) {
                ClusterSimulation(model: model, scenario: scenario, seed: options.seed, warmUps: warmUps)
            } body: { simulation, index in
                Self.run(index, of: simulation)
            }
        }
        let mayStop: Bool =
            model.shape.nodes > Self.maxServersOfSmallCluster && !seeksLoss && options.runCount <= Judgement.minRuns
        let firstCount: Int = mayStop ? min(Self.firstRuns, options.runCount) : options.runCount
        var results: [Run] = simulate(0..<firstCount)
        guard results.count == firstCount else { return nil }
        var replay = Self(observed, faultWidth: faultWidth, results, until: scenario.horizon, seed: options.seed)
        if !replay.isTypical, firstCount < options.runCount {
            results += simulate(firstCount..<options.runCount)
            guard results.count == options.runCount else { return nil }
            replay = Self(observed, faultWidth: faultWidth, results, until: scenario.horizon, seed: options.seed)
        }
        self = replay
    }

    private init(
        _ observed: [Stage: ClosedRange<Int64>], faultWidth: Int64, _ results: [Run], until horizon: Int64, seed: UInt64
    ) {
        let runs: [[Stage: ClosedRange<Int64>]] = results.map(\.times)
        emptiesShard = results.contains(where: \.emptiesShard)
        losesData = results.contains { $0.emptiesShard || $0.losesWrites }
        let reduced: [[Seen]] = runs.map { run in Self.seen(run.filter { observed[$0.key] != nil }, margin: 0) }
        let test = OutlierTest(
            of: Self.seen(observed, margin: Self.unnoticedDelay), against: reduced, Predictions(reduced, victims: [0]),
            victims: [0], resolution: Self.unnoticedDelay / 5, faultWidth: faultWidth)
        func prediction(_ stage: Stage) -> Prediction {
            Prediction(times: runs.compactMap { $0[stage]?.lowerBound }, runCount: runs.count)
        }
        var random = RandomStream(seed: seed, runNumber: 0, purpose: .replay, entity: 0)
        stages = Self.kinds.map { stage, _ in
            let time: ViewChangeTime? = observed[stage].map { ($0.lowerBound, $0.upperBound) }
            return RecordingReplay.ComparedStage(stage, time, prediction(stage), until: horizon, &random)
        }
        downtime = prediction(.healed)
        timingSurprise = test.timing
        let isCommon: Bool = stages.allSatisfy { !$0.wasReached || $0.prediction.times.count >= OutlierTest.enough }
        isTypical = isCommon && min(test.timing, test.occurrence) > 0.05
        let level: Double = Judgement.singleRecordingLevel
        if test.occurrence <= level, let stage = stages.first(where: { $0.wasReached && $0.prediction.times.isEmpty }) {
            mismatch = "\"\(Self.phrase(stage.stage))\" happened in none of \(runs.count) runs"
        } else if test.timing <= level, let outlier = test.farthest, outlier.isBeyondAll {
            mismatch = Self.describe(outlier)
        }
    }

    package static func phrase(_ stage: Stage) -> String {
        [.failed: "flagged FAIL", .healed: "writes resumed"][stage] ?? stage.phrase
    }

    /// Why so few observations or runs can't support the simulation; nil if they can.
    package static func shortcoming(transitions: Int, runs: Int) -> String? {
        if runs < Judgement.minRuns { return "a single incident needs at least \(Judgement.minRuns) runs" }
        guard transitions < Judgement.minTransitions else { return nil }
        return "the logs have fewer than \(Judgement.minTransitions) transitions to compare"
    }

    private typealias Run = (times: [Stage: ClosedRange<Int64>], emptiesShard: Bool, losesWrites: Bool)

    private static func run(_ index: Int, of simulation: ClusterSimulation) -> Run {
        let outcome = simulation.watch(index, askedEvery: nil)
        let names: [NodeName] = simulation.watch.beginning.map { $0.myself ?? NodeName(high: 0, middle: 0, low: 0) }
        let seen: [Seen] = ReplaySimulation.seen(
            simulation, index, names: names, polling: Polling(views: 1, states: nil))
        var times: [Stage: Int64] = [:]
        for stage in [Stage.failed, .promoted] {
            times[stage] = stage.time(in: seen, victims: Set(simulation.watch.targets.joined()))?.before
        }
        if !outcome.unservedAtHorizon { times[.healed] = outcome.anySlotUnserved }
        return (times.mapValues { $0...$0 }, outcome[.shardsEmptied] > 0, outcome.writesLost > 0)
    }

    private static func seen(_ times: [Stage: ClosedRange<Int64>], margin: Int64) -> [Seen] {
        kinds.compactMap { stage, kind in
            guard let time = times[stage] else { return nil }
            let (after, before) = (time.lowerBound - margin, time.upperBound + margin)
            return Seen(
                viewChange: ViewChange(kind: kind, observer: 1, subject: 0, occurrence: 0), after: after,
                before: before, shownAfter: after, shownBefore: before)
        }
    }

    private static func describe(_ outlier: Outlier) -> String {
        let times: [Int64] = outlier.prediction.times
        let range: String = "all runs have \(seconds(times[0])) to \(seconds(times[times.count - 1]))"
        switch outlier.what {
        case .span(let span):
            return
                "it took \(seconds(outlier.middle)) from \"\(phrase(span.from))\" to "
                + "\"\(phrase(span.to))\", and \(range)"
        case .viewChange(let change):
            let stage: Stage = kinds.first { $0.kind == change.kind }?.stage ?? .healed
            return "\"\(phrase(stage))\" came after \(seconds(outlier.middle)), and \(range)"
        }
    }
}
