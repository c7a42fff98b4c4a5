package import SystemModel

/// The forecast that the first two thirds of a series give for the last third, beside the real peak.
package struct ForecastCheck: Sendable {
    /// The last day of the older part.
    package let date: CivilDate
    package let days: Int
    package let forecast: Double
    package let observed: Double
    /// The real peak is within 5 % of that forecast's range.
    package let agrees: Bool

    /// Nil if the series is shorter than two weeks, or if its older part is 0.
    package init?(_ series: DailySeries) {
        let cut: Int = series.lastDay - min(365, series.span / 3)
        guard series.points.count >= 14, let older = series.filter({ $0.day <= cut }), older.points.count >= 7,
            let rest = series.filter({ $0.day > cut })
        else { return nil }
        let earlier = SeriesForecast(older)
        days = series.lastDay - older.lastDay
        date = CivilDate(days: older.lastDay)
        forecast = earlier.peak(afterDays: Double(days))
        observed = rest.highest.peak
        guard forecast > 0 else { return nil }
        let range: ClosedRange<Double> = earlier.range(afterDays: Double(days))
        agrees = observed >= range.lowerBound / 1.05 && observed <= range.upperBound * 1.05
    }

    package var ratio: Double { observed / forecast }
}
