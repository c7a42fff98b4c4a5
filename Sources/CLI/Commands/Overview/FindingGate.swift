import ArgumentParser
import ModelFile
import Results

/// `check --fail-on`: the lowest severity that fails.
enum FindingGate: String, ExpressibleByArgument, CaseIterable {
    case problem, warning

    /// A failed condition for each such finding, or one that has passed.
    func conditions(of report: CheckReport) -> [OverviewResult.Condition] {
        let failing: [Finding.Severity] = self == .problem ? [.problem] : [.problem, .warning]
        let allowed = self == .problem ? "no problem" : "no problem or warning"
        let failed = report.findings.filter { failing.contains($0.severity) }.map { finding in
            OverviewResult.Condition(
                id: finding.rule, cluster: report.model, verdict: .failed,
                found: "\(finding.object): \(finding.sentence); \(finding.advice)", allowed: allowed)
        }
        let passed = OverviewResult.Condition(
            id: rawValue, cluster: report.model, verdict: .passed, found: "none", allowed: allowed)
        return failed.isEmpty ? [passed] : failed
    }
}
