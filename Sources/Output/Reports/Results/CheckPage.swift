import Wording

/// How a model's files were understood, and what looks wrong (`rehearse.check/v1`), as a report: findings first.
struct CheckPage {
    let root: ResultValue
    let room: Report.Room

    private var isBrief: Bool { room == .narrow }

    var report: Report {
        let model = root["model"]?.text ?? "A model"
        var report = Report(
            title: "\(model): its files", question: "How were the files understood, and what looks wrong?",
            answer: ["\(model): \(counts)"])
        Envelope(root: root).fill(&report)
        report.validation = []
        let listed = [
            section("Assumed, because the files leave it open", "assumed"),
            section("Guessed: numbers of the environment without a better source", "guessed"),
            Report.Section(
                "Ignored, because nothing in the model depends on it",
                [.table([], root.list("ignored").map(ignored), left: [0, 2])]),
        ]
        report.sections =
            ([Report.Section("Findings", findings), section("Understood", "understood")] + (isBrief ? [] : listed))
            .filter { !$0.isEmpty }
        let scenarios = root.list("scenarios").compactMap { $0["name"]?.text }
        report.closing =
            (isBrief ? [.line(unlisted)] : [])
            + (scenarios.isEmpty ? [] : [.line("Scenarios: \(scenarios.joined(separator: ", "))")])
        return report
    }

    // MARK: Findings

    private var counts: String {
        let counts = ["problem", "warning", "note"].compactMap { severity in
            let count = root.list("findings").count { $0["severity"]?.text == severity }
            return count > 0 ? Phrase.count(count, severity) : nil
        }
        return counts.isEmpty ? "nothing looks wrong" : counts.joined(separator: ", ")
    }

    private var findings: [Report.Block] {
        func isCommon(_ finding: ResultValue) -> Bool { finding["scope"]?.text == "most clusters" }
        let told = root.list("findings").filter { !isBrief || !isCommon($0) }
        let remarks = told.enumerated().map { index, finding in
            let words = ["severity", "object", "finding"].compactMap { finding[$0]?.text }
            let advice = finding["advice"]?.text
            // A fix shared by several findings is printed after the last of them.
            let isShared = index + 1 < told.count && told[index + 1]["advice"]?.text == advice
            return Report.Remark(text: words.joined(separator: ": "), remedy: isShared ? nil : advice)
        }
        let common = isBrief ? root.list("findings").filter(isCommon).compactMap { $0["headline"]?.text } : []
        let others =
            "Also true here, as in most clusters: \(common.joined(separator: "; ")). --verbose explains them."
        return (remarks.isEmpty ? [] : [.remarks(remarks)]) + (common.isEmpty ? [] : [.paragraph(others)])
    }

    // MARK: What was read

    private func section(_ heading: String, _ name: String) -> Report.Section {
        let rows = root.list(name).map { line in
            [
                line["subject"]?.text ?? "?", line["text"]?.text ?? "?",
                line["place"].map { "(\(CheckPage.line($0)))" } ?? "",
            ]
        }
        let table = Report.Table(header: [], rows: rows, left: [0, 1, 2]).withoutEmptyLastColumn
        return Report.Section(heading, [.table(table)])
    }

    private func ignored(_ field: ResultValue) -> [String] {
        [
            field["field"]?.text ?? "?", Phrase.count(field["count"]?.integer ?? 0, "time"),
            "(first \(CheckPage.line(field["first"])))",
        ]
    }

    /// `FILE:LINE:COLUMN` without the column.
    private static func line(_ place: ResultValue?) -> String {
        let parts = (place?.text ?? "?").split(separator: ":", omittingEmptySubsequences: false)
        let isFile = parts.count > 2 && parts.suffix(2).allSatisfy { Int($0) != nil }
        return parts.dropLast(isFile ? 1 : 0).joined(separator: ":")
    }

    private var unlisted: String {
        let parts = [
            Phrase.count(root.list("assumed").count, "assumption"), "\(root.list("guessed").count) guessed",
            "\(Phrase.count(root.list("ignored").count, "kind")) of fields ignored",
        ]
        return "Not listed: \(parts.joined(separator: ", ")). See them: "
            + "\(root["command"]?.text ?? "rehearse check MODEL") --verbose"
    }
}
