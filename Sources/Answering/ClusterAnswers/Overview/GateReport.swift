package import Assessment
package import Availability
import ClusterModel
package import Documents
import Indirection
import Statistics
import Studies
package import Survival
import SystemModel
import Wording

/// Describes the outcome of each condition of a gate (`--fail-on`), in the form that results list.
package struct GateReport {
    @Indirect private(set) var state: ClusterState
    /// The cluster's name.
    let cluster: String
    let evidence: MissingEvidenceText
    /// Nil if the cluster has no files that the user could pass to a command.
    var replay: RunReplay?

    private static let maxListedRuns = 10

    package init(state: ClusterState, cluster: String, evidence: MissingEvidenceText, replay: RunReplay? = nil) {
        self.state = state
        self.cluster = cluster
        self.evidence = evidence
        self.replay = replay
    }

    /// - Parameter year: the availability forecast; nil if there are no targets, or the cluster is down already.
    package func conditions(
        _ requirements: [RequirementResult], targets: [Double], year: AvailabilityStudy?
    ) -> [GateCondition] {
        let availability = AvailabilityGate(state: state, study: year, cluster: cluster, evidence: evidence)
        return conditions(requirements) + targets.map(availability.condition)
    }

    private func conditions(_ requirements: [RequirementResult]) -> [GateCondition] {
        requirements.map { requirement in
            let outcome: GateCondition.Outcome =
                switch requirement.verdict {
                case .survives: .passed
                case .fails: .failed
                case .undecided: .undecided
                }
            let needs = requirement.verdict.needs.map(evidence.about(requirement.kind).gap)
            var condition = GateCondition(
                id: requirement.kind.rawValue, cluster: cluster, verdict: outcome, found: finding(requirement),
                allowed: requirement.worst == nil ? "-" : Phrase.setting(requirement.limit),
                harm: requirement.verdict.harm?.rawValue, needs: needs,
                runs: requirement.worst?.runs.count)
            condition.slowRuns = slowRuns(of: requirement)
            return condition
        }
    }

    /// The slowest runs, if they are the reason why a condition does not pass.
    private func slowRuns(of requirement: RequirementResult) -> [SlowRun] {
        let areSlowRunsTheCause =
            requirement.verdict == .fails(.tooSlow) || requirement.verdict.needs.contains(.moreRuns)
        guard areSlowRunsTheCause else { return [] }
        return requirement.slowRuns.sorted { $0.downtime > $1.downtime }.prefix(Self.maxListedRuns).map { faultRun in
            let run = faultRun.outcome.runNumber
            let subject = state.subject(of: faultRun.fault)
            return SlowRun(
                run: run, subject: subject, downtime: faultRun.downtime.inMilliseconds,
                command: replay?.command(requirement.kind, subject: subject, run: run))
        }
    }

    /// Explains that the fraction of slow runs is too near the allowed one for a verdict; nil if no run is slow.
    private func closeCall(_ requirement: RequirementResult, runs: Int) -> String? {
        let times = requirement.slowRuns.map(\.downtime)
        guard let shortest = times.min().map(Phrase.duration), let longest = times.max().map(Phrase.duration)
        else { return nil }
        let percentage = Phrase.percent(Double(times.count) / Double(runs))
        let verbs = times.count == 1 ? "exceeds the limit and takes" : "exceed the limit and take"
        let range = shortest == longest ? longest : "\(shortest) to \(longest)"
        return "\(times.count) of \(Phrase.count(runs, "run")) (\(percentage)) \(verbs) \(range); for this number of "
            + "runs, that is too close to the allowed \(Phrase.percent(Assessment.allowedExcess)) to decide"
    }

    /// The evidence for a condition's verdict, as a clause.
    private func finding(_ requirement: RequirementResult) -> String {
        let gaps = requirement.verdict.needs.map { evidence.about(requirement.kind).gap($0).text }
        let unknownText = "unknown: " + gaps.joined(separator: "; ")
        if requirement.verdict == .fails(.downAlready), let outage = CurrentDowntime(state) { return outage.clause }
        // `worst` is nil if no fault was simulated for this condition.
        guard let result = requirement.worst else {
            guard requirement.verdict.isSurvival else { return CauseReader(state.model).defect?.text ?? unknownText }
            guard requirement.kind == .loseNFS, let service = state.model.nfsService else {
                return "does not apply to this cluster"
            }
            return "NFS is \(service.isStated ? "stated" : "assumed") to be redundant; nfs-stall judges its failover"
        }
        let p99 = result.downtime.p99.value
        let p99Text = p99.isFinite ? Phrase.duration(p99) : "is unbounded"
        let runs: Int = result.runs.count
        let downtimeText: String =
            runs < Phrase.runsForP99
            ? "downtime \(p99Text) \(Phrase.atTail(runs: runs))"
            : "downtime p99 \(p99Text) in \(Phrase.count(runs, "run"))"
        let stricterLimit = min(requirement.limit, result.kind.defaultLimit(in: state.model))
        let subject = subjectSuffix(of: result)
        switch requirement.verdict {
        case .survives:
            return downtimeText + (result.lostKeysClause(in: state.model).map { "; as accepted, \($0)" } ?? "")
        case .fails(.tooSlow) where result.runs.allSatisfy { $0.avoidableDowntime <= stricterLimit }:
            return "\(downtimeText); \(result.kind.unavoidableDelay), so consider \(result.generousCondition)"
        case .fails(.tooSlow): return "\(downtimeText)\(subject): \(Diagnosis(of: result, in: state).brief)"
        case .fails(let harm):
            let cause: String = Diagnosis(of: result, in: state).text
            let namesSubjects: Bool = result.faults.compactMap(state.subject).allSatisfy(cause.contains)
            if harm == .doesNotFit || namesSubjects { return harm == .hangs ? "\(harm.phrase): \(cause)" : cause }
            return harm == .hangs ? "\(harm.phrase)\(subject): \(cause)" : cause + subject
        case .undecided(let needs):
            guard needs == [.moreRuns] else { return unknownText }
            return closeCall(requirement, runs: result.runs.count) ?? "\(downtimeText), too close to the limit"
        }
    }

    /// The workers, zones or masters that the faults hit, in parentheses; empty if they have no names.
    private func subjectSuffix(of result: FaultResult) -> String {
        let names = result.faults.compactMap(state.subject)
        if names.isEmpty { return "" }
        if names.count > 3 { return " (\(names[0]) and \(names.count - 1) more)" }
        return " (\(Phrase.list(names, "or")))"
    }

}

extension FaultKind {
    /// The reason for downtime that no fix removes.
    package var unavoidableDelay: String {
        self == .restartAll ? "writes must wait until the pods are back" : "it is the sum of many short handovers"
    }
}

extension FaultResult {
    /// A suggested `--fail-on` condition, such as `crash:30s`. Its limit is twice the p99 downtime, because a gate
    /// makes more runs and so finds slower ones.
    var generousCondition: String {
        // The cap keeps an infinite p99 convertible to an integer.
        let seconds: Double = min(2 * downtime.p99.value / 1e9, 1e9)
        return "\(kind.rawValue):\(Int(seconds.rounded(.up)))s"
    }
}
