import Assessment
import ClusterModel
import Statistics
import Survival
import SystemModel
import Wording

/// Finds the manual intervention that ends the downtime of an overview event.
///
/// An event such as "a worker dies" covers several subjects: the workers or zones that it can hit. The commands for one
/// subject can destroy the cluster if a different one has failed. So an intervention for several subjects has a generic
/// title, and a shell script with one branch per subject.
struct EventRecovery {
    private typealias Remedies = [Intervention.Remedy]

    let assessment: Assessment

    /// An intervention that ends the fault more often than waiting does; nil if none is found.
    ///
    /// - Parameter recoveryRate: the fraction of runs that recover without intervention.
    func intervention(after fault: Fault, recoveryRate: Double) throws(Interrupted) -> Intervention? {
        try search(fault).find(
            insteadOf: recoveryRate, most: SampleSize(assessment.model).comparisons, assessment.effort)
    }

    /// One intervention for all of the event's subjects; nil if none is found for the worst subject.
    func intervention(for event: OverviewEvent) throws(Interrupted) -> Intervention? {
        guard let worst = try intervention(after: event.result) else { return nil }
        guard event.subjects.count > 1 else { return worst }
        var distinctRemedies: [Remedies] = [worst.remedies]
        var bySubject: [Intervention.ForSubject] = instructions(worst.remedies, for: event.result)
        // For the other workers or zones, first try the remedies of the worst one.
        for result in event.otherResults {
            var effective: Intervention? = try search(result.runs[0].fault).confirm(worst.remedies, assessment.effort)
            if effective == nil { effective = try intervention(after: result) }
            if let effective, !distinctRemedies.contains(effective.remedies) {
                distinctRemedies.append(effective.remedies)
            }
            bySubject += instructions(effective?.remedies ?? [], for: result)
        }
        bySubject.sort { $0.subject < $1.subject }
        let place = Place(event.result.faults[0], in: assessment.state)
        return Intervention(
            title: title(of: distinctRemedies, place), commands: script(bySubject, place),
            risk: risk(of: distinctRemedies, place),
            at: worst.at,
            recovered: worst.recovered, outage: worst.outage, setting: worst.setting, remedies: worst.remedies,
            bySubject: bySubject)
    }

    /// Whether writes usually stay stopped even if the lost part returns, as they do if its servers lose nodes.conf.
    func outlastsFault(_ result: FaultResult) throws(Interrupted) -> Bool {
        let fault: Fault = result.runs[0].fault
        let model: SystemModel =
            fault.kinds.contains(where: \.needsWrites) ? assessment.model.underLoad : assessment.model
        // Kubernetes evicts a lost worker's pods after about six minutes, and their emptyDirs go with them.
        let absence: Int64 = (fault.kind.dependsOnPlacement ? 7 : 1) * InterventionSearch.delay
        var scenario: Scenario = StandardFaults(model).scenario(of: fault, horizon: absence + model.standardHorizon)
        for index in scenario.timeline.indices {
            let action: Action = scenario.timeline[index].action
            scenario.timeline[index].action = action.ending(after: absence) ?? action
        }
        guard scenario.timeline.contains(where: { $0.action.duration == absence }) else { return false }
        guard let outcomes = assessment.effort.outcomes(model, scenario, count: SampleSize(model).pilotRuns) else {
            throw Interrupted()
        }
        let endless: Int = outcomes.count { !$0.anySlotOutage.isFinite }
        return Double(endless) > 0.5 * result.endless * Double(outcomes.count)
    }

    private func intervention(after result: FaultResult) throws(Interrupted) -> Intervention? {
        try intervention(after: result.runs[0].fault, recoveryRate: result.aftermath.recovered.value)
    }

    private func search(_ fault: Fault) -> InterventionSearch {
        let faults = StandardFaults(assessment.model)
        return InterventionSearch(faults.model, faults.scenario(of: fault, horizon: 2 * faults.horizon))
    }

    /// The commands that carry out `remedies`, for each worker or zone that `result` covers.
    private func instructions(_ remedies: Remedies, for result: FaultResult) -> [Intervention.ForSubject] {
        result.faults.map { search($0).instructions(remedies, for: $0.domainName) }
    }

    // MARK: Title, risk and script

    /// The kind of place that a fault hits.
    private struct Place {
        let noun: String
        let preposition: String

        init(_ fault: Fault, in state: ClusterState) {
            if case .loseDomain(let domain) = fault {
                noun = domain.kind
                preposition = "in"
            } else {
                noun = state.kubernetes == nil ? "host" : "worker"
                preposition = "on"
            }
        }
    }

    private func title(of alternatives: [Remedies], _ place: Place) -> String {
        func clause(_ remedy: Intervention.Remedy) -> String {
            switch remedy {
            case .uncordon: "uncordon the drained \(place.noun)"
            case .forceDelete: "force-delete the pods \(place.preposition) the dead \(place.noun)"
            case .takeover: "run CLUSTER FAILOVER TAKEOVER on a replica of each lost master"
            case .meet: "run CLUSTER MEET with the new addresses"
            }
        }
        let clauses: [String] = alternatives.map { $0.map(clause).joined(separator: " and ") }
        let condition: String = clauses.count > 1 ? ", depending on the \(place.noun)" : ""
        return clauses.joined(separator: ", or ").capitalizedFirst + condition
    }

    private func risk(of alternatives: [Remedies], _ place: Place) -> String? {
        let remedies: Remedies = alternatives.flatMap(\.self)
        var risks: [String] = []
        if remedies.contains(.forceDelete) { risks.append(Intervention.riskOfForceDeletion("the \(place.noun) is")) }
        if remedies.contains(.takeover) { risks.append(Intervention.riskOfTakeover) }
        return risks.isEmpty ? nil : risks.joined(separator: " ")
    }

    /// A script with the commands for all subjects. It runs none of them until the user names one.
    private func script(_ bySubject: [Intervention.ForSubject], _ place: Place) -> [String] {
        let branches: [String] = bySubject.flatMap { entry -> [String] in
            let commands: [String] =
                entry.commands.isEmpty ? ["echo \(Phrase.shellQuoted(entry.title))"] : entry.commands
            let casePattern: String = Phrase.shellQuoted(entry.subject) + ")"
            let body: [String] = (commands + [";;"]).map { "    \($0)" }
            return [casePattern] + body
        }
        let hint: String = Phrase.shellQuoted("set AFFECTED to the \(place.noun), as this script names it")
        return ["case \"${AFFECTED:-}\" in"] + branches + ["*) echo \(hint) >&2; false ;;", "esac"]
    }
}
