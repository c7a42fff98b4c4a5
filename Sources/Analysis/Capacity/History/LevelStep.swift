package import SystemModel

/// A change of a series' level within days or weeks, such as that from a new application or a cleanup.
package struct LevelStep: Sendable {
    package let date: CivilDate
    /// The days that it took.
    let days: Int
    package let change: Double
    /// The level afterwards, as a multiple of the level before.
    package let factor: Double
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

    private static let longestExcursion: Int = 60

    init(in series: DailySeries) {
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
            steps.reduce(point.peak) { peak, step in
                let done: Double = Double(point.day - step.date.days + 1) / Double(step.days)
                return peak + step.change * (1 - min(1, max(0, done)))
            }
        }
    }
}
