package import ClusterModel
package import Quantities

/// The outcomes of many runs, one row each, without a heap object per row. Ten million rows take about 2 GB.
///
/// Besides its `Row`, a run has a time for each `Milestone` (a stage of a failover), and a value for each `Figure` (a
/// measured quantity, such as the lost writes).
///
/// Threads write the rows of different runs concurrently, and reading starts only after they are done. There is no
/// other synchronisation, hence `@unchecked`.
package final class OutcomeTable: @unchecked Sendable {
    /// One run, without its milestones and figures. Times are ns.
    package struct Row: BitwiseCopyable, Sendable {
        package var promoted: Bool
        package var recovered: Bool
        package var unservedAtHorizon: Bool
        /// Index into `Outcome.Obstacle.allCases`.
        var obstacleIndex: UInt8
        package var missing: Outcome.Missing
        package var anySlotUnserved: Int64
        package var worstSlotUnserved: Int64

        package var obstacle: Outcome.Obstacle { Outcome.Obstacle.allCases[Int(obstacleIndex)] }
    }

    private static let milestoneCount = Milestone.allCases.count
    private static let figureCount = Figure.allCases.count

    /// Marks a figure that an older journal did not record.
    static let unknown = -1.0

    /// The maximum number of rows.
    let capacity: Int
    private let rows: UnsafeMutablePointer<Row>
    /// One value for each milestone or figure, run after run. A time of -1 means that the milestone was not reached.
    private let milestoneTimes: UnsafeMutablePointer<Int64>
    private let figures: UnsafeMutablePointer<Double>
    /// The number of shards out of service over time, for the first runs.
    private let shardCounts: UnsafeMutablePointer<[ShardCount]>
    /// The number of runs that keep shard counts.
    private let shardHistoryCount: Int
    /// The number of filled rows: runs 0..<count.
    package private(set) var count = 0

    /// An empty table with room for `capacity` runs.
    ///
    /// - Parameter counted: how many of the first runs keep their shard counts over time.
    package init(capacity: Int, counted: Int = 0) {
        self.capacity = capacity
        shardHistoryCount = min(counted, capacity)
        shardCounts = .allocate(capacity: shardHistoryCount)
        shardCounts.initialize(repeating: [], count: shardHistoryCount)
        rows = .allocate(capacity: capacity)
        milestoneTimes = .allocate(capacity: capacity * OutcomeTable.milestoneCount)
        figures = .allocate(capacity: capacity * OutcomeTable.figureCount)
    }

    deinit {
        shardCounts.deinitialize(count: shardHistoryCount)
        shardCounts.deallocate()
        rows.deallocate()
        milestoneTimes.deallocate()
        figures.deallocate()
    }

    /// Called once for each run, by the thread that simulated it.
    func set(_ index: Int, _ outcome: borrowing Outcome) {
        precondition(index < capacity)
        rows[index] = Row(
            promoted: outcome.promoted, recovered: outcome.recovered, unservedAtHorizon: outcome.unservedAtHorizon,
            obstacleIndex: UInt8(clamping: Outcome.Obstacle.allCases.firstIndex(of: outcome.obstacle) ?? 0),
            missing: outcome.missing, anySlotUnserved: outcome.anySlotUnserved,
            worstSlotUnserved: outcome.worstSlotUnserved)
        store(outcome.milestones, outcome.figures, of: index)
    }

    /// Stores a run's shard counts, if it is among the first runs. `map` makes a real copy, so that the simulation can
    /// reuse its own buffer.
    func set(_ index: Int, _ counts: [ShardCount]) {
        if index < shardHistoryCount { shardCounts[index] = counts.map(\.self) }
    }

    /// How many shards were out of service, in order of time, in each of the first runs.
    package var shardHistories: UnsafeBufferPointer<[ShardCount]> {
        UnsafeBufferPointer(start: shardCounts, count: min(shardHistoryCount, count))
    }

    private func store(_ milestones: [Int64], _ values: [Double], of index: Int) {
        precondition(milestones.count == OutcomeTable.milestoneCount && values.count == OutcomeTable.figureCount)
        for milestone in 0..<OutcomeTable.milestoneCount {
            milestoneTimes[index * OutcomeTable.milestoneCount + milestone] = milestones[milestone]
        }
        for figure in 0..<OutcomeTable.figureCount {
            figures[index * OutcomeTable.figureCount + figure] = values[figure]
        }
    }

    /// Appends a previously computed row.
    ///
    /// - Parameters:
    ///   - milestones: ns; -1 for a milestone that was not reached.
    ///   - figures: `unknown` for a figure that the row's version did not record.
    func append(_ row: Row, milestones: [Int64], figures: [Double]) {
        precondition(count < capacity)
        rows[count] = row
        store(milestones, figures, of: count)
        count += 1
    }

    /// Makes the rows 0..<count readable. Call it once all threads have written them with `set`.
    func close(count: Int) { self.count = count }

    package subscript(_ runNumber: Int) -> Row {
        precondition(runNumber < count)
        return rows[runNumber]
    }

    /// Nanoseconds after the fault; nil if the milestone was not reached.
    package func time(of milestone: Milestone, in runNumber: Int) -> Int64? {
        precondition(runNumber < count)
        let time = milestoneTimes[runNumber * OutcomeTable.milestoneCount + milestone.rawValue]
        return time < 0 ? nil : time
    }

    /// The figure's value in one run. Durations are in ns.
    package func figure(_ figure: Figure, in runNumber: Int) -> Double {
        precondition(runNumber < count)
        return figures[runNumber * OutcomeTable.figureCount + figure.rawValue]
    }
}
