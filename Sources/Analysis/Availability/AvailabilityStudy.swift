package import Assessment
import Capacity
import DiscreteEvent
import Parallelism
import Statistics
package import Survival
package import SystemModel

/// Forecasts a cluster's downtime per year three times: at the expected rates of failures and maintenance, and at the
/// low and the high ends of their ranges. `verdict(for:)` compares the forecasts with an availability target.
package struct AvailabilityStudy: Sendable {
    package let state: ClusterState
    private let isOverloaded: Bool
    package let expected: YearForecast
    package let low: YearForecast
    package let high: YearForecast
    package let typicalYear: YearHistory
    /// The number of workers, zones or servers that each rate applies to.
    package let units: [EventRate.Cause: Int]
    /// Some drains would hang, and are assumed to be forced.
    package let hangs: Bool
    /// The number of detailed runs from which each event's downtime is estimated.
    package let runs: Int
    private let fullestYear: FullestYear

    /// - Parameter years: nil simulates up to 5,000, and fewer for a large cluster.
    package init(_ assessment: Assessment, years: Int?) throws(Interrupted) {
        let state = assessment.state
        let forecaster = Self.forecaster(assessment)
        let extent = Self.extent(for: state.model, years: years)
        runs = Self.runs(assessment).today
        self.state = state
        isOverloaded = assessment.overload != nil
        fullestYear = FullestYear(assessment)
        expected = try forecaster.forecast(extent)
        typicalYear = try forecaster.story(of: expected)
        let hasRanges = EventRate.Cause.allCases.map(state.model.rate).contains { $0.low < $0.high }
        low = hasRanges ? try forecaster.forecast(at: .low, extent.shorter) : expected
        high = hasRanges ? try forecaster.forecast(at: .high, extent.shorter) : expected
        units = Dictionary(uniqueKeysWithValues: EventRate.Cause.allCases.map { ($0, forecaster.units(of: $0)) })
        hangs = forecaster.usedCosts.contains { event, cost in event != .rollingRestart && cost.hangs }
    }

    /// The same years, with the same failures, for a changed cluster.
    package func expected(afterChangeTo changed: Assessment) throws(Interrupted) -> YearForecast {
        try Self.forecaster(changed).forecast(.init(years: expected.years))
    }

    private static func forecaster(_ assessment: Assessment) -> YearForecaster {
        let (today, drains) = runs(assessment)
        let costs = SimulatedCosts(assessment, runs: (today: { _ in today }, drains: drains))
        return YearForecaster(assessment.state, costs: costs, assessment.effort)
    }

    /// The runs per event with today's placement, and per kind of drain.
    private static func runs(_ assessment: Assessment) -> (today: Int, drains: Int) {
        let size = SampleSize(assessment.model)
        let effort = assessment.effort
        return effort.isFixed ? (effort.runCount, effort.runCount) : (size.runsWithFix, size.comparisons)
    }

    private static func extent(for model: SystemModel, years: Int?) -> YearForecaster.YearLimit {
        guard let years else { return .init(years: 5000, work: SampleSize(model).isLarge ? 6_000_000 : 1_500_000) }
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
        let allowedDowntime = (1 - target) * YearForecast.secondsPerYear
        // Workers without a known zone are assumed to share one. That assumption alone must not miss the target.
        let downtimeOfAssumedZone = expected.zoneExposure == nil ? expected.downtime(of: .zoneFailure) : 0
        if expected.downtime.interval.low - downtimeOfAssumedZone > allowedDowntime { return .missed }
        guard missingEvidence.isEmpty else { return .lacksEvidence(missingEvidence) }
        if expected.downtime.interval.low > allowedDowntime { return .dependsOnZones }
        if high.downtime.interval.high > allowedDowntime {
            func increase(_ cause: EventRate.Cause) -> Double {
                high.downtime(of: cause) - expected.downtime(of: cause)
            }
            let worst = EventRate.Cause.allCases.filter { increase($0) > 0 }.max { increase($0) < increase($1) }
            return worst.map { .dependsOnRates($0) } ?? .tooClose
        }
        let highest = max(expected.downtime.interval.high, high.downtime.interval.high)
        guard highest + downtimeOfUnsampledFailures <= allowedDowntime else { return .tooClose }
        if leavesDamage { return .needsRepairs }
        return fullestYear.downtime > allowedDowntime ? .lacksEvidence([.dataset]) : .met
    }

    package var leavesDamage: Bool { expected.leavesDamage }

    /// The worst case for failures that were drawn fewer than 20 times, too seldom for the interval to cover them.
    private var downtimeOfUnsampledFailures: Double {
        let operations = state.model.environment.operations
        let repairs: [(cause: EventRate.Cause, repairTime: Distribution)] = [
            (.workerFailure, operations.repairTime), (.zoneFailure, operations.zoneRepairTime),
            (.nfsFailure, operations.repairTime),
        ]
        return repairs.reduce(0) { sum, failure in
            let perYear = state.model.rate(of: failure.cause).high * Double(units[failure.cause] ?? 0)
            guard perYear * Double(high.years) < 20 else { return sum }
            return sum + perYear * failure.repairTime.mean / 1e9
        }
    }

    /// The unknown facts that could make the year worse than it was simulated.
    package var missingEvidence: [MissingEvidence] {
        let workerLossVerdict = state.verdict(of: .loseWorker)
        var needs = Set(workerLossVerdict.needs)
        // A loss that is fatal whatever the roles are says nothing about the other losses.
        if !workerLossVerdict.isSurvival {
            if !state.knowsRoles { needs.insert(.roles) }
            if !state.knowsPlacement { needs.insert(.placement) }
            if state.isStrict { needs.formUnion(state.assumptions) }
        }
        if state.servers.contains(where: { $0.conf.origin == .unknown }) { needs.insert(.configuration) }
        if state.lacksSettings { needs.insert(.settings) }
        if isOverloaded { needs.insert(.capacity) }
        if !state.unreadItems().isEmpty { needs.insert(.notUnderstood) }
        if state.servers.contains(where: { $0.health.origin == .unknown }) { needs.insert(.replicaSync) }
        if state.servers.contains(where: { $0.writeRefusal.origin == .unknown }) { needs.insert(.writeHealth) }
        func occurs(_ cause: EventRate.Cause) -> Bool { state.model.rate(of: cause).high > 0 }
        // Unknown zones are simulated as one zone, which is the worst case.
        if occurs(.zoneFailure), !state.domains.isEmpty, !state.verdict(of: .loseZone).isSurvival {
            if !state.knowsRoles { needs.insert(.roles) }
            if !state.knowsPlacement { needs.insert(.placement) }
        }
        let restartNeeds = state.verdict(of: .rollingRestart).needs
        if occurs(.rollingRestart), restartNeeds.contains(.restartProcedure) { needs.insert(.restartProcedure) }
        if occurs(.rollingRestart) || occurs(.workerUpgrade), restartNeeds.contains(.manifests) {
            needs.insert(.manifests)
        }
        return MissingEvidence.allCases.filter(needs.contains)
    }
}

/// The year of a cluster of unknown size, with as much data as fits. It is only simulated if a target depends on it.
private final class FullestYear: Sendable {
    private let assessment: Assessment
    private let cachedDowntime = Once<Double>()

    init(_ assessment: Assessment) { self.assessment = assessment }

    /// Seconds at the high rates. It is infinite if the year needs repairs, and 0 if there is no such dataset.
    var downtime: Double { cachedDowntime.value(simulate) }

    private func simulate() -> Double {
        guard let full = assessment.model.fullest.map({ assessment.assessing($0) }) else { return 0 }
        let runs = SampleSize(full.model).pilotRuns
        let costs = SimulatedCosts(full, runs: (today: { _ in runs }, drains: runs))
        let forecaster = YearForecaster(full.state, costs: costs, full.effort)
        guard let year = try? forecaster.forecast(at: .high, .init(years: 1250, work: 500_000)), !year.leavesDamage
        else { return .infinity }
        return year.downtime.value
    }
}

extension YearForecast {
    /// Keys or servers are lost in more than one year of twenty.
    fileprivate var leavesDamage: Bool { damagingEvents > 0.05 }

    fileprivate func downtime(of event: EventRate.Cause) -> Double {
        causes.filter { $0.cause == .brief(event) || $0.cause == .lasting(event) }.reduce(0) { $0 + $1.downtime }
    }
}

extension Assessment {
    /// Whether a year can be forecast: the cluster works today, and its workload is not certain to break the servers.
    package var hasYear: Bool { state.hasYear && overload?.isCertain != true }
}

extension ClusterState {
    /// A cluster that refuses writes now, or can't form or replicate, has to be repaired before its year means
    /// anything.
    package var hasYear: Bool { !isDownAlready && model.defect == nil }

    /// The smallest layout that survives the loss of any one domain (worker or zone), whichever servers are masters. No
    /// two servers of a shard may share a domain. Nil with fewer than three masters, or a master without a replica.
    ///
    /// Each domain must hold servers of fewer than half of the shards. With one replica per master, that takes six
    /// domains for three shards, and never fewer than five.
    package var layoutSafeUnderAllRoles: (domains: Int, serversEach: Int)? {
        let shards = situations.likeliest.shards
        let toleratedMasters = Quorum(of: shards.count).tolerated
        let serverCount = shards.reduce(0) { $0 + $1.count }
        guard toleratedMasters > 0, shards.allSatisfy({ $0.count > 1 }) else { return nil }
        return ((serverCount + toleratedMasters - 1) / toleratedMasters, toleratedMasters)
    }
}
