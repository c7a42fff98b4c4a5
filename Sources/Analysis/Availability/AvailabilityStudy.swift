package import Assessment
import Statistics
package import Survival
package import SystemModel

/// A year of a cluster at its expected rates, and at the low and high ends of their ranges.
package struct AvailabilityStudy {
    package let state: ClusterState
    package let expected: YearForecast
    package let low: YearForecast
    package let high: YearForecast
    package let typicalYear: YearStory
    /// The number of workers, zones or servers that each rate applies to.
    package let units: [EventRate.Cause: Int]
    /// The drains and restarts that would hang, and are assumed to be forced.
    package let hangs: Bool
    /// Some events lose keys or a server's identity, which is assumed to be repaired at once.
    package let leavesDamage: Bool
    /// The same for replicas that don't find their master again.
    package let strandsReplicas: Bool

    /// The runs of each event behind its cost.
    package let runs: Int

    /// - Parameter years: nil simulates up to 10,000, and fewer for a large cluster.
    package init(_ assessment: Assessment, years: Int?) throws(Interrupted) {
        let (state, forecaster) = (assessment.state, Self.forecaster(assessment))
        let extent = Self.extent(for: state.model, years: years)
        runs = Self.runs(assessment).today
        self.state = state
        expected = try forecaster.forecast(extent)
        typicalYear = try forecaster.story(of: expected)
        let hasRanges = EventRate.Cause.allCases.map(state.model.rate).contains { $0.low < $0.high }
        low = hasRanges ? try forecaster.forecast(at: .low, extent.shorter) : expected
        high = hasRanges ? try forecaster.forecast(at: .high, extent.shorter) : expected
        units = Dictionary(uniqueKeysWithValues: EventRate.Cause.allCases.map { ($0, forecaster.units(of: $0)) })
        hangs = forecaster.usedCosts.values.contains(where: \.hangs)
        strandsReplicas = forecaster.usedCosts.values.contains(where: \.strandsReplica)
        leavesDamage = forecaster.usedCosts.values.contains(where: \.leavesDamage)
    }

    /// A shorter forecast at the expected rates alone.
    package static func expected(of assessment: Assessment, years: Int?) throws(Interrupted) -> YearForecast {
        try forecaster(assessment).forecast(extent(for: assessment.model, years: years).shorter)
    }

    private static func forecaster(_ assessment: Assessment) -> YearForecaster {
        YearForecaster(assessment.state, costs: SimulatedCosts(assessment, runs: runs(assessment)), assessment.effort)
    }

    private static func runs(_ assessment: Assessment) -> SimulatedCosts.Runs {
        let (size, effort) = (SampleSize(assessment.model), assessment.effort)
        return effort.isFixed ? (effort.replications, effort.replications) : (size.runsWithFix, size.comparisons)
    }

    private static func extent(for model: SystemModel, years: Int?) -> YearForecaster.Extent {
        guard let years else { return .init(years: 10_000, work: SampleSize(model).isLarge ? 12_000_000 : 2_500_000) }
        return .init(years: years)
    }
}

/// Whether the mean availability meets a target.
package enum AvailabilityVerdict: Sendable, Equatable {
    /// It does, even at the high rates.
    case met
    case missed
    /// It does at the expected rates, but not at the high ones. This rate adds the most downtime.
    case dependsOnRates(EventRate.Cause)
    /// The sampling error is larger than the margin.
    case tooClose
    /// It would be missed if the workers without a known zone shared one.
    case dependsOnZones
    case lacksEvidence([MissingEvidence])
    /// The downtime is low enough, but repairs that the year does not simulate would be needed.
    case needsRepairs
}

extension AvailabilityStudy {
    /// - Parameter target: a fraction below 1.
    package func verdict(for target: Double) -> AvailabilityVerdict {
        let budget = (1 - target) * YearForecast.secondsPerYear
        let ofUnknownZones = expected.zoneExposure == nil ? expected.downtime(of: .zoneFailure) : 0
        if expected.downtime.interval.low - ofUnknownZones > budget { return .missed }
        guard missingEvidence.isEmpty else { return .lacksEvidence(missingEvidence) }
        if expected.downtime.interval.low > budget { return .dependsOnZones }
        if high.downtime.interval.high > budget {
            func increase(_ cause: EventRate.Cause) -> Double {
                high.downtime(of: cause) - expected.downtime(of: cause)
            }
            let worst = EventRate.Cause.allCases.filter { increase($0) > 0 }.max { increase($0) < increase($1) }
            return worst.map { .dependsOnRates($0) } ?? .tooClose
        }
        guard expected.downtime.interval.high <= budget else { return .tooClose }
        return leavesDamage ? .needsRepairs : .met
    }

    /// The unknown facts that could make the year worse than it was simulated.
    package var missingEvidence: [MissingEvidence] {
        let ofWorkers = state.verdict(of: .loseWorker)
        var needs = Set(ofWorkers.needs)
        // A loss that is fatal whatever the roles are says nothing about the other losses.
        if !ofWorkers.isSurvival {
            if !state.knowsRoles { needs.insert(.roles) }
            if !state.knowsPlacement { needs.insert(.placement) }
            if state.isStrict { needs.formUnion(state.assumptions) }
        }
        if state.model.rate(of: .rollingRestart).high > 0 {
            needs.formUnion(
                state.verdict(of: .rollingRestart).needs.filter { [.restartProcedure, .configuration].contains($0) })
        }
        return MissingEvidence.allCases.filter(needs.contains)
    }
}

extension YearForecast {
    fileprivate func downtime(of event: EventRate.Cause) -> Double {
        causes.filter { $0.cause == .brief(event) || $0.cause == .lasting(event) }.reduce(0) { $0 + $1.downtime }
    }
}

extension ClusterState {
    /// A cluster that refuses writes now, or can't form or replicate, has to be repaired before its year means anything.
    package var hasYear: Bool { !isDownAlready && model.defect == nil }

    /// The fewest workers or zones, and the most servers on each, with which no assignment of roles makes one fatal, given that no two servers of a shard share one. Nil
    /// if no layout is that safe, because there are fewer than three masters or some master has no replica.
    package var layoutSafeUnderAllRoles: (places: Int, serversEach: Int)? {
        let shards = situations.likeliest.shards
        let (tolerated, count) = (Quorum(of: shards.count).tolerated, shards.reduce(0) { $0 + $1.count })
        guard tolerated > 0, shards.allSatisfy({ $0.count > 1 }) else { return nil }
        return ((count + tolerated - 1) / tolerated, tolerated)
    }
}
