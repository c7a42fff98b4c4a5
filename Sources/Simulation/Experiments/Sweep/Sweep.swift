import Quantities
package import Statistics
package import SystemModel

/// One of the configurations that a sweep compares.
package struct Alternative: Sendable {
    /// The setting that distinguishes it: `cluster-node-timeout=5000`.
    package let name: String
    /// Its value for each setting that the sweep varies, in the order of those settings.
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
    /// The quantities to report for each alternative.
    package let statistics: [Statistic]
    package let expectations: [ForecastExpectation]
    /// Decides how many runs each alternative gets.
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

    /// The number of runs between two writes to a journal.
    static let chunk = 50

    /// The results of one alternative. Only the reported values of its runs are kept.
    struct Samples {
        var runCount: Int
        /// For each statistic, its quantity's value in each run.
        var values: [[Double]]
        /// One for each expectation.
        var verdicts: [Verdict]
        var reached: RunCountPlan.Reached?
        var isComplete: Bool
    }

    /// The figures that the result needs.
    private var requiredFigures: Set<Figure> {
        let expectationStatistics = alternatives.flatMap(expectations).map(\.statistic)
        let goalStatistics = [plan.goal].compactMap { $0?.statistic }
        return Set((statistics + expectationStatistics + goalStatistics).compactMap(\.quantity.figure))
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
                onRows: { newRows in try journal?.append(newRows, of: index, table) })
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
        let baselineSamples = samples.indices.contains(sweep.baseline) ? samples[sweep.baseline] : nil
        findings = samples.enumerated().map { index, sample in
            let estimates = zip(sweep.statistics, sample.values).map { statistic, values in
                statistic.estimate(from: values) ?? SweepResult.unknown
            }
            let differences = sweep.statistics.indices.map { statistic -> Difference? in
                guard let baselineSamples, index != sweep.baseline else { return nil }
                return SweepResult.difference(
                    sweep.statistics[statistic], baselineSamples.values[statistic], sample.values[statistic], sweep.seed
                )
            }
            return Row(
                alternative: sweep.alternatives[index], runCount: sample.runCount,
                isComplete: sample.isComplete, estimates: estimates, differences: differences,
                verdicts: sample.verdicts, reached: sample.reached)
        }
    }

    private static let unknown = Estimate(value: .nan, interval: Interval(low: -.infinity, high: .infinity))

    private static func difference(
        _ statistic: Statistic, _ baselineValues: [Double], _ values: [Double], _ seed: UInt64
    ) -> Difference? {
        let pairCount = min(baselineValues.count, values.count)
        let pairedBaseline = Array(baselineValues.prefix(pairCount))
        let pairedValues = Array(values.prefix(pairCount))
        return statistic.difference(from: pairedBaseline, to: pairedValues, seed: seed).map {
            Difference(estimate: $0, isIdentical: pairedBaseline == pairedValues)
        }
    }
}
