import Assessment
import Availability
import ClusterAnswers
import Documents
import Statistics

/// Compares one yearly figure, such as the downtime, between two versions of a cluster.
struct YearChange {
    private let id: DiffResult.YearFigure.Name
    /// Reads the figure that is shown. Saved overviews have it too.
    private let value: (YearSummary) -> Double?
    /// Reads the figure with its confidence interval, which decides whether a difference is significant.
    private let estimate: (YearForecast) -> Estimate?
    /// Converts `value` to the unit of `estimate`: 60 for downtime, which is shown in minutes and estimated in seconds.
    private let scale: Double
    private let kind: SampledFigure.Kind

    static func figures(from old: DiffSide, to new: DiffSide) -> [DiffResult.YearFigure] {
        let all = [
            YearChange(
                id: .workerExposure, value: \.workerExposure, estimate: \.workerExposure, scale: 1, kind: .fraction),
            YearChange(id: .zoneExposure, value: \.zoneExposure, estimate: \.zoneExposure, scale: 1, kind: .fraction),
            YearChange(
                id: .downtimeMinutes, value: \.downtimeMinutes, estimate: \.downtime, scale: 60, kind: .yearlyDowntime),
        ]
        return all.compactMap { $0.figure(from: old, to: new) }
    }

    /// Nil if a side has no such figure.
    private func figure(from old: DiffSide, to new: DiffSide) -> DiffResult.YearFigure? {
        guard let before = old.overview.year.flatMap(value), let after = new.overview.year.flatMap(value) else {
            return nil
        }
        let from = sampled(old, before)
        let to = sampled(new, after)
        var isSignificant: Bool = to.isWorse(than: from, as: kind) || from.isWorse(than: to, as: kind)
        if id == .downtimeMinutes, let oldYear = old.year, let newYear = new.year {
            isSignificant = newYear.hasMoreDowntime(than: oldYear) || oldYear.hasMoreDowntime(than: newYear)
        }
        let direction: DiffResult.Change.Direction = after > before ? .worse : .better
        return DiffResult.YearFigure(id: id, before: before, after: after, verdict: isSignificant ? direction : nil)
    }

    /// A saved overview has no interval.
    private func sampled(_ side: DiffSide, _ figure: Double) -> SampledFigure {
        side.year.flatMap(estimate).map { SampledFigure($0) } ?? SampledFigure(figure, scale: scale)
    }
}
