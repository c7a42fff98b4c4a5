import ClusterModel
import Statistics
package import Survival

/// Decides whether the first runs of two versions of a cluster are enough to compare them.
///
/// Runs with the same number use the same random numbers, so a difference is often clear long before either median is
/// precise. So few runs can miss a rare failure, and a gate must not rely on them.
extension Assessment {
    /// Whether the downtime and the lost writes of a kind of fault each clearly differ, or clearly don't.
    package func comparesClearly(with other: Assessment, in kind: FaultKind) throws(Interrupted) -> Bool {
        let own: [FaultResult] = try results(of: kind)
        let others: [FaultResult] = try other.results(of: kind)
        let runsAgree: Bool = (own + others).allSatisfy { result in
            result.endless == 0 && Set(result.runs.map(\.harm)).count == 1
        }
        guard runsAgree, let old = own.worst?.runs, let new = others.worst?.runs else { return false }

        let seconds = PairedSamples(old: old.map { $0.downtime / 1e9 }, new: new.map { $0.downtime / 1e9 })
        let writes = PairedSamples(old: old.map(\.outcome.writesLost), new: new.map(\.outcome.writesLost))
        return seconds.isClear(as: .downtime(of: nil, limit: 0)) { $0.quantileEstimate(0.5) }
            && writes.isClear(as: .count) { $0.meanEstimate(atLeast: 0) }
    }
}

/// One figure of each run, for both versions.
struct PairedSamples {
    let old: [Double]
    let new: [Double]

    /// True if the statistic is known on both sides to within 1 or 10 %, and either one side is worse, or the mean
    /// difference of the pairs is certainly that small too.
    func isClear(as kind: SampledFigure.Kind, statistic: (Summary) -> Estimate) -> Bool {
        guard old.count == new.count, let before = Summary(old).map(statistic), let after = Summary(new).map(statistic),
            let difference: Interval = Summary(zip(new, old).map(-))?.meanEstimate().interval
        else { return false }
        guard [before, after].allSatisfy({ $0.interval.high - $0.interval.low <= 2 * Self.tolerance(of: $0) }) else {
            return false
        }
        if SampledFigure(after).isWorse(than: SampledFigure(before), as: kind) { return true }
        if SampledFigure(before).isWorse(than: SampledFigure(after), as: kind) { return true }
        return max(-difference.low, difference.high) < Self.tolerance(of: before)
    }

    private static func tolerance(of estimate: Estimate) -> Double { max(1, 0.1 * estimate.value) }
}
