package import Documents
import Wording

/// The scenarios of a model (`rehearse.scenarios/v1`) as a report.
struct ScenariosPage {
    let result: ScenariosResult

    var report: Report {
        let scenarios = result.scenarios
        let envelope = Envelope(version: result.version, command: result.command)
        let path = envelope.path ?? "the model"
        let names = scenarios.map(\.name).joined(separator: ", ")
        let noScenarioText =
            (result.scenarioErrors ?? []).isEmpty
            ? "\(path) has no scenario; add files to \(path)/scenarios/" : "No scenario of \(path) can be read."
        var report = Report(
            title: "\(result.model): scenarios", question: "Which scenarios does this model have?",
            answer: [scenarios.isEmpty ? noScenarioText : "\(Phrase.count(scenarios.count, "scenario")): \(names)"])
        envelope.fill(&report)
        report.validation = []
        report.opening = scenarios.isEmpty ? nil : []
        report.sections = scenarios.map { scenario in
            let rows = scenario.parameters.map {
                ["--set scenario.\($0.name)=\($0.value)", allowedValues($0), $0.description]
            }
            return Report.Section(
                scenario.name,
                [.paragraph(scenario.question)]
                    + (rows.isEmpty ? [] : [.table([], rows, left: [0, 1, 2])])
            ).prominent()
        }
        let errors = result.scenarioErrors ?? []
        let verdict = scenarios.isEmpty ? noScenarioText : "The model has \(Phrase.count(scenarios.count, "scenario"))"
        report.dashboards = [Dashboard(tone: errors.isEmpty ? .neutral : .warn, verdict: verdict, explanation: errors)]
        return report
    }

    private static let maxChoices = 6

    /// The values allowed for a parameter, or their type if the list does not fit a line.
    private func allowedValues(_ parameter: ScenariosResult.Parameter) -> String {
        let choices = parameter.choices
        let shown = choices.prefix(ScenariosPage.maxChoices).joined(separator: ", ")
        switch parameter.type {
        case .duration: return "duration, such as 500ms, 10s or 2min"
        case .count: return "whole number"
        case let type: return choices.count > ScenariosPage.maxChoices ? "\(type.rawValue): \(shown), ..." : shown
        }
    }
}

extension ScenariosResult: Reportable {
    package var document: Document {
        let report: Report = ScenariosPage(result: self).report
        return Document(screen: report.text(around: report.sections), report: report)
    }
}
