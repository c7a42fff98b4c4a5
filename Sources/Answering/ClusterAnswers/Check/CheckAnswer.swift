package import Documents
import Findings
package import JSON
package import ModelFile
package import Requests
package import SavedText
import Scenarios
import Survival
import SystemModel

/// The findings of a model, and how it was read.
package struct CheckAnswer {
    package let result: CheckResult
    /// The conditions of `--fail-on`. Without that option, they are those of `--fail-on problem`.
    package let conditions: [GateCondition]
    private let loaded: LoadedModel
    private let report: CheckReport
    private let roles: RoleNotice

    package init(_ loaded: LoadedModel, from input: ClusterInput, gate: FindingGate? = nil) {
        self.loaded = loaded
        report = loaded.checkReport()
        roles = RoleNotice("check", loaded, arguments: input.arguments, settings: input.overrides)
        let evidence = MissingEvidenceText(state: ClusterState(loaded.model), rolesCommand: roles.source.command)
        conditions = (gate ?? .problem).conditions(of: report, evidence)
        result = CheckResult(
            report, roles: roles, gate: gate == nil ? nil : GateResult(conditions), command: input.command("check"))
    }

    package var scenarioErrors: [Diagnostic] { report.scenarioErrors }

    package var sarif: JSONValue { SARIF.document(of: report.findings, loaded, roles: roles) }
}

extension ScenariosResult {
    /// The scenarios that can run, and the errors in the others.
    package static func answer(_ input: ClusterInput) throws -> (result: Self, errors: [Diagnostic]) {
        let loaded = try input.load()
        let (scenarios, errors) = loaded.scenarioListing()
        let result = ScenariosResult(
            format: Self.format, version: ResultHeader.currentVersion, model: loaded.model.name,
            scenarios: scenarios.map(\.inResults), scenarioErrors: errors.map(\.description),
            command: input.command("scenarios"))
        return (result, errors)
    }
}
