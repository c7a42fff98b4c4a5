package import Results
import Wording

/// The result of `what-if` or `diff` on a terminal.
///
/// `what-if` shows its `ShortAnswer`, unless `-o wide` asks for every figure and remark.
package struct ComparisonScreen {
    private static let usualWidth: Int = 100

    private let result: DiffResult
    private let width: Int
    private let isWide: Bool

    /// - Parameter isWide: shows every row and finding, however long the screen gets.
    package init(_ result: DiffResult, width: Int, isWide: Bool) {
        self.result = result
        self.width = width
        self.isWide = isWide
    }

    package var lines: [StyledLine] {
        let screens = result.clusters.byName.map { lines(of: ComparisonNotes($0)) }
        let unmatchedClusters =
            result.gone.map { "\($0): WORSE: it is only in the old files, so the change deletes it." }
            + result.added.map { "\($0): only in the new files." }
        return Array(screens.joined(separator: [StyledLine()])) + unmatchedClusters.map { StyledLine($0, .strong) }
            + closingLines(width: width)
    }

    private func lines(of notes: ComparisonNotes) -> [StyledLine] {
        if result.isWhatIf, !isWide {
            return AnswerScreen(WhatIfAnswer(result: result, notes: notes).answer, width: width).lines
        }
        let width: Int = isWide ? width : min(width, Self.usualWidth)
        let rows: [ComparisonTable.Row] = isWide ? notes.table.allRows : notes.table.mainRows
        func paragraphs(_ texts: [String?], _ style: StyledLine.Style = .plain, indent: Int = 0) -> [StyledLine] {
            texts.compactMap(\.self).flatMap {
                StyledLine.paragraph($0, style, indent: indent, width: min(width, Self.usualWidth))
            }
        }
        var lines = paragraphs([notes.clusters.summary], .strong) + paragraphs(notes.changes, indent: 2)
        lines += paragraphs(Envelope.learned(in: result.basis.assumptions), .muted)
        lines += paragraphs([SettingsLine.text(command: result.command), notes.assumed], .muted)
        lines += paragraphs(notes.clusters.flatMap(\.costSentences))
        if !rows.isEmpty {
            let table = notes.table.table(of: rows).lines(indent: 0, width: width, narrowest: 7)
            lines += [StyledLine(), StyledLine(table[0], .strong)] + table.dropFirst().map(Self.styled)
        }
        let summary = [
            notes.usage, notes.table.legend, isWide ? nil : notes.unchanged,
        ]
        .compactMap(\.self)
        let linesBelowTable =
            paragraphs(summary.isEmpty ? [] : [summary.joined(separator: " ")])
            + paragraphs(notes.explanations + notes.details + notes.findings(isFull: true))
            + paragraphs(notes.caveats + [notes.fix])
        if !linesBelowTable.isEmpty { lines += [StyledLine()] + linesBelowTable }
        lines += fieldLines(of: notes, width: width)
        // A command is never wrapped, so that it can be copied.
        if let command = notes.nextCommand { lines.append(StyledLine("Next: \(command)")) }
        return lines
    }

    private func fieldLines(of notes: ComparisonNotes, width: Int) -> [StyledLine] {
        let rows = notes.clusters.flatMap(\.changedFields)
        guard !rows.isEmpty else { return [] }
        guard isWide else { return [StyledLine("-o wide shows \(Phrase.count(rows.count, "changed field")).", .muted)] }
        let indent: Int = 16
        var lines = [StyledLine(), StyledLine("Changed fields", .strong)]
        for row in rows {
            let padding = String(repeating: " ", count: indent - row.label.count)
            lines.append(StyledLine("\(row.label)\(padding)\(row.object) \(row.path)"))
            if !row.reason.isEmpty {
                lines += StyledLine.paragraph(row.reason, .muted, indent: indent + 2, width: width)
            }
        }
        return lines
    }

    /// Colours the label of a row.
    private static func styled(_ line: String) -> StyledLine {
        let styles: [String: StyledLine.Style] = [
            "WORSE": .bad, "better": .good, "cost": .warning, "undecided": .unknown,
        ]
        let label = String(line.prefix { $0 != " " })
        return StyledLine(label, styles[label] ?? .plain) + StyledLine(String(line.dropFirst(label.count)))
    }

    /// The warning about assumed roles, and the verdict of `--fail-on`.
    private func closingLines(width: Int) -> [StyledLine] {
        var lines: [StyledLine] = []
        if isWide || !result.isWhatIf, let notice = result.roles?.notice, let command = result.roles?.command {
            lines += StyledLine.paragraph(notice, .unknown, width: width) + [StyledLine("  \(command)")]
        }
        guard let conditions = result.gate?.conditions else { return lines }
        let failed = conditions.count { $0.verdict == .failed }
        if failed > 0 { return lines + [StyledLine("The gate failed: \(Phrase.count(failed, "regression")).", .bad)] }
        if conditions.contains(where: { $0.verdict == .undecided }) {
            return lines + [StyledLine("The gate is undecided.", .unknown)]
        }
        let scope = result.isWhatIf ? " It judges the end state, and neither the rollout nor the costs." : ""
        return lines + StyledLine.paragraph("The gate passed.\(scope)", .good, width: min(width, 80))
    }
}
