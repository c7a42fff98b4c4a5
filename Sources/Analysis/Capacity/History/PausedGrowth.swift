import SystemModel

/// Growth from the first day of a series that has stopped since. It may have ended, or only paused.
struct PausedGrowth {
    /// The last day of the growth, and its increase per day.
    let stop: CivilDate
    let slope: Double
    /// The series has been level for so long that the growth counts as ended.
    let hasEnded: Bool

    private static let longestPause: Int = 91

    /// Nil unless the series only scatters around a clear rise and a level, and a straight line fits no better.
    init?(in recorded: DailySeries) {
        let series: DailySeries = recorded.withoutWeeklyCycle
        let count = Double(series.points.count)
        let mean: Double = series.points.reduce(0) { $0 + $1.peak } / count
        let peaks: [Double] = series.points.map { $0.peak - mean }
        // The least squares for growth until this day.
        func fit(stop: Int) -> (stop: Int, slope: Double, explained: Double) {
            let days: [Double] = series.points.map { Double(min(0, $0.day - stop)) }
            let middle: Double = days.reduce(0, +) / count
            let shape: [Double] = days.map { $0 - middle }
            let slope: Double = shape.dot(peaks) / shape.dot(shape)
            return (stop, slope, slope * shape.dot(peaks))
        }
        let stops = stride(from: series.firstDay + 2, to: series.lastDay - 7, by: 2)
        guard let best = stops.map(fit).max(by: { $0.explained < $1.explained }), best.slope > 0 else { return nil }
        let deviation: Double = (max(0, peaks.dot(peaks) - best.explained) / count).squareRoot()
        // A gauge without noise still deviates a little, because only every second day is tried.
        let tolerance: Double = max(1.3 * series.noise, best.slope / 2)
        guard best.explained.squareRoot() > 2.5 * deviation, deviation <= tolerance,
            best.explained > fit(stop: series.lastDay).explained
        else { return nil }
        (stop, slope) = (CivilDate(days: best.stop), best.slope)
        hasEnded = series.lastDay - best.stop > Self.longestPause
    }
}
