package import Assessment
package import Availability
import Statistics
import Survival
import SystemModel

/// A quick forecast of a cluster's year: precise enough for one line of the overview, and to compare changes.
package final class YearOutlook {
    private let assessment: Assessment
    private let costs: SimulatedCosts
    private var known: YearForecast?
    /// The fixes for drift that have been tried on this cluster, by title.
    var triedDriftFixes: [String: JudgedProposal] = [:]

    /// Nil if the cluster has no meaningful year, or is too large for a quick forecast.
    package init?(_ assessment: Assessment) {
        let size = SampleSize(assessment.model)
        guard assessment.state.hasYear, !size.isHuge else { return nil }
        self.assessment = assessment
        costs = SimulatedCosts(assessment, runs: (size.comparisons, size.isLarge ? 1 : size.looks))
    }

    private init(_ assessment: Assessment, _ costs: SimulatedCosts) {
        (self.assessment, self.costs) = (assessment, costs)
    }

    package func forecast() throws(Interrupted) -> YearForecast {
        if let known { return known }
        let work = SampleSize(assessment.model).isLarge ? 1_000_000 : 60_000
        let forecast = try YearForecaster(assessment.state, costs: costs, assessment.effort)
            .forecast(.init(years: 200, work: work))
        known = forecast
        return forecast
    }

    /// The outlook after a change. Only the events whose timing the change affects are simulated again.
    func after(_ kind: Proposal.Kind, _ changed: Assessment) -> YearOutlook {
        YearOutlook(changed, SimulatedCosts(changed, like: costs, unless: kind.affects))
    }
}

extension YearForecast {
    /// The worker and zone exposure together; zones count only if some have several workers.
    func exposure(in state: ClusterState) -> Double {
        workerExposure.value + (state.domains.isEmpty ? 0 : zoneExposure?.value ?? 0)
    }
}

extension Proposal.Kind {
    private var mayAddHook: Bool { self == .dataBeforeNext || self == .safeDrain }

    fileprivate func affects(_ event: CostedEvent) -> Bool {
        if isFundamental || self == .anotherReplica { return true }
        if self == .failoverFirst { return event == .rollingRestart }
        if onlyMovesServers || hasOnlyYearlyBenefit || self == .spareWorker { return false }
        return switch event {
        case .failover, .zoneFailover, .masterCrash: targets.contains(.freeze)
        case .podDeletion: targets.contains(.deletePod) || mayAddHook
        case .rollingRestart: targets.contains(.rollingRestart) || mayAddHook
        case .evacuation, .upgrade: targets.contains(.drain) || self == .minReplicas
        case .manualFailover: false
        }
    }
}
