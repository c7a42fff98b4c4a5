package import Assessment
package import Availability
import Statistics
import Survival
import SystemModel

/// A quick forecast of a cluster's year: precise enough for one line of the overview, and to compare plans.
package final class YearOutlook {
    private let forecaster: YearForecaster
    private let limit: YearForecaster.YearLimit
    fileprivate let costs: SimulatedCosts
    private var known: [YearForecaster.Rates: YearForecast] = [:]

    /// Nil if the cluster has no meaningful year, or is too large for a quick forecast.
    ///
    /// - Parameter other: the outlook of a cluster whose drains take the same course, so that their runs are shared.
    package init?(_ assessment: Assessment, drainingLike other: YearOutlook? = nil) {
        let size = SampleSize(assessment.model)
        guard assessment.state.hasYear, !size.isHuge else { return nil }
        if let other {
            costs = SimulatedCosts(assessment, like: other.costs) { if case .evacuation = $0 { false } else { true } }
        } else {
            costs = SimulatedCosts(assessment, runs: (size.comparisons, size.isLarge ? 1 : size.pilotRuns))
        }
        forecaster = YearForecaster(assessment.state, costs: costs, assessment.effort)
        limit = .init(years: 200, work: size.isLarge ? 1_000_000 : 60_000)
    }

    package func forecast(at rates: YearForecaster.Rates = .expected) throws(Interrupted) -> YearForecast {
        if let forecast = known[rates] { return forecast }
        let forecast = try forecaster.forecast(at: rates, limit)
        known[rates] = forecast
        return forecast
    }
}

extension YearForecast {
    /// The first figure that is worse than in another year. The thresholds are a little stricter than those of `diff`.
    func regression(since before: YearForecast) -> Deficit? {
        func rises(_ old: Estimate?, _ new: Estimate?, by minimum: Double) -> Bool {
            guard let old, let new else { return false }
            let noise = (old.interval.high - old.interval.low + new.interval.high - new.interval.low) / 2
            return new.value - old.value > 0.9 * max(noise, 0.1 * new.value, minimum)
        }
        if rises(before.downtime, downtime, by: 30) {
            return .moreDowntime(from: before.downtime.value, to: downtime.value)
        }
        let exposures =
            [
                (FaultKind.loseWorker, before.workerExposure, workerExposure),
                (.loseZone, before.zoneExposure, zoneExposure),
            ] as [(FaultKind, Estimate?, Estimate?)]
        return exposures.first { rises($1, $2, by: 0.005) }.map {
            .moreExposure($0, from: $1?.value ?? 0, to: $2?.value ?? 0)
        }
    }
}
