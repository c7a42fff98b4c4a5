package import Assessment
package import Availability
import Parallelism
import Statistics
import Survival

/// A quick forecast of a cluster's year: precise enough for one line of the overview, and to compare plans.
package final class YearOutlook: Sendable {
    private struct Simulation {
        let costs: SimulatedCosts
        let forecaster: YearForecaster
    }

    private struct Result {
        let forecast: YearForecast
        let costs: SimulatedCosts.Inheritance
    }

    private let assessment: Assessment
    private let other: YearOutlook?
    private let simulation = Guarded<Simulation?>(nil)
    private let known = Memo<YearForecaster.Rates, Result>()

    /// Nil if the cluster has no meaningful year, or is too large for a quick forecast.
    ///
    /// - Parameter other: the outlook of a cluster whose drains take the same course, so that their runs are shared.
    package init?(_ assessment: Assessment, drainingLike other: YearOutlook? = nil) {
        guard assessment.hasYear, !SampleSize(assessment.model).isHuge else { return nil }
        (self.assessment, self.other) = (assessment, other)
    }

    package func forecast(at rates: YearForecaster.Rates = .expected) throws(Interrupted) -> YearForecast {
        try result(at: rates).forecast
    }

    /// A kind of drain is simulated in the first situation in which a year needs it. So the forecasts that share drains
    /// are always made in the same order, whichever is asked for first.
    private func result(at rates: YearForecaster.Rates) throws(Interrupted) -> Result {
        if rates != .expected { _ = try result(at: .expected) }
        return try known.value(for: rates) { () throws(Interrupted) in
            let inherited = try other?.result(at: .expected).costs
            let isLarge = SampleSize(assessment.model).isLarge
            return try simulation.use { simulation throws(Interrupted) in
                let current = simulation ?? newSimulation(inheriting: inherited)
                simulation = current
                let limit = YearForecaster.YearLimit(years: 200, work: isLarge ? 1_000_000 : 60_000)
                return Result(
                    forecast: try current.forecaster.forecast(at: rates, limit), costs: current.costs.inheritance)
            }
        }
    }

    private func newSimulation(inheriting inherited: SimulatedCosts.Inheritance?) -> Simulation {
        let size = SampleSize(assessment.model)
        let costs = SimulatedCosts(
            assessment, runs: ({ size.screeningRuns(of: $0) }, size.isLarge ? 1 : size.pilotRuns), inheriting: inherited
        )
        return Simulation(costs: costs, forecaster: YearForecaster(assessment.state, costs: costs, assessment.effort))
    }
}

extension YearForecast {
    /// The first figure that is worse than in another year.
    func regression(since before: YearForecast) -> Deficit? {
        func rises(_ old: Estimate?, _ new: Estimate?, as kind: SampledFigure.Kind) -> Bool {
            guard let old, let new else { return false }
            return SampledFigure(new).isWorse(than: SampledFigure(old), as: kind)
        }
        if rises(before.downtime, downtime, as: .yearlyDowntime) {
            return .moreDowntime(from: before.downtime.value, to: downtime.value)
        }
        let exposures =
            [
                (FaultKind.loseWorker, before.workerExposure, workerExposure),
                (.loseZone, before.zoneExposure, zoneExposure),
            ] as [(FaultKind, Estimate?, Estimate?)]
        return exposures.first { rises($1, $2, as: .fraction) }.map {
            .moreExposure($0, from: $1?.value ?? 0, to: $2?.value ?? 0)
        }
    }
}
