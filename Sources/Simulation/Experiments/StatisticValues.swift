import ClusterModel
package import Quantities
package import Statistics
package import SystemModel

extension OutcomeTable {
    /// A quantity of one run: ns, 1 or 0 for yes or no, or an amount. It is infinite for anything that did not end or
    /// happen within the horizon, so "p99 below 12 s" means that it happens within 12 s in 99 % of runs.
    package func value(of quantity: Quantity, in runNumber: Int) -> Double {
        let row = self[runNumber]
        func unserved(_ length: Int64) -> Double { row.unservedAtHorizon ? .infinity : Double(length) }
        switch quantity {
        case .promoted: return row.promoted ? 1 : 0
        case .recovered: return row.recovered ? 1 : 0
        case .withoutReplica: return row.recovered && row.missing.contains(.replica) ? 1 : 0
        case .withoutPod: return row.recovered && row.missing.contains(.pod) ? 1 : 0
        case .anySlotUnserved: return unserved(row.anySlotUnserved)
        case .worstSlotUnserved: return unserved(row.worstSlotUnserved)
        case .milestone(let milestone): return time(of: milestone, in: runNumber).map(Double.init) ?? .infinity
        case .figure(let figure): return self.figure(figure, in: runNumber)
        }
    }

    /// The value of a statistic in each run: its quantity, or 1 if its event occurred.
    package func values(of statistic: Statistic) -> [Double] { values(of: statistic, first: count) }

    /// The same for the first runs only.
    func values(of statistic: Statistic, first limit: Int) -> [Double] {
        (0..<min(limit, count)).map { runNumber in
            let value = value(of: statistic.quantity, in: runNumber)
            if case .probability(let event) = statistic { return event.holds(for: value) ? 1 : 0 }
            return value
        }
    }
}

extension Statistic {
    /// The statistic of a sample (see `OutcomeTable.values`) with its 95 % interval: Wilson's for a proportion,
    /// Student's for a mean, order statistics for a quantile. A mean is infinite if any value is. Nil for no values.
    package func estimate(from values: [Double]) -> Estimate? {
        guard let summary = Summary(values) else { return nil }
        switch self {
        case .probability:
            return Share(values.count { $0 > 0 }, of: values.count)?.estimate
        case .mean:
            guard summary.maximum.isFinite else {
                return Estimate(value: .infinity, interval: Interval(low: .infinity, high: .infinity))
            }
            return summary.meanEstimate()
        case .quantile(_, let p): return summary.unboundedQuantileEstimate(p)
        }
    }

    /// The second system's statistic minus the first's, from runs with common random numbers. Nil if one of them is
    /// infinite, so that no difference exists.
    package func difference(from first: [Double], to second: [Double], seed: UInt64) -> Estimate? {
        switch self {
        case .probability:
            PairedProportions(first: first.map { $0 > 0 }, second: second.map { $0 > 0 })?.difference()
        case .mean:
            PairedDifference(first: first, second: second).flatMap {
                $0.differences.minimum.isFinite && $0.differences.maximum.isFinite ? $0.meanEstimate() : nil
            }
        case .quantile(_, let p):
            PairedQuantiles.difference(first: first, second: second, p: p, seed: seed)
        }
    }
}
