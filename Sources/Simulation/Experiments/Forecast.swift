package import ClusterModel
package import Quantities
package import Statistics

/// The forecast for a fault, from a table of runs: probabilities, times and causes, each with its 95 % interval.
///
/// A `Share` is a fraction of all runs. The horizon is the end of a run's simulated time.
package struct Forecast: Sendable {
    /// The number of runs counted; at least 1.
    package let runCount: Int
    /// The runs in which some replica was promoted.
    package let promoted: Share
    /// The runs that meet the conditions of `Outcome.recovered`.
    package let recovered: Share
    /// The cluster recovered, but at the horizon (the end of the run) some master has no replica.
    package let withoutReplica: Share
    /// It recovered, but some pod still waits for a worker.
    package let withoutPod: Share
    /// It recovered, but a drain is still running.
    package let undrained: Share
    /// Whether it recovered or not: no server has the keys of some shard any more.
    package let withoutKeys: Share
    /// In the order of `Milestone.allCases`; those that never happened have a count of 0.
    package let stages: [Stage]
    /// Time with at least one slot that refuses writes.
    package let anySlotUnserved: Durations
    /// The write downtime of the worst slots.
    package let worstSlotUnserved: Durations
    /// Why runs did not recover, most frequent first; ties in their declared order.
    package let obstacles: [(obstacle: Outcome.Obstacle, share: Share)]
    /// In the order of `Figure.allCases`.
    private let figures: [Spread]

    /// Nil for a table without a row.
    package init?(_ table: OutcomeTable) {
        let runNumbers = 0..<table.count
        func share(_ predicate: (OutcomeTable.Row) -> Bool) -> Share? {
            Share(runNumbers.count { predicate(table[$0]) }, of: table.count)
        }
        guard let promoted = share(\.promoted), let recovered = share(\.recovered),
            let withoutReplica = share({ $0.recovered && $0.missing.contains(.replica) }),
            let withoutPod = share({ $0.recovered && $0.missing.contains(.pod) }),
            let undrained = share({ $0.recovered && $0.missing.contains(.drain) }),
            let withoutKeys = share({ $0.missing.contains(.keys) }),
            let anySlot = Self.downtime(in: table, \.anySlotUnserved),
            let worstSlot = Self.downtime(in: table, \.worstSlotUnserved)
        else { return nil }
        runCount = table.count
        self.promoted = promoted
        self.recovered = recovered
        self.withoutReplica = withoutReplica
        self.withoutPod = withoutPod
        self.undrained = undrained
        self.withoutKeys = withoutKeys
        stages = Milestone.allCases.map { Stage($0, in: table) }
        anySlotUnserved = anySlot
        worstSlotUnserved = worstSlot
        obstacles = Forecast.obstacles(in: table)
        figures = Figure.allCases.compactMap { figure in
            Summary(runNumbers.map { table.figure(figure, in: $0) }).map(Spread.init)
        }
    }

    private static func obstacles(in table: OutcomeTable) -> [(obstacle: Outcome.Obstacle, share: Share)] {
        var entries: [(order: Int, obstacle: Outcome.Obstacle, share: Share)] = []
        for (order, obstacle) in Outcome.Obstacle.allCases.enumerated() where obstacle != .none {
            let count = (0..<table.count).count { !table[$0].recovered && table[$0].obstacle == obstacle }
            if count > 0, let share = Share(count, of: table.count) { entries.append((order, obstacle, share)) }
        }
        entries.sort { first, second in
            if first.share.count != second.share.count { return first.share.count > second.share.count }
            return first.order < second.order
        }
        return entries.map { (obstacle: $0.obstacle, share: $0.share) }
    }

    /// Over all runs; durations are ns.
    package subscript(_ figure: Figure) -> Spread { figures[figure.rawValue] }

    /// A fraction of all runs.
    package typealias Share = Statistics.Share

    /// Mean and quantiles of one quantity: Student's interval for the mean, order statistics for the quantiles.
    package struct Spread: Sendable, Equatable {
        package let mean: Estimate
        package let p50: Estimate
        package let p90: Estimate
        package let p95: Estimate
        package let p99: Estimate

        init(_ summary: Summary) {
            mean = summary.meanEstimate(atLeast: 0)
            p50 = summary.quantileEstimate(0.50)
            p90 = summary.quantileEstimate(0.90)
            p95 = summary.quantileEstimate(0.95)
            p99 = summary.tailEstimate
        }

        /// The quantiles with their names, in order.
        package var quantiles: [(name: String, estimate: Estimate)] {
            [("p50", p50), ("p90", p90), ("p95", p95), ("p99", p99)]
        }
    }

    /// When a milestone was reached, in ns after the fault, over the runs that reached it.
    package struct Stage: Sendable {
        package let milestone: Milestone
        package let count: Int
        /// Nil if no run reached it.
        package let spread: Spread?

        init(_ milestone: Milestone, in table: OutcomeTable) {
            self.milestone = milestone
            let times = (0..<table.count).compactMap { table.time(of: milestone, in: $0).map(Double.init) }
            count = times.count
            spread = Summary(times).map(Spread.init)
        }
    }

    /// The distribution of a downtime. One that has not ended at the horizon counts as infinite.
    private static func downtime(in table: OutcomeTable, _ length: (OutcomeTable.Row) -> Int64) -> Durations? {
        Durations((0..<table.count).map { table[$0].unservedAtHorizon ? .infinity : Double(length(table[$0])) })
    }
}
