import Documents
import Wording

/// A list of reports in Markdown: each with its answer in a line.
struct ReportIndex {
    private let results: [ResultFile]

    init(_ results: [ResultFile]) { self.results = results }

    /// - Parameter exists: whether a file of that name is beside the index. A question links to its report in Markdown
    ///   if there is one, because GitHub shows HTML as source code.
    func text(exists: (String) -> Bool) -> String {
        let reports = ReportSet(of: results).reports
        let rows = zip(results, reports).map { result, report in
            let name = ReportIndex.stem(result.name)
            let title = MarkdownText.escaped(report.question ?? report.title)
            let answer: String = MarkdownText.escaped(report.answer.first ?? "")
            let json: String = "[JSON](\(name).json)"
            guard exists("\(name).md") else { return "| [\(title)](\(name).html) | \(answer) | \(json) |" }
            let html: String = exists("\(name).html") ? "[HTML](\(name).html), " : ""
            return "| [\(title)](\(name).md) | \(answer) | \(html)\(json) |"
        }
        return """
            # Reports

            Each report answers one question.
            It also lists the command that reproduces it, the assumptions, the limitations and the validation.

            The HTML pages have charts. Each is a single file: download it, and open it in any browser.

            | Question | Answer | Other formats |
            | --- | --- | --- |
            \(rows.joined(separator: "\n"))

            """
    }

    /// Shortens `reports/failover.json` to `failover`, for use in a link.
    private static func stem(_ path: String) -> String {
        let file = path.split(separator: "/").last.map(String.init) ?? path
        let stem = file.hasSuffix(".json") ? String(file.dropLast(5)) : file
        return String(stem.map { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.".contains($0)) ? $0 : "-" })
    }
}
