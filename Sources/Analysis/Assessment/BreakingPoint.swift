package import Capacity
import Statistics
package import Survival
package import SystemModel

/// The workload up to which an event is survived.
package struct BreakingPoint: Sendable {
    package enum Cause: Sendable, Equatable {
        case resync(ResyncFailure)
        case harm(Harm)
        /// The event is survived until the workload reaches a hard limit.
        case limit(LimitUse)

        package init(_ run: FaultRun) {
            self = run.resyncFailure.map(Cause.resync) ?? .harm(run.harm ?? .tooSlow)
        }
    }

    package let kind: FaultKind
    /// The multiple of today's keys, reads and writes. If the size is unknown, it is a part of the largest dataset that
    /// fits. It is 0 if the event fails with any amount of data.
    package let factor: Double
    /// The `used_memory` of the busiest master at that point, in bytes.
    package let usedMemory: Double
    /// The time until the stated growth gets there; nil if that takes more than ten years.
    package let months: Double?
    package let cause: Cause
}

extension Assessment {
    /// The nearest breaking point of some results of one kind. Nil if the event fails whatever the workload is, if
    /// nothing limits it, or if an unknown size does not change its verdict.
    package func breakingPoint(of results: [FaultResult]) throws(Interrupted) -> BreakingPoint? {
        let failsAnyway = results.contains { result in
            result.resyncFailure == nil
                && (result.runs.harm != nil || ![nil, .doesNotFit].contains(result.verdict.harm))
        }
        let subject = results.first { $0.resyncFailure != nil || $0.failureIfFull != nil } ?? results.worst
        guard !failsAnyway, let subject, let scale = WorkloadModel(model) else { return nil }
        let test =
            subject.resyncFailure == nil
            ? LoadTest(subject.runs, defaultLimit: defaultLimit(of: subject.kind))
            : LoadTest(resyncsOf: subject.runs)
        return try BreakingPointSearch(
            scale: scale, ceiling: scale.workload.isSizeKnown ? ceiling : nil, test: test, size: SampleSize(model),
            effort: effort
        ).run(subject)
    }
}

/// Bisects the workload. The formulas give the point at which a single resync fails or the data no longer fits, and the
/// simulation finds anything that fails before that.
private struct BreakingPointSearch {
    let scale: WorkloadModel
    let ceiling: WorkloadCeiling?
    let test: LoadTest
    let size: SampleSize
    let effort: Effort

    private typealias Point = (position: Double, cause: BreakingPoint.Cause)

    private static let precision = 1.05
    private static let smallest = 0.001

    func run(_ result: FaultResult) throws(Interrupted) -> BreakingPoint? {
        let today = scale.workload.demand
        let path: (Double) -> Demand
        let point: Point?
        if let failure = result.failureIfFull, let fullest = scale.fullest {
            path = { fullest.holding(keys: fullest.keys.value * $0) }
            point = try simulate(path, in: Self.smallest...1, within: 1.25) ?? (1, BreakingPoint.Cause(failure))
        } else {
            guard scale.workload.isSizeKnown, today.keys.value > 0 else { return nil }
            path = today.scaled
            let failsToday = result.resyncFailure != nil || ceiling?.factor ?? 1 < 1
            point = try search(
                path, in: failsToday ? Self.smallest...1 : 1...1000, ceilingAt: ceiling?.factor,
                passesAtStart: !failsToday)
        }
        guard let (position, cause) = point else { return nil }
        return BreakingPoint(
            kind: result.kind, factor: position > Self.smallest ? position : 0,
            usedMemory: scale.usedMemory(at: path(position)),
            months: scale.workload.isSizeKnown
                ? try months(until: position).map { min($0, ceiling?.months ?? $0) } : nil, cause: cause)
    }

    private func months(until factor: Double) throws(Interrupted) -> Double? {
        let today = scale.workload.demand
        guard factor > 1 else { return 0 }
        guard today.grows else { return nil }
        // The search needs positive numbers, so today is 1 and each year adds 1.
        let years = 1.0...11
        let months = { (position: Double) in 12 * (position - 1) }
        let growsAlike = [today.newKeys, today.reads, today.writes].allSatisfy {
            $0.value == 0 || $0.growth == today.keys.growth
        }
        guard growsAlike, case .compound = today.keys.growth else {
            return try search(
                { today.after(months: months($0)) }, in: years, ceilingAt: ceiling?.months.map { 1 + $0 / 12 },
                passesAtStart: true
            ).map {
                months($0.position)
            }
        }
        return Bisection.first(in: years, within: 1.0001) {
            today.keys.after(months: months($0)) >= factor * today.keys.value
        }
        .map(months)
    }

    /// The last position on a path of growing workloads at which the event is survived.
    private func search(
        _ path: (Double) -> Demand, in range: ClosedRange<Double>, ceilingAt limit: Double?, passesAtStart: Bool
    ) throws(Interrupted) -> Point? {
        func first(_ holds: (Demand) -> Bool) -> Double? {
            Bisection.first(in: range, within: 1.001) { holds(path($0)) }
        }
        // Larger servers take hours of simulated time, and `capacity` advises more shards long before.
        let largest = max(SizeBounds.serverMemory, 2 * scale.usedMemory(at: scale.workload.demand))
        let last = first { scale.usedMemory(at: $0) > largest || scale.isTooLargeToSimulate($0) } ?? range.upperBound
        let end = max(range.lowerBound, min(last, limit ?? last))
        var stops = [end]
        if let lone = first({ model(at: $0).shardLoad.resyncFailure != nil }), lone * 1.002 < end {
            stops = [lone / 1.002, lone * 1.002, end].filter { $0 > range.lowerBound }
        }
        var low = range.lowerBound
        for high in stops {
            let isKnown = passesAtStart || low > range.lowerBound
            if let point = try simulate(path, in: low...high, within: Self.precision, passesAtStart: isKnown) {
                return point
            }
            low = high
        }
        return limit ?? .infinity <= last ? ceiling.map { (end, .limit($0.limit)) } : nil
    }

    private func simulate(
        _ path: (Double) -> Demand, in range: ClosedRange<Double>, within ratio: Double, passesAtStart: Bool = false
    ) throws(Interrupted) -> Point? {
        var passed: Double = range.lowerBound
        var cause: BreakingPoint.Cause? = nil
        _ = try Bisection.first(in: range, within: size.isLarge ? 1.25 : ratio) { position throws(Interrupted) in
            if passesAtStart, position == range.lowerBound { return false }
            let store = RunStore(model(at: path(position)), effort, endsAtResyncLoop: true)
            guard let failure = test.failure(in: try store.runs(of: test.faults, count: size.isLarge ? 1 : 2)) else {
                passed = position
                return false
            }
            cause = BreakingPoint.Cause(failure)
            return true
        }
        return cause.map { (passed, $0) }
    }

    private func model(at amounts: Demand) -> SystemModel {
        scale.model(at: amounts, deriving: scale.workload.derived.union([.load]))
    }
}
