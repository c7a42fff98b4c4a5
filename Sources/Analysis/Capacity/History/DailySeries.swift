package import SystemModel

/// One metric of a history. Days without data are absent.
package struct DailySeries: Sendable {
    package struct Point: Sendable {
        /// Days since 1970.
        package let day: Int
        package let peak: Double
        package let usual: Double?

        package var date: CivilDate { CivilDate(days: day) }
    }

    /// The days that count as recent.
    package static let peakDays: Int = 28

    /// Ascending, and never empty.
    package let points: [Point]

    package init?(_ points: [Point]) {
        guard !points.isEmpty else { return nil }
        self.points = points
    }

    package init?(_ metric: LoadHistory.Metric, in days: [LoadHistory.Day]) {
        self.init(
            days.compactMap { day in
                day.figures[metric].map { Point(day: day.date.days, peak: $0.peak, usual: $0.usual) }
            })
    }

    package var firstDay: Int { points[0].day }
    package var lastDay: Int { points[points.count - 1].day }
    /// The days of the calendar that it covers.
    package var span: Int { lastDay - firstDay + 1 }

    func mapPeaks(_ peak: (Point) -> Double) -> DailySeries {
        DailySeries(points.map { Point(day: $0.day, peak: peak($0), usual: nil) }) ?? self
    }

    package func filter(_ isIncluded: (Point) -> Bool) -> DailySeries? { DailySeries(points.filter(isIncluded)) }

    /// The points of the last `days` days of the calendar.
    package func last(days: Int) -> DailySeries { filter { $0.day > lastDay - days } ?? self }

    package var recent: DailySeries { last(days: Self.peakDays) }

    package var highest: Point { points.reduce(points[0]) { $1.peak > $0.peak ? $1 : $0 } }

    /// The median of the days' usual values; nil if the source has none.
    package var usual: Double? { points.compactMap(\.usual).median }

    /// The third-highest peak, which a single incident does not set.
    package var recurringPeak: Double { points.map(\.peak).sorted(by: >)[min(2, points.count / 3)] }

    /// The sum of both series, on the days that both have.
    package func adding(_ other: DailySeries) -> DailySeries? {
        let others = Dictionary(other.points.map { ($0.day, $0) }) { first, _ in first }
        return DailySeries(
            points.compactMap { point in
                others[point.day].map { other in
                    let usual = point.usual.flatMap { own in other.usual.map { own + $0 } }
                    return Point(day: point.day, peak: point.peak + other.peak, usual: usual)
                }
            })
    }

    /// The change of each peak since the same day of the week before.
    var weeklyChanges: [(day: Int, change: Double)] { changes(over: 7) }

    func changes(over days: Int) -> [(day: Int, change: Double)] {
        let peaks = Dictionary(points.map { ($0.day, $0.peak) }) { first, _ in first }
        return points.compactMap { point in peaks[point.day - days].map { (point.day, point.peak - $0) } }
    }

    /// Each day of the week scaled to the busiest one. Unchanged if some day of the week is almost idle.
    var withoutWeeklyCycle: DailySeries {
        var fractions: [[Double]] = Array(repeating: [], count: 7)
        for index in points.indices.dropFirst(3).dropLast(3) {
            let week: Double = points[index - 3...index + 3].reduce(0) { $0 + $1.peak }
            if week > 0 { fractions[(points[index].day - firstDay) % 7].append(points[index].peak / week) }
        }
        let usual: [Double] = fractions.map { $0.median ?? 0 }
        guard let most = usual.max(), usual.allSatisfy({ $0 > 0.2 * most }) else { return self }
        return mapPeaks { $0.peak * most / usual[($0.day - firstDay) % 7] }
    }

    /// The daily increases that a line through a short series can miss: three records in a row at its end, and an even
    /// rise since the week before, which a weekly cycle hides.
    var recentPaces: [(days: Int, slope: Double)] {
        guard points.count >= 8 else { return [] }
        var paces: [(days: Int, slope: Double)] = []
        let last: [Point] = Array(points.suffix(4))
        let rises: [Double] = zip(last.dropFirst(), last).map { ($0.peak - $1.peak) / Double($0.day - $1.day) }
        if points.dropLast(3).allSatisfy({ $0.peak < last[1].peak }), let least = rises.min(), least > noise,
            let usual = rises.median
        {
            paces.append((lastDay - last[0].day, usual))
        }
        let weekly: [Double] = weeklyChanges.suffix(7).map(\.change).sorted()
        if weekly.count >= 3, let most = weekly.last, 2 * weekly[0] > most, let usual = weekly.median {
            paces.append((7, usual / 7))
        }
        return paces
    }

    /// The standard deviation of a day's peak, without the trend, the weekly cycle and rare jumps.
    var noise: Double {
        let weekly: [Double] = weeklyChanges.map(\.change)
        // Each difference combines the noise of four days, or of two. Their median is 0.675 standard deviations.
        guard weekly.count < 7 else { return (weekly.differences.map(abs).median ?? 0) / 1.35 }
        let daily: [Double] = points.map(\.peak).differences
        let usual: Double = daily.median ?? 0
        return (daily.map { abs($0 - usual) }.median ?? 0) / 0.95
    }
}

extension [Double] {
    /// The change from each element to the next.
    var differences: [Double] { zip(dropFirst(), self).map { $0 - $1 } }

    /// Nil if the array is empty.
    var median: Double? {
        let sorted = sorted()
        return isEmpty ? nil : (sorted[count / 2] + sorted[(count - 1) / 2]) / 2
    }
}
