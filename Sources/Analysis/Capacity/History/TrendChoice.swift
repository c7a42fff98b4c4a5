/// The trend of the longest period whose later parts don't contradict it.
struct TrendChoice {
    private(set) var trend: PeakTrend
    /// The trends that the series does not rule out.
    private(set) var rivals: [(basis: GrowthReading.Basis, trend: PeakTrend)] = []
    /// The days of a month, or of a cycle that fits much better.
    private var cycle: Int = PeakTrend.month
    private var followsHighestDays: Bool = false

    private static let periods: [Int] = [224, 112, 56, 28]

    init?(_ series: DailySeries, steps: LevelSteps) {
        guard let whole = PeakTrend(series) else { return nil }
        trend = whole
        for days in [28, 30, 42, steps.purgeInterval] where days >= 28 && whole.scatter > series.noise / 3 {
            guard let other = PeakTrend(series, cycle: days), other.error < 0.7 * trend.error else { continue }
            (trend, cycle) = (other, days)
        }
        // With few purges, the months' levels depend on where in the cycle the series begins and ends.
        if let purges = steps.purges, purges.error < trend.error || 3 * purges.interval > 2 * series.span {
            trend.tilt(to: purges.slope, error: purges.error)
        }
        considerCompound(series)
        // A change of pace must be larger than the ups and downs that the series has had anyway.
        let decline: Double = min(0, whole.slope)
        let fall: Double = Self.largestFall(of: series.mapPeaks { $0.peak - decline * Double($0.day - series.lastDay) })
        let swing: Double = steps.recurring.map { abs($0.change) }.reduce(fall, max)
        for days in Self.periods where 4 * days <= 3 * series.span && 2 * days >= 3 * steps.purgeInterval {
            consider(series.last(days: days), of: series.span, swing: swing)
        }
        // A noisy series may be growing even if its trend is flat.
        let mayHideGrowth: Bool = 365 * trend.error > 0.02 * trend.level
        if trend.slope > trend.error || mayHideGrowth { rivals.append((.hiddenByNoise, trend.steeper)) }
    }

    /// Whether an order can rest on the trend: the recorded peaks have risen with it, and it is not fading out.
    func isConfirmed(by recorded: DailySeries) -> Bool {
        let days: Int = trend.days.count
        // The halves of a year are different seasons.
        guard days < 365, !followsHighestDays else { return true }
        if days <= 56, rivals.contains(where: { $0.trend.days.count > days && 0.4 * $0.trend.slope > trend.slope }) {
            return false
        }
        func top(_ part: DailySeries) -> Double { part.points.map(\.peak).sorted()[part.points.count * 9 / 10] }
        let later: DailySeries = recorded.last(days: days / 2)
        guard let earlier = recorded.last(days: max(days, 91)).filter({ $0.day < later.firstDay }) else { return true }
        return top(later) - top(earlier) > 0.15 * (trend.level - trend.level(on: later.firstDay))
    }

    /// The peak of a monthly job may grow while the other days don't. A few months can't prove that.
    mutating func considerHighestDays(of series: DailySeries) {
        let period: DailySeries = series.last(days: trend.days.count)
        guard period.span >= 56, trend.level > 0,
            let top = PeakTrend(period, cycle: max(PeakTrend.month, cycle), quantile: 1)
        else { return }
        let excess: Double = top.slope - max(0, trend.slope) * top.level / trend.level
        if period.span >= 150, excess > 4 * top.error {
            (trend, followsHighestDays) = (top, true)
        } else if excess > 1.5 * top.error, mayHaveMonthlyPeak(period) {
            rivals.append((.highestDays, top))
        }
    }

    /// Whether the last month's highest day stands out, and had a counterpart a month earlier. Otherwise a single
    /// spike would count as a year of steep growth.
    private func mayHaveMonthlyPeak(_ period: DailySeries) -> Bool {
        let excess: DailySeries = period.mapPeaks { $0.peak - trend.level(on: $0.day) }
        let month: Int = max(PeakTrend.month, cycle)
        let last: DailySeries.Point = excess.last(days: month).highest
        let before: DailySeries? = excess.filter { (26...month + 4).contains(last.day - $0.day) }
        return last.peak > 3 * period.noise && before?.highest.peak ?? .infinity > last.peak / 3
    }

    private mutating func considerCompound(_ series: DailySeries) {
        guard trend.clearlyRises, let curve = PeakTrend(series, cycle: cycle, isCompound: true) else { return }
        if curve.scatter < 0.5 * trend.scatter, series.span >= 84 {
            rivals.append((.pace(days: series.span), trend))
            trend = curve
        } else if curve.scatter < trend.scatter {
            rivals.append((.compound, curve))
        }
    }

    private mutating func consider(_ part: DailySeries, of span: Int, swing: Double) {
        guard let recent = PeakTrend(part, cycle: cycle), let weekly = part.weeklyChanges.map(\.change).median else {
            return
        }
        let days = Double(part.span)
        let expected: Double = (trend.level(on: part.lastDay) - trend.level(on: part.firstDay)) / (days - 1)
        // Most weeks must show the new pace too.
        let difference: Double = min(abs(recent.slope - expected), abs(weekly / 7 - expected))
        let doubt: Double = max((swing - 2 * part.noise) / days, 2 * recent.error, 0.1 * abs(expected))
        guard difference > doubt else { return }
        // An order follows the slower of two plausible paces, and the faster one keeps the cluster from passing.
        let isSlower: Bool = recent.slope < expected && (part.span > 28 || !rivals.isEmpty || difference > 1.4 * doubt)
        let isSteady: Bool = part.span > 28 || abs(weekly / 7 - recent.slope) + recent.error < 0.1 * difference
        guard isSlower || (difference > 2 * doubt && isSteady) else {
            return rivals.append((.pace(days: part.span), recent))
        }
        // Growth may resume, unless the series has been level for months.
        let unevenness: Double = max(recent.scatter, abs(recent.slope) * days / 4)
        if part.span > 56, 3 * part.span > span, difference > 2 * doubt, unevenness <= 0.4 * part.noise {
            rivals = []
        } else {
            rivals.append((trend.isCompound ? .compound : .pace(days: trend.days.count), trend))
        }
        trend = recent
    }

    /// The most by which a week was below an earlier one.
    private static func largestFall(of series: DailySeries) -> Double {
        let peaks: [Double] = series.points.map(\.peak)
        var (highest, fall): (Double, Double) = (-.infinity, 0)
        for end in stride(from: peaks.count, through: 7, by: -2).reversed() {
            let level: Double = Array(peaks[end - 7..<end]).median ?? 0
            highest = max(highest, level)
            fall = max(fall, highest - level)
        }
        return fall
    }
}
