package import Capacity
import ClusterModel
import Statistics
package import Survival
package import SystemModel

/// The workload up to which an event is survived.
package struct BreakingPoint: Sendable {
    package enum Cause: Sendable {
        /// A run that fails just beyond the point, with the cluster at that workload.
        indirect case run(FaultRun, in: SystemModel)
        /// The event is survived until the workload reaches a hard limit.
        case limit(LimitUse)
    }

    package let kind: FaultKind
    /// The multiple of today's keys, reads and writes. If the size is unknown, it is a part of the largest dataset that
    /// fits. It is 0 if the event fails with any amount of data.
    package let factor: Double
    /// The `used_memory` of the busiest master at that point, in bytes.
    package let usedMemory: Double
    /// The time until the stated growth gets there; 0 if `factor` is at most 1. Nil if that takes more than ten years,
    /// or if the dataset's size is unknown.
    package let months: Double?
    package let cause: Cause
}

extension Assessment {
    /// The nearest breaking point of some results of one kind. Nil if the event fails whatever the workload is, if
    /// nothing limits it, or if an unknown size does not change its verdict.
    ///
    /// - Parameter isConfirmed: whether the point must pass as many runs as today's result has. Otherwise it is an
    ///   upper bound from one or two runs.
    package func breakingPoint(of results: [FaultResult], isConfirmed: Bool = false) throws(Interrupted)
        -> BreakingPoint?
    {
        let failsAnyway = results.contains { result in
            // Data that does not fit depends on the workload too. Any other harm does not.
            if result.failsWithData { return false }
            if result.runs.harm != nil { return true }
            return result.verdict.harm != nil && result.verdict.harm != .doesNotFit
        }
        let criticalResult = results.first { $0.failsWithData || $0.failureIfFull != nil } ?? results.worst
        guard !failsAnyway, let criticalResult, let scale = WorkloadModel(model) else { return nil }
        let test =
            !criticalResult.failsWithData
            ? LoadTest(criticalResult.runs, defaultLimit: defaultLimit(of: criticalResult.kind))
            : LoadTest(anyHarmOf: criticalResult.runs)
        return try BreakingPointSearch(
            scale: scale, ceiling: scale.workload.isSizeKnown ? ceiling : nil, test: test, size: SampleSize(model),
            effort: effort, confirmingRuns: isConfirmed ? criticalResult.runs.count : 0
        ).run(criticalResult)
    }
}

extension FaultResult {
    /// A resync fails, or a probe stops a server that loads its data. Less data may avoid either.
    fileprivate var failsWithData: Bool { resyncFailure != nil || obstacle == .stoppedByProbe }
}

/// Bisects the workload. The formulas give the point at which a single resync fails or the data no longer fits, and the
/// simulation finds anything that fails before that.
///
/// The search follows a path: a function from a positive number, the position, to a workload that grows with it. The
/// position is a multiple of some workload, or represents a date.
private struct BreakingPointSearch {
    /// Builds the cluster's model for any other workload.
    let scale: WorkloadModel
    /// The first hard capacity limit; nil if there is none or the dataset's size is unknown.
    let ceiling: WorkloadCeiling?
    /// The faults to simulate, and the rule that decides whether a run fails.
    let test: LoadTest
    let size: SampleSize
    let effort: Effort
    /// The runs that must do no harm at the point that is found.
    let confirmingRuns: Int

    private typealias Point = (position: Double, cause: BreakingPoint.Cause)

    /// A bisection by simulation ends when the ratio of its bounds is this small.
    private static let precision = 1.05
    private static let coarsePrecision = 1.25
    /// The range of multiples that is searched. A failure at the lower end counts as one with any amount of data.
    private static let minFactor = 0.001
    private static let maxFactor = 1000.0
    /// The ratio between the resync limit of the formulas and the positions just below and above it.
    private static let resyncMargin = 1.002

    func run(_ result: FaultResult) throws(Interrupted) -> BreakingPoint? {
        let today = scale.workload.demand
        let path: (Double) -> Demand
        let point: Point?
        if let failure = result.failureIfFull, let fullest = scale.largest {
            // The size of the dataset is unknown, so the position is a fraction of the largest one that fits.
            path = { fullest.holding(keys: fullest.keys.value * $0) }
            let simulatedPoint = try simulate(path, in: Self.minFactor...1, within: Self.coarsePrecision)
            point = simulatedPoint ?? (position: 1, cause: .run(failure, in: model(at: fullest)))
        } else {
            guard scale.workload.isSizeKnown, today.keys.value > 0 else { return nil }
            path = today.scaled
            let isOverCeiling = (ceiling?.factor ?? 1) < 1
            let failsToday = result.failsWithData || isOverCeiling
            let range = failsToday ? Self.minFactor...1 : 1...Self.maxFactor
            point = try search(path, in: range, ceilingAt: ceiling?.factor, passesAtStart: !failsToday)
        }
        guard let (position, cause) = point else { return nil }
        var monthsLeft: Double?
        if scale.workload.isSizeKnown, let untilFailure = try months(until: position) {
            monthsLeft = min(untilFailure, ceiling?.months ?? untilFailure)
        }
        return BreakingPoint(
            kind: result.kind, factor: position > Self.minFactor ? position : 0,
            usedMemory: scale.usedMemory(at: path(position)),
            months: monthsLeft, cause: cause)
    }

    /// The months until the stated growth reaches the breaking point at `factor`; nil if that takes over ten years.
    private func months(until factor: Double) throws(Interrupted) -> Double? {
        let today = scale.workload.demand
        guard factor > 1 else { return 0 }
        guard today.grows else { return nil }
        // The search needs positive numbers, so today is 1 and each year adds 1.
        let nextTenYears = 1.0...11
        let months = { (position: Double) in 12 * (position - 1) }
        let growsAtOneRate = [today.newKeys, today.reads, today.writes].allSatisfy {
            $0.value == 0 || $0.growth == today.keys.growth
        }
        guard growsAtOneRate, case .compound = today.keys.growth else {
            // The future workload is not just a multiple of today's, so it needs a search of its own.
            let path = { (position: Double) in today.after(months: months(position)) }
            let ceilingPosition = ceiling?.months.map { 1 + $0 / 12 }
            let point = try search(path, in: nextTenYears, ceilingAt: ceilingPosition, passesAtStart: true)
            return point.map { months($0.position) }
        }
        return Bisection.first(in: nextTenYears, within: 1.0001) {
            today.keys.after(months: months($0)) >= factor * today.keys.value
        }
        .map(months)
    }

    /// The last position on a path at which the event is survived; nil if no failure or hard limit is found.
    ///
    /// - Parameter limit: the position of `ceiling` on this path.
    /// - Parameter passesAtStart: the lower bound is known to pass, so it is not simulated.
    private func search(
        _ path: (Double) -> Demand, in range: ClosedRange<Double>, ceilingAt limit: Double?, passesAtStart: Bool
    ) throws(Interrupted) -> Point? {
        guard var point = try screen(path, in: range, ceilingAt: limit, passesAtStart: passesAtStart) else {
            return nil
        }
        // A rare harm begins earlier. A position that fails costs few runs, so the search descends in growing steps.
        var step: Double = Self.precision
        while point.position > range.lowerBound, let failure = try harmfulRun(with: path(point.position)) {
            point = (max(range.lowerBound, point.position / step), .run(failure, in: model(at: path(point.position))))
            step *= Self.precision
        }
        return point
    }

    /// The first of the confirming runs that does harm; nil if none does.
    private func harmfulRun(with amounts: Demand) throws(Interrupted) -> FaultRun? {
        guard confirmingRuns > 0 else { return nil }
        let store = RunStore(model(at: amounts), effort, endsAtResyncLoop: true)
        for done in stride(from: 0, to: confirmingRuns, by: size.comparisons) {
            let runs: [FaultRun] = try store.runs(of: test.faults, count: min(confirmingRuns, done + size.comparisons))
            if let failure = test.failure(in: runs), failure.harm != nil { return failure }
        }
        return nil
    }

    /// Like `search`, with one or two runs at each position.
    private func screen(
        _ path: (Double) -> Demand, in range: ClosedRange<Double>, ceilingAt limit: Double?, passesAtStart: Bool
    ) throws(Interrupted) -> Point? {
        func firstPosition(_ holds: (Demand) -> Bool) -> Double? {
            Bisection.first(in: range, within: 1.001) { holds(path($0)) }
        }
        // Larger servers take hours of simulated time, and `capacity` advises more shards long before.
        let maxMemory = max(SizeBounds.serverMemory, 2 * scale.usedMemory(at: scale.workload.demand))
        let lastSimulable =
            firstPosition { scale.usedMemory(at: $0) > maxMemory || scale.isTooLargeToSimulate($0) } ?? range.upperBound
        let end = max(range.lowerBound, min(lastSimulable, limit ?? lastSimulable))
        // The breaking point is likely where the formulas say that a resync fails, so the range is split around there.
        var sectionEnds = [end]
        let resyncLimit = firstPosition { model(at: $0).resyncFailure != nil }
        if let resyncLimit, resyncLimit * Self.resyncMargin < end {
            sectionEnds = [resyncLimit / Self.resyncMargin, resyncLimit * Self.resyncMargin, end]
                .filter { $0 > range.lowerBound }
        }
        var low = range.lowerBound
        for high in sectionEnds {
            let passesAtLow = passesAtStart || low > range.lowerBound
            if let point = try simulate(path, in: low...high, within: Self.precision, passesAtStart: passesAtLow) {
                return point
            }
            low = high
        }
        // No simulation has failed, so only a hard limit within the searched range is a breaking point.
        guard let limit, limit <= lastSimulable, let ceiling else { return nil }
        return (position: end, cause: .limit(ceiling.limit))
    }

    /// Bisects a range by simulation. Returns the last position that passes and the cause of the failure beyond it; nil
    /// if nothing in the range fails.
    private func simulate(
        _ path: (Double) -> Demand, in range: ClosedRange<Double>, within ratio: Double, passesAtStart: Bool = false
    ) throws(Interrupted) -> Point? {
        var lastPassed: Double = range.lowerBound
        var cause: BreakingPoint.Cause? = nil
        let precision = size.isLarge ? Self.coarsePrecision : ratio
        let runCount = size.isLarge ? 1 : 2
        // The closure returns whether a position fails, and records the bounds as the bisection narrows them.
        _ = try Bisection.first(in: range, within: precision) { position throws(Interrupted) in
            if passesAtStart, position == range.lowerBound { return false }
            let store = RunStore(model(at: path(position)), effort, endsAtResyncLoop: true)
            guard let failure = test.failure(in: try store.runs(of: test.faults, count: runCount)) else {
                lastPassed = position
                return false
            }
            cause = .run(failure, in: store.model)
            return true
        }
        return cause.map { (lastPassed, $0) }
    }

    private func model(at amounts: Demand) -> SystemModel {
        scale.model(at: amounts, deriving: scale.workload.derived.union([.load]))
    }
}
