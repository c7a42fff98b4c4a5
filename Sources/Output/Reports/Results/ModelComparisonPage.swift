import Results
import Wording

/// Two models side by side (`rehearse.compare-models/v1`) as a report.
struct ModelComparisonPage {
    private typealias Scenario = ModelComparisonResult.Scenario

    let result: ModelComparisonResult
    let room: Report.Room

    private var names: [String] { [result.first, result.second] }
    private var scenarios: [Scenario] { result.scenarios }

    var report: Report {
        let names = names.joined(separator: " and ")
        var report = Report(
            title: names, question: "How do the two models differ, and what is the effect?",
            answer: scenarios.isEmpty ? [ModelComparisonPage.noCommonScenario] : scenarios.map(answer))
        Envelope(result.header, result.provenance, seed: result.seed).fill(&report)
        report.opening = []
        let differences = differences(result.differences)
        let alike = Report.Block.line("Topology, deployment, redis.conf and environment are the same.")
        report.sections = [
            Report.Section(room == .file ? "Differences" : names, differences.isEmpty ? [alike] : differences)
        ]
        report.sections += scenarios.map(section)
        if scenarios.isEmpty { report.closing = [.line(ModelComparisonPage.noCommonScenario)] }
        return report
    }

    private static let noCommonScenario = "They have no scenario in common."

    /// The statistically significant differences.
    private func answer(_ scenario: Scenario) -> String {
        let seen = scenario.statistics.entries.filter { $0.value.difference?.visible == true }
        let words = seen.map { name, value in
            let difference = StatisticValue.difference(value.difference, value.unit)
            return "\(label(of: name).lowercasedFirst) \(difference)"
        }
        return "\(scenario.scenario): "
            + (words.isEmpty ? "no difference is visible." : "with \(names[1]) \(words.joined(separator: ", ")).")
    }

    /// A terminal shows the statistics' names as options take them; a report shows their titles.
    private func label(of statistic: String) -> String { room == .file ? StatisticText(statistic).title : statistic }

    private func differences(_ differences: [ModelComparisonResult.Difference]) -> [Report.Block] {
        let rows = differences.map { [$0.section, $0.name] + [$0.first, $0.second].map(ModelComparisonPage.shown) }
        guard !rows.isEmpty else { return [] }
        return [.table(["", "setting"] + names, rows, left: [0, 1, 2, 3])]
    }

    /// The text for a table cell. The result has the full text.
    private static func shown(_ text: String?) -> String {
        guard let text else { return "-" }
        return text.count > 60 ? text.prefix(57) + "..." : text
    }

    private func section(_ scenario: Scenario) -> Report.Section {
        let counts = scenario.replications.map(Digits.grouped)
        let replications =
            Set(counts).count == 1
            ? "\(counts[0]) runs each" : "\(counts.joined(separator: " and ")) runs"
        let rows = scenario.statistics.entries.map { name, value in
            let sides = [value.first, value.second].map { StatisticValue($0, unit: value.unit).value }
            return [label(of: name)] + sides + [StatisticValue.difference(value.difference, value.unit)]
        }
        let reached = zip(scenario.precision ?? [], scenario.replications).map(StatisticValue.precision)
        let precisions = zip(names, reached).map { name, precision in Report.Block.line("\(name): \(precision)") }
        var blocks: [Report.Block] = [.paragraph(scenario.question), .line("\(replications), seed \(result.seed)")]
        blocks += differences(scenario.differences)
        blocks.append(.table([""] + names + ["difference"], rows, left: [0, 3]))
        return Report.Section(scenario.scenario, blocks + precisions)
    }
}
