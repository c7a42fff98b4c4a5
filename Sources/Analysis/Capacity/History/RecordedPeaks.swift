package import SystemModel

/// A peak that a history has only once.
package struct SinglePeak: Sendable {
    package let dates: ClosedRange<CivilDate>
    /// Its height as a multiple of the other peaks, without the growth in between.
    package let factor: Double
    /// It is within the last month, so the forecast begins at it.
    package let setsPeak: Bool
}

/// The peak to plan for: that of the last month, or a higher one that keeps coming back.
struct RecordedPeaks {
    private(set) var peak: Double
    private(set) var single: [SinglePeak] = []

    /// A peak stands out if it is this many times as high as the others.
    private static let margin: Double = 1.1

    /// - Parameter series: the days of `recorded`, each with the growth since then added.
    init(_ series: DailySeries, recorded: DailySeries) {
        let month: DailySeries = series.last(days: PeakTrend.month + 4)
        peak = month.highest.peak
        let higher: [DailySeries] = Self.events(in: series, above: peak).sorted { $0.highest.peak > $1.highest.peak }
        for event in higher {
            let alike: [DailySeries] = Self.events(in: series, above: (event.highest.peak + peak) / 2)
            guard let interval = alike.map({ Double($0.lastDay) }).differences.max(), let last = alike.last,
                Double(series.lastDay - last.lastDay) < 2 * interval
            else { continue }
            peak = event.highest.peak
            break
        }
        guard peak > 0 else { return }
        // A decline from the first day on is no peak.
        let events: [DailySeries] = Self.events(in: series, above: Self.margin * peak).filter { event in
            event.highest.day > series.firstDay + 14 || event.span < PeakTrend.month
        }
        single = events.map { [peak] event in
            let grown: Double = Self.prominence(of: event, in: recorded) * month.highest.peak
            return SinglePeak(dates: event.dates, factor: max(event.highest.peak, grown) / peak, setsPeak: false)
        }.sorted { $0.factor > $1.factor }
        // In less than two weeks, a weekly peak would be the only one.
        guard series.points.count >= 14, let top = series.filter({ $0.peak > peak / 1.5 }), top.span < 7,
            let rest = series.filter({ $0.peak <= peak / 1.5 })?.highest.peak, rest > 0
        else { return }
        single = [SinglePeak(dates: top.dates, factor: peak / rest, setsPeak: true)]
    }

    /// An event's height as a multiple of the months beside it. A sale grows with the business.
    private static func prominence(of event: DailySeries, in recorded: DailySeries) -> Double {
        let days: ClosedRange<Int> = event.firstDay...event.lastDay
        let near: ClosedRange<Int> = event.firstDay - PeakTrend.month...event.lastDay + PeakTrend.month / 2
        guard let own = recorded.filter({ days.contains($0.day) })?.highest.peak,
            let others = recorded.filter({ near.contains($0.day) && !days.contains($0.day) })?.highest.peak, others > 0
        else { return 1 }
        return own / others
    }

    /// The days above a level, in groups that are more than two weeks apart.
    private static func events(in series: DailySeries, above level: Double) -> [DailySeries] {
        var groups: [[DailySeries.Point]] = []
        for point in series.points where point.peak > level {
            if let last = groups.last?.last, point.day - last.day <= 14 {
                groups[groups.count - 1].append(point)
            } else {
                groups.append([point])
            }
        }
        return groups.compactMap { DailySeries($0) }
    }
}

extension DailySeries {
    fileprivate var dates: ClosedRange<CivilDate> { CivilDate(days: firstDay)...CivilDate(days: lastDay) }
}
