import Wording

/// A list of reports in Markdown: each with its answer in a line.
package struct ReportIndex {
    private let results: [ResultFile]

    package init(_ results: [ResultFile]) { self.results = results }

    package var text: String {
        let reports = ReportBuilder.reports(of: results)
        let rows = zip(results, reports).map { result, report in
            let name = ReportIndex.stem(result.name)
            let title = MarkdownText.escaped(report.question ?? report.title)
            return "| [\(title)](\(name).html) | \(MarkdownText.escaped(report.answer.first ?? "")) | "
                + "[\(name).json](\(name).json) |"
        }
        return """
            # Reports

            \(subject)

            Each page has the question, the answer with its interval, and charts. It also lists the command that
            reproduces it, the assumptions, the limitations and the validation. The pages are self-contained:
            open them in any browser. The pages and this list are generated from the JSON results in this folder.

            | Question | Answer | Result |
            | --- | --- | --- |
            \(rows.joined(separator: "\n"))

            """
    }

    /// The model's name, if all reports are about the same model.
    private var subject: String {
        let models = Set(results.compactMap(\.model))
        guard models.count == 1, let model = models.first else { return "Each report answers one question." }
        return "Each report answers one question about \(MarkdownText.escaped(model))."
    }

    /// Shortens `reports/failover.json` to `failover`, for use in a link.
    private static func stem(_ path: String) -> String {
        let file = path.split(separator: "/").last.map(String.init) ?? path
        let stem = file.hasSuffix(".json") ? String(file.dropLast(5)) : file
        return String(stem.map { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0)) ? $0 : "-" })
    }
}
