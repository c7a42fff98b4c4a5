import Glibc
package import SystemModel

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
