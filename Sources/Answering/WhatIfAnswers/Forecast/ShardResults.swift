import ClusterAnswers
import Documents
import Studies

extension ShardRecovery {
    /// Converts the number of shards that are down over time to its form in results.
    ///
    /// - Parameters:
    ///   - shards: the number of shards that initially have slots.
    ///   - needsAll: the value of `cluster-require-full-coverage`.
    func downtime(of shards: Int, needsAll: Bool) -> ShardDowntime {
        let moments = moments.enumerated().map { index, time in
            ShardDowntime.Moment(
                time: time.inMilliseconds, withoutWrites: counts(unwritable.counts[index]),
                withoutMaster: counts(masterless.counts[index]))
        }
        return ShardDowntime(
            of: shards, replications: runCount, withoutWrites: recovery(unwritable),
            withoutMaster: recovery(masterless),
            moments: moments, fullCoverage: needsAll)
    }

    private func recovery(_ curve: RecoveryCurve) -> ShardDowntime.Recovery {
        ShardDowntime.Recovery(
            most: EstimateValue(curve.most, decimals: 1), halfBack: DurationSummary(curve.half),
            allBack: DurationSummary(curve.none))
    }

    private func counts(_ range: Range) -> ShardDowntime.Counts {
        ShardDowntime.Counts(p5: range.p5, p50: range.p50, p95: range.p95)
    }
}
