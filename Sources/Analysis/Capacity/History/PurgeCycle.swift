import SystemModel

/// Regular purges with steady growth between them, which draw a sawtooth. Unlike `StepSearch`, it finds those in the
/// first and last week too.
///
/// Each threshold below says what it excludes. The factors in `remainingGrowth` follow from the normal distribution.
/// The other values are not derived: the backtest checks them, with its families `purge` and `rarePurge`.
struct PurgeCycle {
    /// At least two, the oldest first.
    let drops: [LevelStep]
    /// The most days between two purges.
    let interval: Int
    /// The increase per day that the purges leave behind, and its standard error.
    let slope: Double
    let error: Double

    /// The fewest days between purges. It excludes a weekly cycle, and admits the backtest's shortest one, of 14 days.
    private static let shortestInterval: Double = 10
    /// No stretch without a purge may be this many times the shortest interval. It admits months of unequal length,
    /// and excludes purges that are irregular, began late or have stopped.
    private static let irregularity: Double = 1.25

    /// Nil unless the purges are all that happens in the series.
    init?(in recorded: DailySeries) {
        guard SeriesForecast.showsGrowth(recorded) else { return nil }
        let series: DailySeries = recorded.withoutWeeklyCycle
        let falls: [LevelStep] = Self.suddenFalls(in: series)
        guard let deepest = falls.map(\.change).min() else { return nil }
        // Purges are of similar size. A change counts as large if it is nearer to the deepest fall than to nothing.
        let largeChange: Double = -deepest / 2
        drops = falls.filter { -$0.change > largeChange }

        let days: [Int] = drops.map(\.date.days)
        let intervals: [Double] = days.map(Double.init).differences
        guard let first = days.first, let last = days.last, let shortest = intervals.min(),
            let longest = intervals.max()
        else { return nil }
        let longestWithoutPurge: Double = max(longest, Double(first - series.firstDay), Double(series.lastDay - last))
        let isRegular: Bool = shortest >= Self.shortestInterval && longestWithoutPurge < Self.irregularity * shortest

        // Without its drops, a sawtooth is a rising line. Steps down from a flat level don't refill, and any other
        // large change leaves the line.
        guard isRegular, let line = DailyLine(series.levelled(drops)) else { return nil }
        let refills: Bool = line.slope * shortest > largeChange
        let isStraight: Bool = line.residuals.allSatisfy { abs($0) < largeChange }
        guard refills, isStraight, let growth = Self.remainingGrowth(in: series, firstPurge: first, lastPurge: last)
        else { return nil }
        interval = Int(longest)
        (slope, error) = growth
    }

    /// Compares days at the same point of the first and the last cycle, which differ only by the growth that remains.
    /// Nil if there are fewer than seven such pairs, a week's worth.
    private static func remainingGrowth(in series: DailySeries, firstPurge: Int, lastPurge: Int)
        -> (slope: Double, error: Double)?
    {
        let lag: Int = lastPurge - firstPurge
        let changes: [(day: Int, change: Double)] = series.changes(over: lag)
        let weekBeforePurge: [Double] = changes.filter { $0.day < lastPurge }.suffix(7).map(\.change)
        guard changes.count >= 7, let usual = changes.map(\.change).median, let atTop = weekBeforePurge.median else {
            return nil
        }
        // Two estimates of a change's standard deviation. It has the noise of two days, which is √2 times that of one,
        // and the median distance from the median is 0.675 standard deviations.
        let fromNoise: Double = 1.4 * series.noise
        let fromScatter: Double = (changes.map { abs($0.change - usual) }.median ?? 0) / 0.675
        // A median has √(π/2) times the standard error of a mean.
        let deviation: Double = 1.25 * max(fromNoise, fromScatter)
        func errorOfMedian(of count: Int) -> Double { deviation / Double(count).squareRoot() }
        // The days before a purge reach a limit first, so their growth counts if it is faster by more than its error.
        let isFasterAtTop: Bool = atTop - usual > errorOfMedian(of: weekBeforePurge.count)
        return ((isFasterAtTop ? atTop : usual) / Double(lag), errorOfMedian(of: changes.count) / Double(lag))
    }

    /// Falls from one day to the next.
    private static func suddenFalls(in series: DailySeries) -> [LevelStep] {
        let (peaks, noise): ([Double], Double) = (series.points.map(\.peak), series.noise)
        return peaks.indices.dropFirst(2).dropLast().compactMap { index in
            // The median of three days ignores a single high or low day.
            guard let before = Array(peaks[..<index].suffix(3)).median,
                let after = Array(peaks[index...].prefix(3)).median
            else { return nil }
            let depth: Double = before - after
            // Noise hardly ever reaches four standard deviations. The 2 % are the floor for a series without noise.
            let isDeep: Bool = depth > max(4 * noise, 0.02 * before)
            // The medians also fall on the neighbouring days, and in a slow decline. Most of the fall must be today's.
            let isSudden: Bool = peaks[index - 1] - peaks[index] > 0.6 * depth
            guard isDeep, isSudden else { return nil }
            return LevelStep(date: series.points[index].date, days: 1, change: after - before, factor: after / before)
        }
    }
}
