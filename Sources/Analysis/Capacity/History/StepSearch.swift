import SystemModel

/// Finds steps in the changes from week to week, which have no weekly cycle.
struct StepSearch {
    private let series: DailySeries
    private let noise: Double
    /// By the days since the first one: the change since the week before, and its median in the week from then on.
    private var changes: [Double?]
    private var weeks: [Double?] = []
    private var usual: Double = 0

    init(in series: DailySeries) {
        self.series = series
        noise = series.noise
        changes = Array(repeating: nil, count: series.span)
        for (day, change) in series.weeklyChanges { changes[day - series.firstDay] = change }
        weeks = changes.indices.map { start in
            let week: [Double] = known(start..<start + 7)
            return week.count >= 4 ? week.median : nil
        }
        usual = known(changes.indices).median ?? 0
    }

    /// The oldest first.
    var steps: [LevelStep] {
        var found: [LevelStep] = ramps
        let jumps = series.points.dropFirst().compactMap { jump(at: $0.day - series.firstDay) }
        for (step, _) in jumps.sorted(by: { $0.weight > $1.weight }) {
            let isKnown: Bool = found.contains { other in
                (-6..<other.days + 6).contains(step.date.days - other.date.days) && other.change * step.change > 0
            }
            if !isKnown { found.append(step) }
        }
        return found.sorted { $0.date < $1.date }
    }

    /// The days of all changes that are about as large as this step, or larger. Noise may hide some from `steps`.
    func occurrences(of step: LevelStep) -> [Int] {
        let weekly: Double = step.change / max(1, Double(step.days) / 7)
        return runs { $0 / weekly > 0.55 }.filter { $0.count >= 4 }.map { series.firstDay + $0.lowerBound + 3 }
    }

    private func known(_ days: Range<Int>) -> [Double] { changes[days.clamped(to: changes.indices)].compactMap(\.self) }

    /// The consecutive weeks whose change beyond the usual one meets a condition.
    private func runs(where holds: (Double) -> Bool) -> [Range<Int>] {
        weeks.split { week in week.map { !holds($0 - usual) } ?? true }.map(\.indices)
    }

    private func step(at start: Int, days: Int, by change: Double) -> LevelStep? {
        let day: Int = series.firstDay + start
        guard let before = series.points.prefix(while: { $0.day < day }).suffix(7).map(\.peak).median, before > 0,
            abs(change) > 0.015 * before
        else { return nil }
        return LevelStep(date: CivilDate(days: day), days: days, change: change, factor: max(0, 1 + change / before))
    }

    /// The usual change around these days, and the distance from it that most days stay within. The median distance
    /// would miss a cycle of two weeks.
    private func surroundings(of days: Range<Int>) -> (pace: Double, spread: Double)? {
        let around: [Double] =
            known(days.lowerBound - 35..<days.lowerBound) + known(days.upperBound..<days.upperBound + 35)
        return around.median.map { pace in (pace, around.map { abs($0 - pace) }.sorted()[around.count * 2 / 3]) }
    }

    /// A jump changes one week by much more than the weeks before and after it.
    private func jump(at start: Int) -> (step: LevelStep, weight: Double)? {
        guard let shift = weeks[start] else { return nil }
        let excesses: [Double] = [start - 7, start + 7].filter(weeks.indices.contains).compactMap { other in
            weeks[other].map { shift - $0 }
        }
        guard excesses.allSatisfy({ abs($0) > 3 * noise }), let (pace, spread) = surroundings(of: start..<start + 7),
            abs(shift - pace) > max(3 * noise, 3 * spread), excesses.allSatisfy({ $0 / (shift - pace) > 0.4 }),
            let step = step(at: start, days: 1, by: shift - pace)
        else { return nil }
        // The first week has no changes, so a few busy days would be the majority of those that are known.
        guard start >= 7 || known(start..<start + 7).count(where: { ($0 - pace) / (shift - pace) > 0.5 }) >= 4 else {
            return nil
        }
        return (step, abs(known(start..<start + 7).reduce(0) { $0 + $1 - pace }))
    }

    /// A ramp, such as a migration, takes up to five weeks. It differs from a new pace in that it has ended.
    private var ramps: [LevelStep] {
        let least: Double = max(1.5 * noise, 0.003 * series.recent.highest.peak)
        return (runs { $0 > least } + runs { $0 < -least }).compactMap { run in
            let days: Range<Int> = run.lowerBound + 1..<run.upperBound + 5
            guard (10...42).contains(run.count), days.upperBound + 3 <= changes.count,
                let (pace, spread) = surroundings(of: days), let shift = known(days).median,
                abs(shift - pace) > max(2 * noise, 2 * spread)
            else { return nil }
            let change: Double = known(days).reduce(0) { $0 + $1 - pace } / 7
            return step(at: run.lowerBound + 3, days: run.count - 6, by: change)
        }
    }
}
