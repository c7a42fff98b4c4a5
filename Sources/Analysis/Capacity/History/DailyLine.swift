import Glibc

/// A least-squares line through all days of a series that has no weekly cycle.
struct DailyLine {
    /// The increase per day, and its standard error.
    let slope: Double
    let error: Double
    /// Each day's distance from the line.
    let residuals: [Double]
    /// The factor by which autocorrelation raises the variance of a week's mean; 1 for independent days.
    private let correlation: Double

    /// Nil if the series has fewer than three weeks of days.
    init?(_ series: DailySeries) {
        let count = Double(series.points.count)
        guard count >= 21 else { return nil }
        let days: [Double] = series.points.map { Double($0.day) }.centered
        let peaks: [Double] = series.points.map(\.peak).centered
        let slope: Double = days.dot(peaks) / days.dot(days)
        let residuals: [Double] = zip(days, peaks).map { day, peak in peak - slope * day }
        let weeks: [Double] = (7...residuals.count).map { residuals[$0 - 7..<$0].reduce(0, +) }
        // The line takes two degrees of freedom from the days, and two from the weeks.
        let ofDays: Double = residuals.dot(residuals) / (count - 2)
        let ofWeeks: Double = weeks.dot(weeks) / Double(7 * weeks.count) * count / (count - 14)
        (self.slope, self.residuals) = (slope, residuals)
        correlation = ofDays > 0 ? max(1, ofWeeks / ofDays) : 1
        error = (correlation * ofDays / days.dot(days)).squareRoot()
    }

    /// Whether the days only scatter around the line: they don't drift away from it, and no busy days stand out.
    var fits: Bool {
        let cubes: Double = residuals.reduce(0) { $0 + $1 * $1 * $1 }
        let skewness: Double = cubes * Double(residuals.count).squareRoot() / pow(residuals.dot(residuals), 1.5)
        return correlation < 4 && skewness < 0.6
    }
}

extension [Double] {
    func dot(_ other: [Double]) -> Double { zip(self, other).reduce(0) { $0 + $1.0 * $1.1 } }

    fileprivate var centered: [Double] {
        let mean: Double = reduce(0, +) / Double(count)
        return map { $0 - mean }
    }
}
