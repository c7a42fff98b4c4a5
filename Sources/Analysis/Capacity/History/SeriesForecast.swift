import Glibc
package import SystemModel

/// The forecast of one metric: the peak of the last 28 days, plus the median change from week to week.
package struct SeriesForecast: Sendable {
    /// A lasting change of the level within a few days, such as that from a new application.
    package struct Step: Sendable {
        package let date: CivilDate
        /// The level afterwards, as a multiple of the level before.
        package let factor: Double
    }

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
    package let step: Step?

    package init(_ series: DailySeries) {
        self.series = series
        peak = series.recent.highest.peak
        let window = series.last(days: Self.growthDays)
        let changes = window.weeklyChanges
        let step = Self.step(in: window, changes)
        self.step = step
        // A few days may be missing.
        guard window.lastDay - window.firstDay + 1 >= Self.fewestDays, changes.count >= Self.fewestDays / 2 else {
            return
        }
        let stepDay = step?.date.days ?? .min
        let ordinary = changes.filter { !(stepDay..<stepDay + 7).contains($0.day) }.map(\.change)
        slope = Self.rises(window, apartFromStepAt: stepDay) ? max(0, ordinary.median ?? 0) / 7 : 0
    }

    /// The expected peak within this many days after the last one.
    package func peak(afterDays days: Double) -> Double { peak + (slope ?? 0) * days }

    /// The increase per month, as a fraction of `peak`.
    package var monthlyGrowth: Double? { slope.map { peak > 0 ? $0 * Self.daysPerMonth / peak : 0 } }

    /// Whether later days are higher than earlier ones more often than chance explains. Without this test, the noise of
    /// a flat series would add up to a large growth within a year. It is the seasonal Mann-Kendall test, which compares
    /// equal days of the week, at a level of 5 %.
    private static func rises(_ series: DailySeries, apartFromStepAt stepDay: Int) -> Bool {
        let groups = Dictionary(grouping: series.points) { $0.day % 7 + ($0.day < stepDay ? 0 : 14) }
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

    /// A step changes each day of one week against the week before, by much more than other weeks change. Unlike a
    /// holiday, it is not undone in the week before or after.
    private static func step(in series: DailySeries, _ changes: [(day: Int, change: Double)]) -> Step? {
        guard changes.count >= 14, let usual = changes.map(\.change).median,
            let spread = changes.map({ abs($0.change - usual) }).median
        else { return nil }
        let excess = Dictionary(changes.map { ($0.day, $0.change - usual) }) { first, _ in first }
        func week(from day: Int) -> [Double] { (day..<day + 7).compactMap { excess[$0] } }
        func size(_ day: Int) -> Double { abs(week(from: day).reduce(0, +)) }
        let candidates = changes.map(\.day).filter { day in
            let own = week(from: day)
            guard own.count >= 4, let jump = own.median, abs(jump) > 5 * spread else { return false }
            return [day - 7, day + 7].allSatisfy { (week(from: $0).median ?? 0) / jump > -0.5 }
        }
        guard let day = candidates.max(by: { size($0) < size($1) }), let jump = week(from: day).median,
            let before = series.filter({ (day - 7..<day).contains($0.day) })?.points.map(\.peak).median,
            before > 0, abs(jump) > 0.1 * before
        else { return nil }
        return Step(date: CivilDate(days: day), factor: max(0, 1 + jump / before))
    }

    /// Nil if no peak is 1.5 times as high as all others.
    package var outlier: Outlier? {
        let sorted = series.points.sorted { ($0.peak, $0.day) > ($1.peak, $1.day) }
        // In less than two weeks, a weekly peak would be the only one.
        guard sorted.count >= 14,
            let count = (1...3).last(where: { sorted[$0].peak > 0 && sorted[$0 - 1].peak > 1.5 * sorted[$0].peak })
        else { return nil }
        let days = sorted.prefix(count).map(\.day).sorted()
        // Peaks that come back, such as those of a weekly or monthly job, belong to the workload.
        guard days[count - 1] - days[0] < 7 else { return nil }
        return Outlier(
            dates: days.map(CivilDate.init(days:)), factor: sorted[0].peak / sorted[count].peak,
            setsPeak: days[count - 1] >= series.recent.firstDay)
    }
}

/// The range of the real peak around a forecast, as factors. In a backtest on public series, about 90 % of the outcomes
/// were within it (docs/accuracy.md).
package struct ForecastRange: Sendable {
    private static let backtest: [(days: Double, low: Double, high: Double)] = [
        (30, 0.82, 1.23), (90, 0.82, 1.41), (365, 0.65, 1.74),
    ]
    /// A failed check widens the range by at most this power.
    private static let largestPower: Double = 4

    private var lowPower: Double = 1
    private var highPower: Double = 1

    package init() {}

    package func factors(afterDays days: Double) -> ClosedRange<Double> {
        let (low, high) = Self.factors(afterDays: max(0, days))
        return pow(low, lowPower)...pow(high, highPower)
    }

    private static func factors(afterDays days: Double) -> (low: Double, high: Double) {
        for (near, far) in zip(backtest, backtest.dropFirst()) where (near.days...far.days).contains(days) {
            let part = (days - near.days) / (far.days - near.days)
            return (near.low + part * (far.low - near.low), near.high + part * (far.high - near.high))
        }
        // Outside the backtest's horizons, the range changes with the square root of the time, as a random walk's does.
        let nearest = days < backtest[0].days ? backtest[0] : backtest[backtest.count - 1]
        let power = (days / nearest.days).squareRoot()
        return (pow(nearest.low, power), pow(nearest.high, power))
    }

    /// Widens the side that a check has missed, so that it would have included the outcome.
    mutating func include(_ check: ForecastCheck) {
        let usual = check.usualRange
        let ratio = max(check.ratio, 1e-6)
        lowPower = min(Self.largestPower, max(lowPower, log(ratio) / log(usual.lowerBound)))
        highPower = min(Self.largestPower, max(highPower, log(ratio) / log(usual.upperBound)))
    }
}

/// The forecast that the first two thirds of a series give for the last third, beside the real peak.
package struct ForecastCheck: Sendable {
    /// The last day of the older part.
    package let date: CivilDate
    package let days: Int
    package let forecast: Double
    package let observed: Double

    /// Nil if the series is shorter than two weeks, or if its older part is 0.
    package init?(_ series: DailySeries) {
        let days = min(365, (series.lastDay - series.firstDay + 1) / 3)
        let cut = series.lastDay - days
        guard series.points.count >= 14, let older = series.filter({ $0.day <= cut }), older.points.count >= 7,
            let rest = series.filter({ $0.day > cut })
        else { return nil }
        self.days = series.lastDay - older.lastDay
        date = CivilDate(days: older.lastDay)
        forecast = SeriesForecast(older).peak(afterDays: Double(self.days))
        observed = rest.highest.peak
        guard forecast > 0 else { return nil }
    }

    package var ratio: Double { observed / forecast }

    /// The backtest's shortest horizon is 30 days.
    fileprivate var usualRange: ClosedRange<Double> { ForecastRange().factors(afterDays: Double(max(30, days))) }

    package var agrees: Bool { usualRange.contains(ratio) }
}
