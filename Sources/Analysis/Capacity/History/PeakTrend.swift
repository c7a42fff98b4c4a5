import Glibc

/// A line through the busy days of each month. A month contains every weekly and monthly cycle, so none can tilt it.
struct PeakTrend {
    private typealias Level = (day: Double, value: Double)

    let days: ClosedRange<Int>
    /// The line is that of the logarithms.
    let isCompound: Bool
    /// Its value on the last day, and its rise per day.
    private var end: Double = 0
    private var rise: Double = 0
    /// The root mean square of the months' distances from the line, in the unit of the series.
    private(set) var scatter: Double = 0
    /// The standard error of `slope`.
    private(set) var error: Double = 0

    static let month: Int = 31
    /// The quantile of a month's daily peaks that is its level. One unusual week does not move it.
    static let busyDays: Double = 0.75

    /// Nil if the series has too few days.
    ///
    /// - Parameter cycle: the days that count as a month.
    init?(_ series: DailySeries, cycle: Int = month, quantile: Double = busyDays, isCompound: Bool = false) {
        guard !isCompound || series.points.allSatisfy({ $0.peak > 0 }) else { return nil }
        days = series.firstDay...series.lastDay
        self.isCompound = isCompound
        let width: Int = 3 * cycle <= 2 * series.span ? cycle : max(1, series.span / 14 * 7)
        let months: [[Level]] = Self.windows(of: isCompound ? series.mapPeaks { log($0.peak) } : series, width: width)
        var levels: [Level] = []
        // Growth makes a month's last days its busiest, so the levels are taken again without the growth found so far.
        for _ in 0..<3 {
            levels = months.map { [rise] month in
                let sorted: [Level] = month.sorted { $0.value - rise * $0.day < $1.value - rise * $1.day }
                let busy: Level = sorted[Int(quantile * Double(sorted.count - 1) + 0.5)]
                let day: Double = quantile == 1 ? busy.day : (month[0].day + month[month.count - 1].day) / 2
                return (day, busy.value + rise * (day - busy.day))
            }
            guard let slope = Self.medianSlope(of: levels) else { return nil }
            rise = slope
        }
        end = levels.map { $0.value - rise * $0.day }.median ?? 0
        let squares: Double = levels.reduce(0) { $0 + pow(plain($1.value) - plain(end + rise * $1.day), 2) }
        scatter = (squares / Double(levels.count)).squareRoot()
        // The line takes two degrees of freedom from the independent months.
        let count: Double = max(1.5, Double(series.span) / Double(width))
        // Only the days near a month's level average out its noise, and a sawtooth has few of them.
        let noise: Double = series.noise
        let near: Double = Double(series.points.count { abs($0.peak - level(on: $0.day)) <= 1.5 * noise }) / count
        let ofNoise: Double = noise * (quantile == 1 ? 1 : min(1, 1.25 / max(1, near).squareRoot()))
        let deviation: Double = max(scatter * (count / max(0.3, count - 2)).squareRoot(), ofNoise)
        error = deviation / Double(width) * (12 / (count * (count * count - 1))).squareRoot()
        // Without cycles or spikes, all days together measure the slope better than a few months' levels do.
        guard quantile < 1, !isCompound, let line = DailyLine(series.withoutWeeklyCycle), line.fits,
            line.error < error, abs(line.slope - rise) < 2 * error
        else { return }
        tilt(to: line.slope, error: line.error)
    }

    /// Turns a straight line about its middle, to a slope that was measured in a better way.
    mutating func tilt(to slope: Double, error: Double) {
        end += (slope - rise) * Double(days.count) / 2
        (rise, self.error) = (slope, error)
    }

    /// Overlapping periods, the oldest first, with their days counted from the end of the series.
    private static func windows(of series: DailySeries, width: Int) -> [[Level]] {
        let points: [Level] = series.points.map { (Double($0.day - series.lastDay), $0.peak) }
        var (first, end) = (0, 0)
        let all: [[Level]] = stride(from: 0, through: width - series.span, by: -max(1, series.span / 40)).reversed()
            .map { last in
                while end < points.count, points[end].day <= Double(last) { end += 1 }
                while first < end, points[first].day <= Double(last - width) { first += 1 }
                return Array(points[first..<end])
            }
        let most: Int = all.map(\.count).max() ?? 0
        return all.filter { 2 * $0.count > most }
    }

    /// The estimator of Theil and Sen, from distant pairs. Pairs that are a year apart also cancel the seasons.
    private static func medianSlope(of levels: [Level]) -> Double? {
        guard let first = levels.first, let last = levels.last, last.day > first.day else { return nil }
        var (distant, yearly): ([Double], [Double]) = ([], [])
        for earlier in levels {
            for later in levels where later.day - earlier.day >= (last.day - first.day) / 2 {
                let slope: Double = (later.value - earlier.value) / (later.day - earlier.day)
                distant.append(slope)
                if abs(later.day - earlier.day - 365) <= 10 { yearly.append(slope) }
            }
        }
        return yearly.median ?? distant.median
    }

    private func plain(_ value: Double) -> Double { isCompound ? exp(value) : value }

    /// The line does not continue before its first day.
    func level(on day: Int) -> Double { plain(end + rise * Double(max(day, days.lowerBound) - days.upperBound)) }

    var level: Double { plain(end) }
    /// The increase per day, on the last day.
    var slope: Double { isCompound ? rise * level : rise }

    /// The same line, steeper by nearly one standard error. A decline counts as level.
    var steeper: PeakTrend {
        var other: PeakTrend = self
        other.rise = max(0, rise) + 0.85 * (isCompound ? error / level : error)
        return other
    }

    /// Otherwise the noise of a flat series would add up to a large growth within a year.
    var clearlyRises: Bool { slope > 3 * error && slope * Double(days.count) > 1e-3 * abs(level) }
}
