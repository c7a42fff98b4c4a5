import Wording

/// Renders reports as GitHub Markdown, with the same text and tables. A chart is shown as its numbers.
package struct MarkdownPage {
    private let reports: [Report]

    package init(_ reports: [Report]) { self.reports = reports }

    package var text: String { reports.map(MarkdownPage.text).joined(separator: "\n") }

    private static func text(of report: Report) -> String {
        var parts = ["# \(escaped(report.title))"]
        parts += report.notice.flatMap(MarkdownPage.parts)
        if let question = report.question { parts.append("*\(escaped(question))*") }
        for (index, statement) in report.answer.enumerated() {
            parts.append(index == 0 ? "**\(escaped(statement))**" : escaped(statement))
        }
        if let caption = report.caption { parts.append(escaped(caption)) }
        parts += report.body.flatMap(MarkdownPage.parts)
        if !report.reproduction.isEmpty {
            parts.append("## Reproduce")
            parts.append(
                report.reproduction.map { fact in
                    "- \(escaped(fact.name)): \(fact.isCode ? MarkdownText.code(fact.value) : escaped(fact.value))"
                }.joined(separator: "\n"))
        }
        if !report.assumptions.isEmpty {
            parts += ["## Assumptions", "Estimates are listed first.", table(AssumptionTable.of(report.assumptions))]
        }
        if !report.notModelled.isEmpty { parts += ["## Limitations", list(report.notModelled)] }
        if !report.validation.isEmpty { parts += ["## Validation", list(report.validation)] }
        return parts.joined(separator: "\n\n") + "\n"
    }

    /// The section's Markdown blocks, to be joined with blank lines.
    package static func parts(of section: Report.Section) -> [String] {
        (section.heading.isEmpty ? [] : ["## \(escaped(section.heading))"]) + section.blocks.flatMap(parts)
    }

    private static func parts(of block: Report.Block) -> [String] {
        switch block {
        case .answer(let text): ["**\(escaped(text))**"]
        case .paragraph(let text): [escaped(text)]
        case .line(let lead, let text): [escaped(lead + text)]
        case .list(let items): [list(items)]
        case .remarks(let remarks):
            [
                remarks.map { remark in
                    "- \(escaped(remark.text))" + (remark.remedy.map { "\\\n  \(escaped("-> \($0)"))" } ?? "")
                }.joined(separator: "\n")
            ]
        case .code(let lines): [MarkdownText.block(lines).joined(separator: "\n")]
        case .table(let rows): [table(rows)]
        case .figure(let figure):
            ["### \(escaped(figure.title))", escaped(figure.description)] + (figure.numbers.map { [table($0)] } ?? [])
        }
    }

    private static func list(_ items: [String]) -> String { items.map { "- \(escaped($0))" }.joined(separator: "\n") }

    private static func escaped(_ text: String) -> String { MarkdownText.escaped(text) }

    private static func table(_ table: Report.Table) -> String {
        MarkdownText.table(header: table.header, rows: table.rows, left: table.left).joined(separator: "\n")
    }
}
