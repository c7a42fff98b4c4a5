package import SystemModel

/// The forecast of one metric: the peak of the last 28 days, plus the median change from week to week.
package struct SeriesForecast: Sendable {
    /// Up to three days whose peaks are far above those of all other days.
    package struct Outlier: Sendable {
        package let dates: [CivilDate]
        /// The highest of them, as a multiple of the highest other day.
        package let factor: Double
        /// It is within the last 28 days, so the forecast begins at it.
        package let setsPeak: Bool
    }

    package static let daysPerMonth: Double = 30.436_875
    /// A shorter history does not show its growth.
    package static let fewestDays: Int = 28
    /// Older days say little about today's growth.
    private static let growthDays: Int = 182

    package let series: DailySeries
    package internal(set) var peak: Double
    /// The increase per day, at least 0; nil if it is unknown.
    package internal(set) var slope: Double?
    /// The oldest first.
    package let steps: [LevelStep]
    /// The steps come back so often that they count as growth, as those of a regular import or purge do.
    package let stepsRecur: Bool
    /// The last weeks clearly differ from the earlier ones, so that they alone set the growth.
    package private(set) var hasNewPace: Bool = false

    package init(_ series: DailySeries) {
        self.series = series
        peak = series.recent.highest.peak
        let window = series.last(days: Self.growthDays)
        let span = window.lastDay - window.firstDay + 1
        steps = LevelStep.all(in: window)
        let stepDays = steps.map(\.date.days)
        stepsRecur = steps.count >= 3 && stepDays[steps.count - 1] - stepDays[0] >= 14
        // A few days may be missing.
        guard span >= Self.fewestDays, window.weeklyChanges.count >= Self.fewestDays / 2 else { return }
        let changes = window.weeklyChanges.filter { day, _ in !stepDays.contains { ($0..<$0 + 7).contains(day) } }
        var weekly = Self.rises(window, between: stepDays) ? max(0, changes.map(\.change).median ?? 0) : 0
        let latest = changes.filter { $0.day > window.lastDay - 21 }.map(\.change).sorted()
        if latest.count >= 14, !stepsRecur {
            let risesNow = Self.rises(window.recent, between: stepDays)
            // Three quarters of the last three weeks must agree on a faster pace.
            let (low, high) = (latest[latest.count / 4], latest[latest.count * 3 / 4])
            hasNewPace = Self.hasLevelledOff(window, from: weekly) || (risesNow && low > max(2 * weekly, high / 2))
            if hasNewPace { weekly = risesNow ? max(0, latest.median ?? 0) : 0 }
        }
        let ofSteps = stepsRecur ? steps.reduce(0) { $0 + $1.change } / Double(span) : 0
        slope = max(0, weekly / 7 + ofSteps)
    }

    /// The expected peak within this many days after the last one.
    package func peak(afterDays days: Double) -> Double { peak + (slope ?? 0) * days }

    /// The increase per month, as a fraction of `peak`.
    package var monthlyGrowth: Double? { slope.map { peak > 0 ? $0 * Self.daysPerMonth / peak : 0 } }

    /// Whether later days are higher than earlier ones more often than chance explains. Without this test, the noise of
    /// a flat series would add up to a large growth within a year. It is the seasonal Mann-Kendall test, which compares
    /// equal days of the week between the same steps, at a level of 5 %.
    private static func rises(_ series: DailySeries, between steps: [Int]) -> Bool {
        let groups = Dictionary(grouping: series.points) { point in [point.day % 7, steps.count { $0 <= point.day }] }
        var score = 0
        var variance = 0
        for points in groups.values {
            variance += points.count * (points.count - 1) * (2 * points.count + 5)
            for later in points.indices {
                for earlier in 0..<later where points[later].peak != points[earlier].peak {
                    score += points[later].peak > points[earlier].peak ? 1 : -1
                }
            }
        }
        return Double(score) > 1.645 * (Double(variance) / 18).squareRoot()
    }

    /// Whether each day of the last week has moved by less than half of what this pace gives in three weeks.
    private static func hasLevelledOff(_ series: DailySeries, from weekly: Double) -> Bool {
        let moves = series.last(days: 7).points.compactMap { point in
            series.points.last { $0.day == point.day - 21 }.map { abs(point.peak - $0.peak) }
        }
        return moves.count >= 5 && moves.allSatisfy { $0 < 1.5 * weekly }
    }

    /// Nil if no peak is 1.5 times as high as all others.
    package var outlier: Outlier? {
        let sorted = series.points.sorted { ($0.peak, $0.day) > ($1.peak, $1.day) }
        // In less than two weeks, a weekly peak would be the only one.
        guard sorted.count >= 14,
            let count = (1...3).last(where: { sorted[$0].peak > 0 && sorted[$0 - 1].peak > 1.5 * sorted[$0].peak })
        else { return nil }
        let days = sorted.prefix(count).map(\.day).sorted()
        // Peaks that keep coming back, such as those of a weekly or monthly job, belong to the workload.
        guard count < 3 || days[count - 1] - days[0] < 7 else { return nil }
        return Outlier(
            dates: days.map(CivilDate.init(days:)), factor: sorted[0].peak / sorted[count].peak,
            setsPeak: days[count - 1] >= series.recent.firstDay)
    }
}
