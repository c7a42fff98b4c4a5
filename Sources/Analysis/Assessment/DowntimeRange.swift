package import Capacity
import ClusterModel
import Statistics
import Survival

/// The range that contains an event's downtime in nine cases out of ten, given the doubts about the model's inputs.
///
/// Verdicts and medians take the inputs as they are, so that the tail of a guess never causes a purchase.
package struct DowntimeRange: Sendable {
    /// In ns; infinite if writes don't resume.
    package let low: Double
    package let high: Double
    package let runCount: Int
    /// The input that widens the range most; nil if none stands out from chance.
    package private(set) var widest: InputDoubt?

    /// Enough for two runs to lie beyond each end.
    fileprivate static let usualRuns: Int = 60
    /// Even the extremes of fewer runs miss more than one case in six.
    fileprivate static let fewestRuns: Int = 12
    /// With slow storage among the drawn inputs, the bus never sleeps, so each hour is simulated ping by ping; ns.
    fileprivate static let longestScenario: Int64 = 3_600_000_000_000
    /// An input stands out if its correlation with the downtime is this many standard errors.
    private static let significance: Double = 2.5
    /// It must also move the downtime between its bounds by this many ns, and by a tenth of the range.
    private static let smallestEffect: Double = 0.3e9

    /// - Parameters:
    ///   - exact: the downtimes with the inputs as they are.
    ///   - doubted: those of the same runs with the drawn inputs.
    fileprivate init(exact: [Double], doubted: [Double], of model: DoubtedModel) {
        // A new value falls into each gap between the sorted ones with the same probability.
        let outside: Int = max(0, (exact.count + 1) / 20 - 1)
        // The inputs may well be right, so doubt never narrows the range.
        let samples: [[Double]] = [exact.sorted(), doubted.sorted()]
        low = min(samples[0][outside], samples[1][outside])
        high = max(samples[0][exact.count - 1 - outside], samples[1][exact.count - 1 - outside])
        runCount = exact.count
        let longest: Double = min(high, 2 * ((exact + doubted).filter(\.isFinite).max() ?? 0))
        let changes: [Double] = zip(doubted, exact).map { min($0, longest) - min($1, longest) }
        let effects: [(doubt: InputDoubt, effect: Double)] = model.doubts.map { doubt in
            (doubt, Self.effect(of: changes.indices.map { model.score(of: doubt, inRun: $0) }, on: changes))
        }
        let smallest: Double = max(Self.smallestEffect, (longest - low) / 10)
        widest = effects.filter { $0.effect >= smallest }.max { $0.effect < $1.effect }?.doubt
    }

    /// The change of the downtime from a score of -1 to one of 1, by least squares; 0 if it may be chance.
    private static func effect(of scores: [Double], on downtimes: [Double]) -> Double {
        guard let input = Summary(scores), let output = Summary(downtimes), output.standardDeviation > 0 else {
            return 0
        }
        let count = Double(scores.count)
        let products: Double = zip(scores, downtimes).reduce(0) { $0 + ($1.0 - input.mean) * ($1.1 - output.mean) }
        let correlation: Double = abs(products) / (count - 1) / input.standardDeviation / output.standardDeviation
        guard correlation * count.squareRoot() >= significance else { return 0 }
        return 2 * correlation * output.standardDeviation / input.standardDeviation
    }
}

extension Assessment {
    /// Repeats the result's runs with drawn inputs. Nil if writes never stop or mostly stay stopped, with few runs,
    /// or for a long scenario.
    package func range(of result: FaultResult) throws(Interrupted) -> DowntimeRange? {
        if case .scenario(let own) = result.faults[0], own.end > DowntimeRange.longestScenario { return nil }
        let runs: [FaultRun] = Array(result.runs.prefix(effort.isFixed ? .max : DowntimeRange.usualRuns))
        guard !result.isDown, result.downtime.p99.value > 0, runs.count >= DowntimeRange.fewestRuns else { return nil }
        let model = DoubtedModel(store(of: result.kind).model, seed: effort.seed)
        let exact: [Double] = runs.map(\.downtime)
        guard !model.doubts.isEmpty else { return DowntimeRange(exact: exact, doubted: exact, of: model) }
        let waits: Bool = runs.contains(where: \.changedLate)
        let doubted: [Double] = try effort.concurrently(Array(runs.enumerated())) { [effort] index, run in
            try RunStore(model.model(ofRun: index), effort)
                .faultRun(of: run.fault, run: run.outcome.runNumber, waits: waits).downtime
        }
        return DowntimeRange(exact: exact, doubted: doubted, of: model)
    }
}
