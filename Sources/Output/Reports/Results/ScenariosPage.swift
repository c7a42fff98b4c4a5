import Wording

/// What can be asked of a model (`rehearse.scenarios/v1`) as a report.
struct ScenariosPage {
    let root: ResultValue

    var report: Report {
        let scenarios = root.list("scenarios")
        let path = Envelope(root: root).path ?? "the model"
        let names = scenarios.compactMap { $0["name"]?.text }.joined(separator: ", ")
        let nothing =
            root.list("scenarioErrors").isEmpty
            ? "\(path) has no scenario; add files to \(path)/scenarios/" : "No scenario of \(path) can be read."
        var report = Report(
            title: "\(root["model"]?.text ?? "A model"): scenarios", question: "What can be asked of this model?",
            answer: [scenarios.isEmpty ? nothing : "\(Phrase.count(scenarios.count, "scenario")): \(names)"])
        Envelope(root: root).fill(&report)
        report.validation = []
        report.opening = scenarios.isEmpty ? nil : []
        report.sections = scenarios.map { scenario in
            let rows = scenario.list("parameters").map { parameter in
                [
                    "--set scenario.\(parameter["name"]?.text ?? "?")=\(parameter["value"]?.text ?? "?")",
                    legal(parameter), parameter["description"]?.text ?? "",
                ]
            }
            return Report.Section(
                scenario["name"]?.text ?? "?",
                [.paragraph(scenario["question"]?.text ?? "")]
                    + (rows.isEmpty ? [] : [.table([], rows, left: [0, 1, 2])]))
        }
        return report
    }

    private static let mostChoices = 6

    /// The values allowed for a parameter, or their type if the list does not fit a line.
    private func legal(_ parameter: ResultValue) -> String {
        let choices = parameter["choices"]?.texts ?? []
        let shown = choices.prefix(ScenariosPage.mostChoices).joined(separator: ", ")
        switch parameter["type"]?.text {
        case "duration": return "duration, such as 500ms, 10s or 2min"
        case "count": return "whole number"
        case let type: return choices.count > ScenariosPage.mostChoices ? "\(type ?? "?"): \(shown), ..." : shown
        }
    }
}
