package import Assessment
package import Statistics
package import Survival
package import SystemModel

/// The results of many simulated years at one set of rates. Times are seconds per year.
package struct YearForecast: Sendable {
    package struct Cause: Sendable {
        package let cause: DowntimeCause
        /// Interruptions per year.
        package let count: Double
        package let downtime: Double
    }

    package static let secondsPerYear = Arrivals.secondsPerYear

    package let years: Int
    /// The fraction of the year in which the loss of some worker would stop writes until an operator acts or it
    /// returns.
    package let workerExposure: Estimate
    /// The exposure to the loss of a zone; nil if the zones are unknown.
    package let zoneExposure: Estimate?
    package let downtime: Estimate
    /// The causes that occurred, the costliest first.
    package let causes: [Cause]
    /// Interruptions of a second or more, per year.
    package let outages: Double
    /// Outages per year that last until an operator acts or a worker returns.
    package let lastingOutages: Double
    /// The probability that a year has such an outage.
    package let yearsWithLastingOutage: Double
    /// Events per year that lose keys or servers. The time to repair that is not in the downtime.
    package let damagingEvents: Double
    /// The index of the simulated year whose downtime is closest to the mean.
    let typicalYear: Int
    private let downtimeByYear: [Double]
    private let weightedDowntimeByYear: [Double]
    private let downtimeByMonth: [Double]

    /// - Parameter records: at least one.
    init(_ records: [YearRecord], knowsZones: Bool) {
        func estimate(_ values: [Double], atMost: Double) -> Estimate {
            let mean = Summary(values)?.meanEstimate(atLeast: 0) ?? Estimate(exactly: 0)
            let interval = Interval(low: max(0, mean.interval.low), high: min(mean.interval.high, atMost))
            return Estimate(value: min(max(0, mean.value), atMost), interval: interval)
        }
        func mean(_ value: (YearRecord) -> Double) -> Double {
            records.reduce(0) { $0 + value($1) } / Double(records.count)
        }
        let year = Self.secondsPerYear
        let totals = records.map(\.totalDowntime)
        years = records.count
        downtimeByYear = totals
        downtimeByMonth = records.flatMap(\.downtimeByMonth)
        workerExposure = estimate(records.map { $0.workerExposure / year }, atMost: 1)
        zoneExposure = knowsZones ? estimate(records.map { $0.zoneExposure / year }, atMost: 1) : nil
        weightedDowntimeByYear = records.map(\.weightedDowntime)
        let downtime = estimate(weightedDowntimeByYear, atMost: year)
        self.downtime = downtime
        let allCauses = DowntimeCause.all.map { cause in
            Cause(
                cause: cause, count: mean { Double($0.interruptions[cause.index]) + $0.corrections[cause.index].count },
                downtime: max(0, mean { $0.downtime[cause.index] + $0.corrections[cause.index].downtime }))
        }
        causes = allCauses.filter { $0.count > 0 }.sorted { one, other in
            one.downtime == other.downtime ? one.cause.index < other.cause.index : one.downtime > other.downtime
        }
        let correction: Double = mean { record in record.corrections.reduce(0) { $0 + $1.count } }
        outages = max(0, mean { Double($0.outages) } + correction)
        lastingOutages = max(0, mean { Double($0.lastingOutages) } + correction)
        yearsWithLastingOutage = mean { $0.lastingOutages > 0 ? 1 : 0 }
        damagingEvents = mean(\.damage)
        typicalYear = totals.indices.min { abs(totals[$0] - downtime.value) < abs(totals[$1] - downtime.value) } ?? 0
    }

    package var availability: Double { 1 - downtime.value / Self.secondsPerYear }

    /// Whether the downtime is worse than that of another forecast with the same seed. Their years have the same
    /// failures, so they are compared in pairs.
    package func hasMoreDowntime(than old: YearForecast) -> Bool {
        let increase: Estimate? = Summary(zip(weightedDowntimeByYear, old.weightedDowntimeByYear).map(-))?
            .meanEstimate()
        return SampledFigure(downtime).isWorse(
            than: SampledFigure(old.downtime), as: .yearlyDowntime, pairedIncrease: increase)
    }

    /// The setting behind the largest cause that rests on a default. Nil unless such causes make most of the downtime.
    package func mainEstimate(in model: SystemModel) -> String? {
        var downtimeByEvent: [EventRate.Cause: Double] = [:]
        for entry in causes {
            switch entry.cause {
            case .brief(let event), .lasting(let event): downtimeByEvent[event, default: 0] += entry.downtime
            case .secondFault: downtimeByEvent[.workerFailure, default: 0] += entry.downtime
            case .failback: break
            }
        }
        let defaults = EventRate.Cause.allCases.filter { [.published, .estimate].contains(model.rate(of: $0).basis) }
            .map { (event: $0, downtime: downtimeByEvent[$0] ?? 0) }
        guard 2 * defaults.reduce(0, { $0 + $1.downtime }) > downtime.value else { return nil }
        return defaults.max { $0.downtime < $1.downtime }.map { "environment.rates.\($0.event.rawValue)" }
    }

    /// The probability that a year, and a month, has at least this availability.
    package func probability(ofMeeting target: Double) -> (year: Double, month: Double) {
        let allowedDowntime = (1 - target) * Self.secondsPerYear
        return (
            Double(downtimeByYear.count { $0 <= allowedDowntime }) / Double(downtimeByYear.count),
            Double(downtimeByMonth.count { $0 <= allowedDowntime / 12 }) / Double(downtimeByMonth.count)
        )
    }
}

/// Simulates years of one cluster. Forecasts at different rates share the scheduler's decisions and the costs.
package final class YearForecaster {
    package enum Rates: Sendable { case low, expected, high }

    /// How many years to simulate. Large clusters get fewer. The limit counts work instead of time, so that the result
    /// is the same on every computer.
    package struct YearLimit: Sendable {
        package var years: Int
        /// The work limit. One unit is about a microsecond of CPU time.
        package var work: Int

        package init(years: Int, work: Int = .max) {
            self.years = years
            self.work = work
        }

        /// For the less important forecasts of a study.
        var shorter: YearLimit { YearLimit(years: max(YearForecaster.minYears, years / 4), work: work / 3) }
    }

    private let topology: FixedTopology
    private let simulation: YearSimulation
    private let effort: Effort
    /// Fewer years give no useful mean.
    fileprivate static let minYears = 10

    package init(_ state: ClusterState, costs: any EventCosts, _ effort: Effort) {
        topology = FixedTopology(state)
        simulation = YearSimulation(topology, costs: costs, seed: effort.seed)
        self.effort = effort
    }

    package func forecast(at rates: Rates = .expected, _ limit: YearLimit) throws(Interrupted) -> YearForecast {
        let arrivals = arrivals(at: rates)
        let workBefore = work
        var records: [YearRecord] = []
        while records.count < max(1, limit.years) {
            if records.count >= Self.minYears, work - workBefore >= limit.work { break }
            if effort.isInterrupted { throw Interrupted() }
            records.append(try simulation.simulate(year: records.count, arrivals))
        }
        return YearForecast(records, knowsZones: topology.knowsZones)
    }

    /// The course of a forecast's most typical year. The forecast must be at the expected rates.
    package func story(of forecast: YearForecast) throws(Interrupted) -> YearHistory {
        _ = try simulation.simulate(year: forecast.typicalYear, arrivals(at: .expected), keepsStory: true)
        return simulation.story ?? YearHistory()
    }

    /// The costs that the forecasts so far have used; those at the peak, if an event has occurred there.
    package var usedCosts: [CostedEvent: EventCost] {
        simulation.usedCosts.merging(simulation.usedOffPeakCosts) { atPeak, _ in atPeak }
    }

    /// The number of workers, zones or servers that a rate applies to.
    package func units(of cause: EventRate.Cause) -> Int { topology.units(of: cause) }

    private func arrivals(at level: Rates) -> Arrivals {
        let rates = EventRate.Cause.allCases.map { cause in
            let rate = topology.state.model.rate(of: cause)
            let perUnit =
                switch level {
                case .low: rate.low
                case .expected: rate.value
                case .high: rate.high
                }
            let repeats = cause == .slowCommand ? topology.callsPerLongCommand : 1
            return (cause: cause, perYear: perUnit * Double(topology.units(of: cause)) / Double(repeats))
        }
        return Arrivals(rates: rates, seed: effort.seed)
    }

    /// An estimate of the CPU time so far, in the units of `YearLimit.work`.
    private var work: Int {
        let servers = topology.isAlive.count
        let workers = topology.workerNames.count
        let perStep = topology.hasPlainRules ? 1 + (servers + workers) / 20 : servers * topology.workers.count / 2
        let placementWork = simulation.placer.placements * (20 + servers + workers) / 100
        let cacheMissWork = simulation.placer.evaluations * 10 * (servers + workers)
        return simulation.steps * perStep + placementWork + cacheMissWork
    }
}
