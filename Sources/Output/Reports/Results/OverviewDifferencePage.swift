import Wording

/// `rehearse.diff/v1` as a report, and as the comment of a merge request.
package struct OverviewDifferencePage {
    private let root: ResultValue

    package init(_ root: ResultValue) { self.root = root }

    private var clusters: [ResultValue] { root.list("clusters") }

    private func rows(_ cluster: ResultValue) -> [[String]] {
        cluster.list("changes").map { change in
            [change["verdict"]?.text == "worse" ? "WORSE" : "better"]
                + ["words", "before", "after"].map { change[$0]?.text ?? "?" }
        }
    }

    private static let columns = ["", "if this happens", "downtime before", "downtime after"]

    var report: Report {
        var report = Report(
            title: "\(root["old"]?.text ?? "?") and \(root["new"]?.text ?? "?")",
            question: "What does the change do to the cluster?", answer: [root["answer"]?.text ?? "?"])
        Envelope(root: root).fill(&report)
        report.sections = clusters.map { cluster in
            Report.Section(
                cluster["headline"]?.text ?? "?", [.table(Self.columns, rows(cluster), left: [0, 1, 2, 3])])
        }
        return report
    }

    /// The first line tells a script which comment to replace.
    package var markdown: [String] {
        clusters.flatMap { cluster -> [String] in
            let name = (cluster["name"]?.text ?? "?").filter { !"<>".contains($0) }
            let headline = "**\(MarkdownText.escaped(cluster["headline"]?.text ?? ""))** \(cluster["rest"]?.text ?? "")"
            let head = ["<!-- rehearse \(name) -->"] + notice + [headline]
            let rows = rows(cluster)
            guard !rows.isEmpty else { return head + [""] }
            let table =
                [Self.columns, ["---", "---", "---", "---"]]
                + rows.map { row in
                    (row[0] == "WORSE" ? ["**WORSE**"] : [row[0]]) + row.dropFirst().map(MarkdownText.escaped)
                }
            let isOpen = rows.contains { $0[1].hasSuffix(" *") }
            let note = "\\* Other roles could change this line."
            return head + [""] + table.map { "| \($0.joined(separator: " | ")) |" } + [""] + (isOpen ? [note, ""] : [])
        } + single("gone", "only in the old files") + single("added", "only in the new files")
    }

    private var notice: [String] {
        guard let notice = root[path: "roles.notice"]?.text, let command = root[path: "roles.command"]?.text else {
            return []
        }
        return [MarkdownText.escaped(notice), "", "    \(command.filter { !$0.isNewline })", ""]
    }

    private func single(_ name: String, _ words: String) -> [String] {
        let names = (root[name]?.texts ?? []).map(MarkdownText.escaped)
        return names.isEmpty ? [] : ["\(names.joined(separator: ", ")): \(words)"]
    }
}
