package import Statistics
package import SystemModel

/// The effect of one changed assumption on a forecast. The same runs use the same random numbers with and without the
/// change.
package struct SensitivityStudy: Sendable {
    private let scenario: Scenario
    private let seed: UInt64
    /// The downtime of any slot in the unchanged runs, up to the horizon, ns.
    private let baseDowntimes: [Double]
    private let basePromoted: Int

    /// The effect of one change.
    package struct Effect: Sendable {
        /// The difference in mean time with some slot unserved, changed minus unchanged, ns.
        package let difference: Estimate
        /// The mean downtime with the change, ns.
        package let mean: Double
        /// The fraction of runs with a promotion.
        package let promoted: Double
    }

    /// - Parameters:
    ///   - table: the forecast's own runs, at least `runCount` of them.
    ///   - runCount: how many of the first runs are compared, at least 2.
    package init(scenario: Scenario, seed: UInt64, table: OutcomeTable, runCount: Int) {
        self.scenario = scenario
        self.seed = seed
        baseDowntimes = SensitivityStudy.downtimes(of: table, runCount)
        basePromoted = (0..<runCount).count { table[$0].promoted }
    }

    package var runCount: Int { baseDowntimes.count }
    package var baseMean: Double { baseDowntimes.reduce(0, +) / Double(baseDowntimes.count) }
    package var basePromotedFraction: Double { Double(basePromoted) / Double(baseDowntimes.count) }

    /// Nil if `shouldStop` became true before the result was known.
    package func effect(
        of changed: SystemModel, threads: Int, shouldStop: @escaping @Sendable () -> Bool,
        onProgress: (Int) -> Void = { _ in }
    ) -> Effect? {
        let table = Runner(model: changed, scenario: scenario, seed: seed).run(
            runCount: runCount, threads: threads, shouldStop: shouldStop, onProgress: onProgress)
        guard table.count == runCount else { return nil }
        let downtimes = SensitivityStudy.downtimes(of: table, runCount)
        guard let difference = PairedDifference(first: baseDowntimes, second: downtimes) else { return nil }
        let promoted = (0..<runCount).count { table[$0].promoted }
        return Effect(
            difference: difference.meanEstimate(), mean: downtimes.reduce(0, +) / Double(downtimes.count),
            promoted: Double(promoted) / Double(runCount))
    }

    private static func downtimes(of table: OutcomeTable, _ count: Int) -> [Double] {
        (0..<count).map { Double(table[$0].anySlotUnserved) }
    }
}
