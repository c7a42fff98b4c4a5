import Availability
import Statistics

/// Compares the forecasts of a year. A difference counts only if it is larger than the sampling error of both sides,
/// than 10 % of the larger figure, and than a minimum.
struct YearChange {
    private let id: DiffResult.YearFigure.Name
    private let value: (YearSummary) -> Double?
    private let estimate: (YearForecast) -> Estimate?
    /// The number of the estimate's units per unit of the value.
    private let scale: Double
    private let minimum: Double

    static func figures(from old: DiffSide, to new: DiffSide) -> [DiffResult.YearFigure] {
        let all = [
            YearChange(
                id: .workerExposure, value: \.workerExposure, estimate: \.workerExposure, scale: 1, minimum: 0.005),
            YearChange(id: .zoneExposure, value: \.zoneExposure, estimate: \.zoneExposure, scale: 1, minimum: 0.005),
            YearChange(id: .downtimeMinutes, value: \.downtimeMinutes, estimate: \.downtime, scale: 60, minimum: 0.5),
        ]
        return all.compactMap { $0.figure(from: old, to: new) }
    }

    /// Nil if a side has no such figure.
    private func figure(from old: DiffSide, to new: DiffSide) -> DiffResult.YearFigure? {
        guard let before = old.overview.year.flatMap(value), let after = new.overview.year.flatMap(value) else {
            return nil
        }
        let noise = error(of: old, before) + error(of: new, after)
        let counts = abs(after - before) > max(noise, 0.1 * max(before, after), minimum)
        let direction: DiffResult.Change.Direction = after > before ? .worse : .better
        return DiffResult.YearFigure(id: id, before: before, after: after, verdict: counts ? direction : nil)
    }

    /// Half the width of the confidence interval. A saved overview has none, and gets a quarter of its figure.
    private func error(of side: DiffSide, _ figure: Double) -> Double {
        guard let interval = side.year.flatMap(estimate)?.interval else { return figure / 4 }
        return (interval.high - interval.low) / 2 / scale
    }
}
