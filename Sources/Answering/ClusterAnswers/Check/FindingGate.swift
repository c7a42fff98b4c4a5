import Documents
import InputFields
import ModelFile
import Survival
import SystemModel

/// `check --fail-on`: the lowest severity that fails.
package enum FindingGate: String, CaseIterable, Sendable {
    case problem, warning

    private var allowed: String { self == .problem ? "no problem" : "no problem or warning" }

    /// A failed condition for each such finding, and an undecided one if the input may hide more. Otherwise one passed
    /// condition.
    func conditions(of report: CheckReport, _ evidence: MissingEvidenceText) -> [GateCondition] {
        let failing: [Finding.Severity] = self == .problem ? [.problem] : [.problem, .warning]
        var conditions = report.findings.filter { failing.contains($0.severity) }.map { finding in
            GateCondition(
                id: finding.rule.id, cluster: report.model, verdict: .failed,
                found: "\(finding.object): \(finding.sentence); \(finding.advice)", allowed: allowed)
        }
        let gaps = evidence.joined(Self.missingEvidence(in: evidence.state))
        if !gaps.isEmpty {
            conditions.append(
                GateCondition(
                    id: "unknown", cluster: report.model, verdict: .undecided,
                    found: "the input does not show " + gaps.map(\.text).joined(separator: ", and "),
                    allowed: allowed, needs: gaps))
        }
        let passed = GateCondition(
            id: rawValue, cluster: report.model, verdict: .passed, found: "none", allowed: allowed)
        return conditions.isEmpty ? [passed] : conditions
    }

    /// The unknown facts that could hide a problem: the configuration, and any that decide the loss of a worker or of a
    /// known zone. A cluster need not have zones.
    private static func missingEvidence(in state: ClusterState) -> [MissingEvidence] {
        let zones = state.model.evidence.workers.isKnown ? state.domains.map(Fault.loseDomain) : []
        var needs = (state.faults(of: .loseWorker) + zones).flatMap { state.verdict(of: $0).needs }
        needs += state.verdict(of: .loseWorker).needs
        if state.hasUnknownConfiguration { needs.append(.configuration) }
        if state.lacksSettings { needs.append(.settings) }
        if !state.unreadItems().isEmpty { needs.append(.notUnderstood) }
        return MissingEvidence.allCases.filter(needs.contains)
    }
}
