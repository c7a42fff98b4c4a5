import SystemModel

/// Regular purges with steady growth between them. Unlike `StepSearch`, it finds those in the first and last week too.
struct PurgeCycle {
    /// At least two, the oldest first.
    let drops: [LevelStep]
    /// The most days between two purges.
    let interval: Int
    /// The increase per day that the purges leave behind, and its standard error.
    let slope: Double
    let error: Double

    /// Nil unless the purges are all that happens in the series.
    init?(in recorded: DailySeries) {
        guard SeriesForecast.showsGrowth(recorded) else { return nil }
        let series: DailySeries = recorded.withoutWeeklyCycle
        let falls: [LevelStep] = Self.suddenFalls(in: series)
        guard let deepest = falls.map(\.change).min() else { return nil }
        drops = falls.filter { $0.change < deepest / 2 }
        let days: [Int] = drops.map(\.date.days)
        let intervals: [Double] = days.map(Double.init).differences
        guard let first = days.first, let last = days.last, let shortest = intervals.min(),
            let longest = intervals.max(), shortest >= 10,
            max(longest, Double(first - series.firstDay), Double(series.lastDay - last)) < 1.25 * shortest,
            let growth = DailyLine(series.levelled(drops)), growth.slope * shortest > -deepest / 2,
            growth.residuals.allSatisfy({ abs($0) < -deepest / 2 })
        else { return nil }
        // Days at the same point of the first and the last cycle differ only by the growth that remains.
        let lag: Int = last - first
        let changes: [(day: Int, change: Double)] = series.changes(over: lag)
        let beforePurge: [Double] = changes.filter { $0.day < last }.suffix(7).map(\.change)
        guard changes.count >= 7, let usual = changes.map(\.change).median, let atTop = beforePurge.median else {
            return nil
        }
        // A change has the noise of two days, and a median has 1.25 times the error of a mean.
        let scatter: Double = changes.map { abs($0.change - usual) }.median ?? 0
        let deviation: Double = 1.25 * max(1.4 * series.noise, scatter / 0.675)
        // The days before a purge reach a limit first, so their growth counts if it is clearly faster.
        let isFasterAtTop: Bool = atTop - usual > deviation / Double(beforePurge.count).squareRoot()
        interval = Int(longest)
        slope = (isFasterAtTop ? atTop : usual) / Double(lag)
        error = deviation / Double(changes.count).squareRoot() / Double(lag)
    }

    /// Falls from one day to the next. A single high or low day is none.
    private static func suddenFalls(in series: DailySeries) -> [LevelStep] {
        let (peaks, noise): ([Double], Double) = (series.points.map(\.peak), series.noise)
        return peaks.indices.dropFirst(2).dropLast().compactMap { index in
            guard let before = Array(peaks[..<index].suffix(3)).median,
                let after = Array(peaks[index...].prefix(3)).median, before - after > max(4 * noise, 0.02 * before),
                peaks[index - 1] - peaks[index] > 0.6 * (before - after)
            else { return nil }
            return LevelStep(date: series.points[index].date, days: 1, change: after - before, factor: after / before)
        }
    }
}
