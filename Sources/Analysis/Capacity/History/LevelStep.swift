package import SystemModel

/// A change of a series' level within days or weeks, such as that from a new application or a cleanup.
package struct LevelStep: Sendable {
    package let date: CivilDate
    /// The days that it took.
    let days: Int
    package let change: Double
    /// The level afterwards, as a multiple of the level before.
    package let factor: Double

    /// The fraction of the change that has happened by this day.
    fileprivate func progress(on day: Int) -> Double { min(1, max(0, Double(day - date.days + 1) / Double(days))) }

    /// The step with the days and the size that fit best, if it is all that happens in the series. An error in them
    /// would remain as a trend.
    fileprivate func fitted(to recorded: DailySeries) -> LevelStep {
        let series: DailySeries = recorded.withoutWeeklyCycle
        guard let residuals = DailyLine(series)?.residuals else { return self }
        func fit(from first: Int, to end: Int) -> (step: LevelStep, explained: Double)? {
            guard first < end, end < series.lastDay - 3 else { return nil }
            let moved = LevelStep(date: CivilDate(days: first), days: end - first, change: change, factor: factor)
            // A regression of residuals on residuals fits the step and the line together.
            guard let shape = DailyLine(series.mapPeaks { change * moved.progress(on: $0.day) })?.residuals,
                shape.dot(residuals) > 0
            else { return nil }
            let scale: Double = shape.dot(residuals) / shape.dot(shape)
            let step = LevelStep(
                date: moved.date, days: moved.days, change: scale * change, factor: max(0, 1 + scale * (factor - 1)))
            return (step, scale * shape.dot(residuals))
        }
        var best: LevelStep = self
        // Move the first day, the last day, or both, until neither fits better nearby.
        for _ in 0..<14 {
            let (first, end) = (best.date.days, best.date.days + best.days)
            let near = (-1...1).flatMap { early in (-1...1).compactMap { fit(from: first + early, to: end + $0) } }
            best = near.max { $0.explained < $1.explained }?.step ?? best
            if best.date.days == first, best.days == end - first { break }
        }
        return DailyLine(series.levelled([best]))?.fits == true ? best : self
    }
}

/// The steps of a series, by what they say about its future.
struct LevelSteps {
    /// The days between a step and the one that undid it, such as a sale or a holiday.
    private(set) var excursions: [Range<Int>] = []
    /// These are part of the trend, as regular imports and purges are.
    private(set) var recurring: [LevelStep] = []
    /// These move the level, but are no growth.
    private(set) var single: [LevelStep] = []
    /// The most days between two recurring purges; 0 without them.
    private(set) var purgeInterval: Int = 0
    let purges: PurgeCycle?

    private static let longestExcursion: Int = 60

    init(in series: DailySeries) {
        purges = PurgeCycle(in: series)
        if let purges {
            (recurring, purgeInterval) = (purges.drops, purges.interval)
            return
        }
        let search = StepSearch(in: series)
        var lasting: [LevelStep] = []
        let all: [LevelStep] = search.steps
        for step in all {
            if let last = lasting.last, step.date.days - last.date.days <= Self.longestExcursion,
                (0.6...1.6).contains(-step.change / last.change)
            {
                excursions.append(lasting.removeLast().date.days..<step.date.days + step.days - 1)
            } else {
                lasting.append(step)
            }
        }
        for step in lasting {
            let days: [Int] = search.occurrences(of: step).filter { day in
                !excursions.contains { ($0.lowerBound - 3...$0.upperBound + 7).contains(day) }
            }
            let interval = Int(days.map(Double.init).differences.max() ?? 0)
            // Steps that are long overdue may have stopped.
            let continues: Bool = days.contains { series.lastDay - $0 < 2 * interval }
            let isOneOfMany: Bool = all.count { (0.4...2.5).contains(abs($0.change / step.change)) } >= 4
            guard isOneOfMany || (continues && days.count >= (step.change > 0 ? 3 : 2)) else {
                single.append(step)
                continue
            }
            recurring.append(step)
            if step.change < 0 { purgeInterval = max(purgeInterval, interval) }
        }
        if single.count == 1, recurring.isEmpty { single = [single[0].fitted(to: withoutExcursions(series))] }
        // Parts of a cycle can look like steps. The months are then more even with them than without.
        guard !all.isEmpty, series.span >= 56, let raw = PeakTrend(series),
            let even = PeakTrend(withoutExcursions(series).levelled(single)),
            1.5 * raw.scatter + 0.2 * series.noise < even.scatter
        else { return }
        (recurring, single, excursions) = (all, [], [])
    }

    func withoutExcursions(_ series: DailySeries) -> DailySeries {
        let rest: DailySeries? = series.filter { point in !excursions.contains { $0.contains(point.day) } }
        guard let rest, 2 * rest.points.count > series.points.count else { return series }
        return rest
    }
}

extension DailySeries {
    /// The series as if these steps had happened before its first day.
    func levelled(_ steps: [LevelStep]) -> DailySeries {
        mapPeaks { point in
            steps.reduce(point.peak) { peak, step in peak + step.change * (1 - step.progress(on: point.day)) }
        }
    }
}
