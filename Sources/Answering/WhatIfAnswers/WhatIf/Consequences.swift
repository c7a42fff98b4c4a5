import Alternatives
import Assessment
import Capacity
import ClusterAnswers
import ClusterModel
import Documents
import Indirection
import ModelFile
import Requests
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// The consequences of an alternative that a comparison of downtimes does not show: the size of an exceeded limit, and
/// the work that leads to the end state.
struct Consequences {
    /// A reason why the alternative's servers can't start, can't come back, or can't hold their workload.
    struct Problem {
        /// A clause that is short enough for a headline.
        let effect: String
        /// The cause as a sentence.
        let explanation: String
        /// The `cause` of a diagnosis that gives the same explanation.
        let causeID: String?
        /// False if today's cluster has such a problem too.
        var isNew: Bool = true
    }

    @Indirect private(set) var today: WhatIfSide.Results
    @Indirect private(set) var alternative: WhatIfSide.Results

    /// The first limit, if the alternative exceeds it and today's cluster does not.
    var exceededLimit: LimitUse? {
        guard let forecast = alternative.report.decidedLimits.ofFormulas.mostUrgent, forecast.isExceeded,
            forecast.limit.kind != .eviction,
            !today.report.limits.contains(where: { $0.limit.name == forecast.limit.name && $0.isExceeded })
        else { return nil }
        return forecast.limit
    }

    /// The change leaves a limit undecided.
    var mayNotFit: Bool { exceededLimit == nil && alternative.report.doubt?.isNew(since: today.diffSide) == true }

    var problem: Problem? {
        guard let standing = alternative.standingProblem else { return capacityProblem }
        let defect: CauseID? = alternative.report.loaded.model.defect.map(CauseID.defect)
        return Problem(
            effect: standing.effect,
            explanation: standing.source.map { "\($0.event): \(standing.cause)." } ?? Phrase.sentence(standing.cause),
            causeID: standing.source?.cause ?? defect?.rawValue, isNew: today.standingProblem == nil)
    }

    private var capacityProblem: Problem? {
        let exceeded: LimitUse? = exceededLimit
        let overload: Overload? = alternative.report.study.assessment.overload
        let shortage: String? = exceeded.map { limit in
            let sizes = [limit.use, limit.capacity].map(limit.unit.inResults.text).joined(separator: " of ")
            return "the \(limit.subject.text) needs \(sizes), and then \(limit.consequence)"
        }
        // The diagnosis of an overload describes the overload's own limit.
        let isDiagnosed: Bool = exceeded == nil || (overload?.limit.name == exceeded?.name && overload?.mayFit == false)
        let causeID: String? = isDiagnosed ? CauseID.harm(.doesNotFit).rawValue : nil
        guard let overload, !mayNotFit, today.report.study.assessment.overload == nil else {
            return shortage.map {
                Problem(effect: "a capacity limit is exceeded", explanation: Phrase.sentence($0), causeID: causeID)
            }
        }
        let isKnown: Bool =
            !overload.isAssumed && (!overload.mayFit || (exceeded != nil && alternative.report.doubt == nil))
        return Problem(
            effect: "the workload \(isKnown ? "does" : "may") not fit",
            explanation: Phrase.sentence(shortage ?? overload.clause), causeID: causeID)
    }

    /// A sentence on the way from today's cluster to the alternative; nil if no slot or pod has to move.
    func transition(by change: AlternativeCluster) -> String? {
        let changedNames = change.settings.filter { $0.before != $0.after }.map(\.name.text)
        let old = today.report.loaded.model
        let new = alternative.report.loaded.model
        var steps: [String] = []
        if old.shape.masters != new.shape.masters {
            let shards = [old.shape.masters, new.shape.masters].sorted()
            steps.append("reshards \(Phrase.use(1 - Double(shards[0]) / Double(shards[1]))) of the slots")
        } else if changedNames.contains("slots") {
            steps.append("moves slots")
        }
        if changedNames.contains("storage") {
            steps.append("replaces every pod and its volume")
        } else if change.draft.replacesPods {
            let restart = today.events[FaultKind.rollingRestart.rawValue]?.result
            let cost = restart.map { result in
                if result.runs.harm == .keysLost { return " (keys are lost)" }
                let downtime = result.isDown ? "" : Phrase.workingTime(result.downtime.p50.value)
                return result.isDown || result.downtime.p50.value == 0 ? "" : " (writes stop for about \(downtime))"
            }
            steps.append("restarts every \(old.kubernetes == nil ? "server" : "pod")\(cost ?? "")")
        }
        guard !steps.isEmpty else { return nil }
        return "The rollout \(Phrase.list(steps))."
    }
}
