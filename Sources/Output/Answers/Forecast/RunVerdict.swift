import Assessment
import Capacity
import ClusterModel
import Experiments
import Results
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// The verdict on the runs of a forecast, from the judge of the overview's events.
struct RunVerdict {
    let value: VerdictValue
    let status: ClusterOverview.Status
    /// The harm as a clause; nil if there is none.
    let harm: String?
    /// The harm as a sentence, if the forecast's figures don't show it.
    let caveat: String?

    init(_ report: ForecastReport, _ details: RunEndDetails, _ effort: Effort) {
        let model = report.model
        let assessment = Assessment(ClusterState(model), effort)
        let hangs = report.forecast.undrained.count > 0 || (report.maintenanceDuration?.length.unended ?? 0) > 0
        let worstRun = details.harm
        // Writes resume when a network fault ends, but a shard that was unreachable until then has not survived it.
        let limit: Double = FaultKind.loseWorker.defaultLimit(in: model)
        let stalls: Bool = report.network != nil && report.forecast.anySlotUnserved.p99.value > limit
        let simulatedHarm: Harm? = worstRun?.harm ?? (hangs ? .hangs : nil) ?? (stalls ? .tooSlow : nil)
        let fault = assessment.state.fault(of: report.scenario)
        var verdict = assessment.verdict(of: [fault], simulatedHarm.map(SimulatedResult.failed) ?? .passed)
        // The forecast's runs have no data if its size is unknown. A few more show whether the size matters.
        if verdict.isSurvival, model.fullest != nil,
            let result = try? Assessment(assessment.state, effort.adaptive(upTo: SampleSize(model).pilotRuns))
                .result(of: fault), result.failureIfFull != nil
        {
            verdict = result.verdict
        }
        value = VerdictValue(verdict)
        guard let found = verdict.harm ?? simulatedHarm else {
            status = verdict.isSurvival ? .ok : .unknown
            harm = nil
            caveat = nil
            return
        }
        status = OverviewEvent.Problem(found, downtime: 0).isDown ? .down : .warn
        switch found {
        case .resyncFails: harm = worstRun.flatMap { model.resyncFailure(after: $0.outcome) }?.phrase ?? found.phrase
        case .doesNotFit: harm = assessment.overload?.verdict ?? found.phrase
        case .tooSlow where stalls: harm = "the downtime exceeds three node timeouts"
        case _ where simulatedHarm == nil && found.stopsWrites: harm = "\(found.phrase) with some placements"
        default: harm = found.phrase
        }
        // A resync that fails for a server which is still away leaves no trace in the runs.
        let isHidden =
            simulatedHarm == nil || (found == .resyncFails && worstRun?.outcome.obstacle.resyncFailure == nil)
        let condition = found == .resyncFails ? "when a missing server returns, " : ""
        caveat = isHidden ? harm.map { "\(condition)\($0).".capitalizedFirst } : nil
    }
}
