import Quantities
package import Statistics
package import SystemModel

/// One system of a comparison.
package struct Alternative: Sendable {
    /// The setting that distinguishes it: `cluster-node-timeout=5000`.
    package let name: String
    /// The values of the varied keys, in the order of the factors.
    package let values: [String]
    package let model: SystemModel
    package var scenario: Scenario

    package init(name: String, values: [String], model: SystemModel, scenario: Scenario) {
        self.name = name
        self.values = values
        self.model = model
        self.scenario = scenario
    }
}

/// Runs alternatives one after the other, each on all cores, with common random numbers. Run n of every alternative has
/// the same seed and streams, so that differences come from the alternative and not from chance.
package struct Sweep: Sendable {
    package let alternatives: [Alternative]
    package let statistics: [Statistic]
    package let expectations: [ForecastExpectation]
    package let plan: RunCountPlan
    package let seed: UInt64
    /// Index of the alternative that the others are compared with.
    package let baseline: Int

    package init(
        alternatives: [Alternative], statistics: [Statistic], expectations: [ForecastExpectation] = [],
        plan: RunCountPlan, seed: UInt64, baseline: Int = 0
    ) {
        self.alternatives = alternatives
        self.statistics = statistics
        self.expectations = expectations
        self.plan = plan
        self.seed = seed
        self.baseline = baseline
    }

    /// Rows that are written to a journal together.
    static let chunk = 50

    /// The results of one alternative. Only the reported values of its runs are kept.
    struct Samples {
        var runCount: Int
        /// By statistic.
        var values: [[Double]]
        var verdicts: [Verdict]
        var reached: RunCountPlan.Reached?
        var isComplete: Bool
    }

    /// The figures that the result needs.
    private var requiredFigures: Set<Figure> {
        let expected = alternatives.flatMap(expectations).map(\.statistic)
        let precise = [plan.goal].compactMap { $0?.statistic }
        return Set((statistics + expected + precise).compactMap(\.quantity.figure))
    }

    /// Runs all alternatives, or stops early if `shouldStop` becomes true.
    ///
    /// - Parameters:
    ///   - journal: stores new results, and supplies those that it already has.
    ///   - onProgress: called with the alternative's index and the number of its finished runs.
    package func run(
        threads: Int, journal: SweepJournal? = nil, shouldStop: @escaping @Sendable () -> Bool = { false },
        onProgress: (Int, Int) -> Void = { _, _ in }
    ) throws -> SweepResult {
        var samples: [Samples] = []
        for (index, alternative) in alternatives.enumerated() where !shouldStop() {
            let table = OutcomeTable(capacity: plan.maximum)
            try journal?.restore(index, into: table, requiring: requiredFigures)
            let runner = Runner(model: alternative.model, scenario: alternative.scenario, seed: seed)
            let isComplete = try runner.run(
                plan, into: table, threads: threads, chunk: journal == nil ? .max : Sweep.chunk,
                shouldStop: shouldStop, onProgress: { onProgress(index, $0) },
                onRows: { try journal?.append($0, of: index, table) })
            if isComplete { try journal?.end(index, runCount: table.count) }
            guard table.count > 0 else { break }
            samples.append(
                Samples(
                    runCount: table.count, values: statistics.map { table.values(of: $0) },
                    verdicts: expectations(of: alternative).map { Verdict($0, in: table) },
                    reached: plan.reached(by: table), isComplete: isComplete))
        }
        return SweepResult(self, samples)
    }

    /// The sweep's expectations, and those of the scenario's file.
    private func expectations(of alternative: Alternative) -> [ForecastExpectation] {
        expectations + alternative.scenario.expectations.filter { !expectations.contains($0) }
    }
}

/// The results of a sweep, by alternative.
package struct SweepResult: Sendable {
    package struct Row: Sendable {
        package let alternative: Alternative
        package let runCount: Int
        /// False if it was interrupted.
        package let isComplete: Bool
        /// By statistic.
        package let estimates: [Estimate]
        /// Differences from the baseline, by statistic; nil for the baseline itself, and if both are infinite.
        package let differences: [Difference?]
        package let verdicts: [Verdict]
        package let reached: RunCountPlan.Reached?
    }

    /// The difference from the baseline, over the runs that both have.
    package struct Difference: Sendable, Equatable {
        package let estimate: Estimate
        /// The results are equal in every run.
        package let isIdentical: Bool

        /// The 95 % interval excludes 0.
        package var isVisible: Bool {
            !isIdentical && (estimate.interval.low > 0 || estimate.interval.high < 0)
        }
    }

    package let statistics: [Statistic]
    /// The results of the alternatives that were run, in their order.
    package let findings: [Row]
    package let baseline: Int
    /// False if it was interrupted.
    package let isComplete: Bool

    init(_ sweep: Sweep, _ samples: [Sweep.Samples]) {
        statistics = sweep.statistics
        baseline = sweep.baseline
        isComplete = samples.count == sweep.alternatives.count && samples.allSatisfy(\.isComplete)
        let reference = samples.indices.contains(sweep.baseline) ? samples[sweep.baseline] : nil
        findings = samples.enumerated().map { index, sample in
            let estimates = zip(sweep.statistics, sample.values).map { $0.estimate(from: $1) ?? SweepResult.unknown }
            let differences = sweep.statistics.indices.map { statistic -> Difference? in
                guard let reference, index != sweep.baseline else { return nil }
                return SweepResult.difference(
                    sweep.statistics[statistic], reference.values[statistic], sample.values[statistic], sweep.seed)
            }
            return Row(
                alternative: sweep.alternatives[index], runCount: sample.runCount,
                isComplete: sample.isComplete, estimates: estimates, differences: differences,
                verdicts: sample.verdicts, reached: sample.reached)
        }
    }

    private static let unknown = Estimate(value: .nan, interval: Interval(low: -.infinity, high: .infinity))

    private static func difference(
        _ statistic: Statistic, _ first: [Double], _ second: [Double], _ seed: UInt64
    ) -> Difference? {
        let pairs = min(first.count, second.count)
        let one = Array(first.prefix(pairs))
        let other = Array(second.prefix(pairs))
        return statistic.difference(from: one, to: other, seed: seed).map {
            Difference(estimate: $0, isIdentical: one == other)
        }
    }
}
