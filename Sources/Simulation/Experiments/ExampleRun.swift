package import ClusterModel
package import SystemModel

/// A representative run, chosen by its downtime.
package struct ExampleRun: Sendable {
    /// "median" or "99th percentile".
    package let name: String
    package let runNumber: Int
    /// When some slot had no master that accepted writes, ns after the fault.
    package let unserved: [Range<Int64>]

    /// The runs with the median and the 99th percentile downtime; the first one in a tie. A table does not record when
    /// slots were unserved, so a run is repeated if that is unknown.
    ///
    /// - Parameters:
    ///   - table: must have at least one row.
    ///   - known: when slots were unserved in a run, as `unserved` returns it.
    package static func all(
        of table: OutcomeTable, _ model: SystemModel, _ scenario: Scenario, seed: UInt64,
        known: (Int) -> [Range<Int64>]? = { _ in nil }
    ) -> [ExampleRun] {
        func downtime(_ index: Int) -> Int64 { table[index].unservedAtHorizon ? .max : table[index].anySlotUnserved }
        let runsByDowntime = (0..<table.count).sorted { (downtime($0), $0) < (downtime($1), $1) }
        return [("median", 0.5), ("99th percentile", 0.99)].map { name, quantile in
            let runNumber = runsByDowntime[min(Int(quantile * Double(runsByDowntime.count)), runsByDowntime.count - 1)]
            if let unserved = known(runNumber) {
                return ExampleRun(name: name, runNumber: runNumber, unserved: unserved)
            }
            let simulation = ClusterSimulation(model: model, scenario: scenario, seed: seed)
            simulation.recorder.keepsServing = true
            _ = simulation.replicate(runNumber)
            return ExampleRun(name: name, runNumber: runNumber, unserved: unserved(in: simulation))
        }
    }

    /// When some slot had no master that accepted writes in the run that has just ended, ns after the fault.
    ///
    /// - Parameter simulation: one that `keepsServing`.
    package static func unserved(in simulation: ClusterSimulation) -> [Range<Int64>] {
        unserved(after: simulation.recorder.servingChanges, until: simulation.scenario?.horizon ?? 0)
    }

    /// - Parameter end: a period that has not ended by then is truncated.
    static func unserved(after changes: [ServingChange], until end: Int64) -> [Range<Int64>] {
        var downParts: Set<Int> = []
        var periods: [Range<Int64>] = []
        var now: Int64 = 0
        func advance(to time: Int64) {
            guard time > now else { return }
            if !downParts.isEmpty {
                let start: Int64 = periods.last?.upperBound == now ? periods.removeLast().lowerBound : now
                periods.append(start..<time)
            }
            now = time
        }
        for change in changes {
            advance(to: min(change.time, end))
            if change.process < 0 { downParts.insert(change.part) } else { downParts.remove(change.part) }
        }
        advance(to: end)
        return periods
    }
}
