import Wording

/// Two models side by side (`rehearse.compare-models/v1`) as a report.
struct ModelComparisonPage {
    let root: ResultValue
    let room: Report.Room

    private var names: [String] { ["first", "second"].map { root[$0]?.text ?? "?" } }
    private var scenarios: [ResultValue] { root.list("scenarios") }

    var report: Report {
        let names = names.joined(separator: " and ")
        var report = Report(
            title: names, question: "How do the two models differ, and what is the effect?",
            answer: scenarios.isEmpty ? [ModelComparisonPage.nothing] : scenarios.map(answer))
        Envelope(root: root).fill(&report)
        report.opening = []
        let differences = differences(root)
        let alike = Report.Block.line("Topology, deployment, redis.conf and environment are the same.")
        report.sections = [
            Report.Section(room == .file ? "What differs" : names, differences.isEmpty ? [alike] : differences)
        ]
        report.sections += scenarios.map(section)
        if scenarios.isEmpty { report.closing = [.line(ModelComparisonPage.nothing)] }
        return report
    }

    private static let nothing = "They have no scenario in common."

    /// The statistically significant differences.
    private func answer(_ scenario: ResultValue) -> String {
        let seen = statistics(scenario).filter { $0.value["difference"]?["visible"]?.boolean == true }
        let words = seen.map { name, value in
            let difference = StatisticValue.difference(value["difference"], StatisticValue(value).unit)
            return "\(label(of: name).lowercasedFirst) \(difference)"
        }
        return "\(scenario["scenario"]?.text ?? "?"): "
            + (words.isEmpty ? "no difference is visible." : "with \(names[1]) \(words.joined(separator: ", ")).")
    }

    /// A terminal shows the statistics' names as options take them; a report shows their titles.
    private func label(of statistic: String) -> String { room == .file ? StatisticWords(statistic).title : statistic }

    private func statistics(_ scenario: ResultValue) -> [(name: String, value: ResultValue)] {
        scenario["statistics"]?.members ?? []
    }

    private func differences(_ value: ResultValue) -> [Report.Block] {
        let rows = value.list("differences").map { difference in
            [difference["section"]?.text ?? "?", difference["name"]?.text ?? "?"]
                + ["first", "second"].map { ModelComparisonPage.shown(difference[$0]?.text) }
        }
        guard !rows.isEmpty else { return [] }
        return [.table(["", "what differs"] + names, rows, left: [0, 1, 2, 3])]
    }

    /// A table's cell; the result has the whole text.
    private static func shown(_ text: String?) -> String {
        guard let text else { return "-" }
        return text.count > 60 ? text.prefix(57) + "..." : text
    }

    private func section(_ scenario: ResultValue) -> Report.Section {
        let counts = scenario.list("replications").map { Digits.grouped($0.integer ?? 0) }
        let replications =
            Set(counts).count == 1
            ? "\(counts[0]) replications each" : "\(counts.joined(separator: " and ")) replications"
        let rows = statistics(scenario).map { name, value in
            let unit = StatisticValue(value).unit
            return [label(of: name)]
                + ["first", "second"].map { StatisticValue(value[$0] ?? .missing, unit: unit).value }
                + [StatisticValue.difference(value["difference"], unit)]
        }
        let precisions = zip(names, scenario.list("precision")).enumerated().map { index, pair in
            let count = scenario["replications"]?.elements[index].integer ?? 0
            return Report.Block.line("\(pair.0): \(StatisticValue.precision(pair.1, replications: count))")
        }
        return Report.Section(
            scenario["scenario"]?.text ?? "?",
            [
                .paragraph(scenario["question"]?.text ?? ""),
                .line("\(replications), seed \(root["seed"]?.scalar ?? "?")"),
            ] + differences(scenario) + [.table([""] + names + ["difference"], rows, left: [0, 3])]
                + precisions)
    }
}
