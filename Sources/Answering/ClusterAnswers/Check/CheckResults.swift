import Documents
import InputFields
import ModelFile
import SavedText

extension CheckResult {
    init(_ report: CheckReport, roles: RoleNotice, gate: GateResult?, command: String) {
        func lines(_ lines: [ModelStatement]) -> [Line] {
            lines.map { Line(subject: $0.subject, text: $0.text, place: $0.location?.description) }
        }
        self.init(
            header: ResultHeader(format: Self.format, version: ResultHeader.currentVersion, roles: roles.source),
            model: report.model, findings: report.findings.map(\.inResults), understood: lines(report.understood),
            assumed: lines(report.assumed), guessed: lines(report.guessed),
            ignored: report.ignored.map { .init(field: $0.path, count: $0.count, first: $0.first.description) },
            scenarios: report.scenarios.map(\.inResults), scenarioErrors: report.scenarioErrors.map(\.description),
            command: command, gate: gate)
    }
}

extension Finding {
    package var inResults: CheckResult.Finding {
        let level: CheckResult.Finding.Severity =
            switch severity {
            case .problem: .problem
            case .warning: .warning
            case .note: .note
            }
        return CheckResult.Finding(
            severity: level, object: object, finding: sentence, headline: headline, advice: advice,
            scope: isCommon ? .mostClusters : .thisModel)
    }
}

extension ScenarioSummary {
    var inResults: ScenariosResult.Scenario {
        let parameters = parameters.map { parameter in
            ScenariosResult.Parameter(
                name: parameter.name, type: .init(rawValue: parameter.type) ?? .choice, value: parameter.value,
                choices: parameter.choices, description: parameter.description)
        }
        return ScenariosResult.Scenario(name: name, question: question, parameters: parameters)
    }
}
