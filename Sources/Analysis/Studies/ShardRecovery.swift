import ClusterModel
package import Experiments
package import Statistics

/// How many shards refuse writes at each moment after a fault, over all runs.
package struct ShardRecovery: Sendable {
    package let runCount: Int
    /// Shards in which some slots have no master that accepts writes.
    package let unwritable: RecoveryCurve
    /// The unwritable shards whose master is gone and has not been replaced.
    package let masterless: RecoveryCurve
    /// Evenly spaced times in ns after the fault, until nothing changes any more in 95 % of runs.
    package let moments: [Int64]

    package struct RecoveryCurve: Sendable {
        /// The peak number of shards.
        package let most: Estimate
        /// The time in ns from which at most half of the peak number of shards are affected.
        package let half: Durations
        /// The time in ns from which no shard is affected.
        package let none: Durations
        /// The number of affected shards at each element of `moments`.
        package let counts: [Range]
    }

    /// The 5th, 50th and 95th percentile of a shard count across runs.
    package struct Range: Sendable, Equatable {
        package let p5: Int
        package let p50: Int
        package let p95: Int
    }

    /// Nil if in half of the runs no two shards refuse writes at once, or if the table has no shard counts.
    package init?(_ table: OutcomeTable) {
        let histories = Array(table.shardHistories)
        let unwritable = histories.map { ShardSteps($0) { $0.unwritable } }
        let masterless = histories.map { ShardSteps($0) { $0.masterless } }
        guard let peaks = Summary(unwritable.map(\.peak)), peaks.quantile(0.5) >= 2 else { return nil }
        let lastChangeTimes = histories.map { $0.last?.time ?? 0 }.sorted()
        let curveEnd = lastChangeTimes[RecoveryCurve.index(of: 0.95, among: lastChangeTimes.count)]
        let step = Self.step(until: curveEnd)
        let stepCount: Int64 = (curveEnd + step - 1) / step
        moments = (0...stepCount).map { $0 * step }
        guard let unwritableCurve = RecoveryCurve(unwritable, moments),
            let masterlessCurve = RecoveryCurve(masterless, moments)
        else {
            return nil
        }
        self.unwritable = unwritableCurve
        self.masterless = masterlessCurve
        runCount = histories.count
    }

    /// A round step size that needs at most 60 steps, ns.
    private static func step(until end: Int64) -> Int64 {
        let candidatesInMs: [Int64] = [
            100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 60_000, 120_000, 300_000, 600_000,
        ]
        return candidatesInMs.map { $0 * 1_000_000 }.first { end / $0 < 60 } ?? end / 60 + 1
    }
}

/// One of a run's two shard counts, as a step function of time.
private struct ShardSteps {
    let steps: [(time: Int64, count: Int)]
    let peak: Double

    init(_ history: [ShardCount], _ count: (ShardCount) -> Int32) {
        steps = history.map { ($0.time, Int(count($0))) }
        peak = Double(steps.map(\.count).max() ?? 0)
    }

    /// The time from which the count stays at or below that fraction of its peak; infinite if it is higher at the
    /// horizon.
    func recoveryTime(toFractionOfPeak fraction: Double) -> Double {
        guard let lastAbove = steps.lastIndex(where: { Double($0.count) > fraction * peak }) else { return 0 }
        return lastAbove + 1 < steps.count ? Double(steps[lastAbove + 1].time) : .infinity
    }
}

extension ShardRecovery.RecoveryCurve {
    /// The index of a quantile among `count` ascending values.
    fileprivate static func index(of fraction: Double, among count: Int) -> Int {
        Int((fraction * Double(count - 1)).rounded())
    }

    fileprivate init?(_ histories: [ShardSteps], _ moments: [Int64]) {
        guard let peaks = Summary(histories.map(\.peak)),
            let half = Durations(histories.map { $0.recoveryTime(toFractionOfPeak: 0.5) }),
            let none = Durations(histories.map { $0.recoveryTime(toFractionOfPeak: 0) })
        else { return nil }
        self.most = peaks.quantileEstimate(0.5)
        self.half = half
        self.none = none
        // For each run, the number of its steps up to the current moment.
        var positions = histories.map { _ in 0 }
        counts = moments.map { moment in
            let sortedCounts = histories.indices.map { index in
                let steps = histories[index].steps
                while positions[index] < steps.count, steps[positions[index]].time <= moment { positions[index] += 1 }
                return positions[index] == 0 ? 0 : steps[positions[index] - 1].count
            }.sorted()
            func quantile(_ fraction: Double) -> Int {
                sortedCounts[Self.index(of: fraction, among: sortedCounts.count)]
            }
            return ShardRecovery.Range(p5: quantile(0.05), p50: quantile(0.5), p95: quantile(0.95))
        }
    }
}
