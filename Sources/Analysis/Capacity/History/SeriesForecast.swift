import Glibc
package import SystemModel

/// The forecast of one metric: its recurring peak, which grows with the trend of each month's busy days.
///
/// The thresholds here and in its parts were chosen with `make backtest`.
package struct SeriesForecast: Sendable {
    package static let daysPerMonth: Double = 30.436_875
    /// A shorter history gives only a rough pace, as one of `readings`.
    package static let fewestDays: Int = 28
    /// Thirteen months, so that the last one can be compared with the same month a year before.
    package static let mostDays: Int = 397

    package let series: DailySeries
    /// The peak on the last day. Its growth is never negative, and is `.none` if it is unknown.
    package internal(set) var expected: Demand.Amount
    package internal(set) var readings: [GrowthReading] = []
    /// The steps that don't count as growth.
    package private(set) var steps: [LevelStep] = []
    /// The highest first.
    package private(set) var singlePeaks: [SinglePeak] = []
    /// The days from which the growth is taken, if the earlier ones had another pace.
    package private(set) var paceDays: Int?
    /// As fractions of the level: the noise of a day, the scatter of the months, and the error of a day's growth.
    private var spread: (noise: Double, scatter: Double, pace: Double) = (0, 0, 0)
    /// The fraction by which the peak exceeds the next one, or that of the last month.
    private var gap: Double = 0

    /// The recent peak of a metric whose growth is not needed.
    init(levelOf series: DailySeries) {
        self.series = series
        expected = Demand.Amount(series.recent.highest.peak)
    }

    package init(_ series: DailySeries) {
        self.init(levelOf: series)
        let window: DailySeries = series.last(days: Self.mostDays)
        let found = LevelSteps(in: window)
        let usual: DailySeries = found.withoutExcursions(window)
        steps = found.single
        guard window.points.count >= 4, var choice = TrendChoice(usual.levelled(steps), steps: found) else { return }
        choice.considerHighestDays(of: usual.levelled(steps))
        var rivals: [(basis: GrowthReading.Basis, trend: PeakTrend)] = choice.rivals
        let isKnown: Bool = Self.showsGrowth(window)
        var grows: Bool = choice.trend.clearlyRises
        if !isKnown {
            rivals = grows ? [(.pace(days: window.span), choice.trend)] : []
            grows = false
        } else if grows, let purge = possiblePurge(in: window, slope: choice.trend.slope) {
            rivals = [(.noPurge(purge.date), choice.trend)]
            steps.removeAll { $0.change < 0 }
            grows = false
        } else if grows, !choice.isConfirmed(by: usual) {
            rivals.append((.pace(days: choice.trend.days.count), choice.trend))
            grows = false
        }
        let trend: PeakTrend = choice.trend
        // The days before an early drop may be the end of a sale, so they stay a peak.
        if steps.contains(where: { $0.factor < 0.8 && $0.date.days < window.firstDay + 14 }) {
            steps.removeAll { $0.date.days < window.firstDay + 14 }
        }
        readPeaks(window.levelled(steps), trend: grows ? trend : nil)
        if isKnown { expected.growth = grows ? growth(of: trend) : .linear(perMonth: 0) }
        if trend.days.count < usual.span { paceDays = trend.days.count }
        if steps.count(where: { $0.change > 0 }) > 1, let raw = PeakTrend(usual) { rivals.append((.moreSteps, raw)) }
        readings = rivals.map { GrowthReading(basis: $0, amount: Demand.Amount(peak, growth: growth(of: $1))) }
        if isKnown { readPause(of: usual, grows: grows) } else { readRecentPaces(of: usual.levelled(steps)) }
        // A quiet season hides the growth from year to year, which the next high season may have all the same.
        let yearly: PeakTrend? = grows ? nil : rivals.first { $0.basis == .pace(days: usual.span) }?.trend
        readings += singlePeaks.filter { !$0.setsPeak }.map { recurrence(of: $0, growingWith: yearly) }
        let level: Double = max(trend.level, peak / 10)
        if level > 0 { spread = (window.last(days: 91).noise / level, trend.scatter / level, trend.error / level) }
    }

    /// Growth that has stopped in the last months may resume.
    private mutating func readPause(of series: DailySeries, grows: Bool) {
        guard let pause = PausedGrowth(in: series) else { return }
        if !pause.hasEnded {
            let amount = Demand.Amount(peak, growth: .linear(perMonth: pause.slope * Self.daysPerMonth))
            readings.append(GrowthReading(basis: .resumes(pause.stop), amount: amount))
        } else if !grows {
            readings.removeAll(where: \.basis.isTrend)
        }
    }

    /// Adds those that are clearly faster than the trend.
    private mutating func readRecentPaces(of series: DailySeries) {
        for (days, slope) in series.recentPaces where slope > 1.25 * (highestPeak(afterDays: 1) - peak) {
            let amount = Demand.Amount(peak, growth: .linear(perMonth: slope * Self.daysPerMonth))
            readings.append(GrowthReading(basis: .pace(days: days), amount: amount))
        }
    }

    /// A few days may be missing.
    static func showsGrowth(_ series: DailySeries) -> Bool {
        series.span >= fewestDays && series.points.count >= fewestDays * 3 / 4
    }

    /// A single drop that undid the longest run of growth may be a purge whose cycle the history is too short for.
    private func possiblePurge(in window: DailySeries, slope: Double) -> LevelStep? {
        steps.last { step in
            let run: Int = max(step.date.days - window.firstDay, window.lastDay - step.date.days)
            return step.factor < 0.9 && -step.change > 0.6 * slope * Double(run) && run < 200
        }
    }

    private mutating func readPeaks(_ levelled: DailySeries, trend: PeakTrend?) {
        let atTodaysSize: DailySeries = levelled.mapPeaks { [series] point in
            guard let trend else { return point.peak }
            return point.peak + trend.level(on: series.lastDay) - trend.level(on: point.day)
        }
        let peaks = RecordedPeaks(atTodaysSize, recorded: series)
        // A misjudged step must not invent a peak. The record has grown for at most a quarter of a year.
        expected.value = max(peak, min(peaks.peak, series.highest.peak + 91 * (trend?.slope ?? 0)))
        singlePeaks = peaks.single
        guard peak > 0, let second = atTodaysSize.points.map(\.peak).filter({ $0 <= peak }).sorted().dropLast().last
        else { return }
        gap = 1 - max(0, min(second, atTodaysSize.last(days: PeakTrend.month).highest.peak)) / peak
    }

    private func growth(of trend: PeakTrend) -> Demand.Growth {
        guard trend.slope > 0, trend.level > 0 else { return .linear(perMonth: 0) }
        let perMonth: Double = trend.slope * Self.daysPerMonth
        if trend.isCompound { return .compound(perMonth: expm1(perMonth / trend.level)) }
        // A peak from before a drop is no multiple of today's level.
        let hasDropped: Bool = steps.contains { $0.change < 0 && $0.date.days > series.recent.firstDay }
        return .linear(perMonth: hasDropped ? perMonth : perMonth * peak / trend.level)
    }

    /// A peak that a whole year has only once is not expected long before its anniversary.
    private func recurrence(of single: SinglePeak, growingWith trend: PeakTrend?) -> GrowthReading {
        let anniversary: Int = single.dates.lowerBound.days + 365 - series.lastDay
        var amount: Demand.Amount = expected.rescaled(to: peak * single.factor)
        if let trend, trend.days.count >= 365, trend.slope > 0 {
            let since: Double = trend.level - trend.level(on: single.dates.lowerBound.days)
            amount = Demand.Amount(peak, growth: growth(of: trend)).rescaled(to: amount.value + since)
        }
        return GrowthReading(
            basis: .peak(single.dates), amount: amount,
            start: series.span >= 365 ? Double(anniversary - 14) : 0)
    }

    package var peak: Double { expected.value }

    /// The expected peak within this many days after the last one.
    package func peak(afterDays days: Double) -> Double { expected.after(days: days) }

    /// The peak with its growth; nil if that is unknown.
    package var growth: Demand.Amount? { expected.growth == .none ? nil : expected }
    package var monthlyGrowth: Double? { growth?.monthlyGrowth }

    /// The peak by the highest reading. A limit below it does not pass.
    package func highestPeak(afterDays days: Double) -> Double {
        readings.reduce(peak(afterDays: days)) { max($0, $1.peak(afterDays: days)) }
    }

    /// The range that is meant to contain the real peak nine times in ten. It includes every reading.
    package func range(afterDays days: Double) -> ClosedRange<Double> {
        let middle: Double = peak(afterDays: days)
        guard middle > 0 else { return 0...0 }
        let months: Double = max(0, days) / Self.daysPerMonth
        // The months wander as a random walk does, and even a straight line may change its pace.
        let parts: [Double] = [
            (0.01 + 2 * spread.noise + gap) * min(1, months).squareRoot(),
            (2 * spread.noise + 2.5 * spread.scatter) * months.squareRoot(),
            1.5 * spread.pace * days * peak / middle, 0.2 * (1 - peak / middle),
        ]
        let factor: Double = 1 + parts.reduce(0, hypot)
        let lowest: Double = readings.reduce(middle) { min($0, $1.amount.after(days: days)) }
        let withoutSingle: Double = singlePeaks.first(where: \.setsPeak)?.factor ?? 1
        let highest: Double = max(middle * factor, highestPeak(afterDays: days) * factor.squareRoot())
        return min(lowest, middle / factor) / withoutSingle...highest
    }
}
