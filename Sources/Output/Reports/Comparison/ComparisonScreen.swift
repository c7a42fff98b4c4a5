package import Results
import Wording

/// The result of `what-if` or `diff` on a terminal.
///
/// The output of `what-if` is rendered and shortened repeatedly until it fits one screen. That of `diff` is never
/// shortened in this way.
package struct ComparisonScreen {
    /// The answer of `what-if` fits in this many lines at 100 columns. A narrower terminal gets the same content.
    private static let height: Int = 24
    private static let usualWidth: Int = 100

    /// The parts of a screen that can be shortened.
    private struct Content {
        var changes: [String]
        var rows: [ComparisonTable.Row]
        var explanations: [String]
        var details: [String]
        var findings: [String]
        /// The same findings without their consequences; nil once they have replaced the others.
        var briefFindings: [String]?
        var notes: [String]
        var omitted: [ComparisonTable.Row] = []
        var omittedFindings: Int = 0
        var omittedNotes: Int = 0

        /// The user has named the events.
        let isNarrowed: Bool

        /// From the first to be omitted to the last.
        private enum Importance: Comparable { case extra, harmlessEvent, unchanged, cost, regression, firstOfKind }

        /// Nil for the first event and the first row about load, which always stay.
        private func importance(ofRow index: Int) -> Importance? {
            let row = rows[index]
            let kind = row.first.kind
            let earlierRows = rows[..<index].count { $0.first.kind == kind }
            if earlierRows == 0, kind == .event || kind == .load { return nil }
            if row.isWorse || (kind == .event && isNarrowed) { return .regression }
            switch kind {
            case .event: return .harmlessEvent
            case .resource: return row.first.id == DiffResult.Figure.monthlyCostID ? .firstOfKind : .extra
            case .year where earlierRows > 0, .limit where earlierRows > 1: return .extra
            case .year, .limit, .load, .tradeOff:
                guard row.differs else { return .unchanged }
                return kind == .tradeOff && earlierRows == 0 && !isNarrowed ? .firstOfKind : .cost
            }
        }

        /// The last of the least important rows; nil if none can go.
        private var leastImportantRow: (index: Int, importance: Importance)? {
            let candidates = rows.indices.reversed().compactMap { index in importance(ofRow: index).map { (index, $0) }
            }
            return candidates.min { $0.1 < $1.1 }
        }

        /// The rows that go before the second cause does. The first is that of a named event, so a worse latency
        /// would otherwise have none.
        private var rowsWorthACause: Importance {
            let harmsRequests: Bool = rows.contains { $0.first.kind == .load && $0.first.verdict == .worse }
            return isNarrowed && harmsRequests && explanations.count > 1 ? .cost : .extra
        }

        private var notesToKeep: Int {
            guard let next = leastImportantRow else { return 0 }
            return next.importance < .regression ? 2 : 1
        }

        /// Leaves out the least important part; false if nothing can go.
        mutating func shorten() -> Bool {
            if changes.count > 1 {
                changes = [changes.joined(separator: "; ")]
            } else if let brief = briefFindings {
                findings = brief
                briefFindings = nil
            } else if explanations.count > 2 {
                explanations.removeLast()
            } else if !details.isEmpty {
                details = []
            } else if let row = leastImportantRow, row.importance <= rowsWorthACause {
                omitted.append(rows.remove(at: row.index))
            } else if explanations.count > 1 {
                explanations.removeLast()
            } else if findings.count > 1 {
                findings.removeLast()
                omittedFindings += 1
            } else if notes.count > notesToKeep {
                notes.removeLast()
                omittedNotes += 1
            } else if let index = leastImportantRow?.index {
                omitted.append(rows.remove(at: index))
            } else {
                return false
            }
            return true
        }
    }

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
        let isFull = isWide || !result.isWhatIf
        var content = Content(
            changes: notes.changes, rows: isWide ? notes.table.allRows : notes.table.mainRows,
            explanations: isFull || notes.table.isNarrowed ? notes.explanations : Array(notes.explanations.prefix(2)),
            details: notes.details,
            findings: notes.findings(isFull: isFull), briefFindings: notes.findings(isBrief: true), notes: notes.notes,
            isNarrowed: notes.table.isNarrowed)
        let maxLines = Self.height - closingLines(width: Self.usualWidth).count
        while !isFull, lines(of: notes, content, width: Self.usualWidth).count > maxLines {
            guard content.shorten() else { break }
        }
        return lines(of: notes, content, width: isWide ? width : min(width, Self.usualWidth))
    }

    private func lines(of notes: ComparisonNotes, _ content: Content, width: Int) -> [StyledLine] {
        func paragraphs(_ texts: [String?], _ style: StyledLine.Style = .plain, indent: Int = 0) -> [StyledLine] {
            texts.compactMap(\.self).flatMap {
                StyledLine.paragraph($0, style, indent: indent, width: min(width, Self.usualWidth))
            }
        }
        var lines = paragraphs([notes.clusters.summary], .strong) + paragraphs(content.changes, indent: 2)
        lines += paragraphs(Envelope.learned(in: result.basis.assumptions), .muted)
        lines += paragraphs([SettingsLine.text(command: result.command), notes.assumed], .muted)
        lines += paragraphs(notes.clusters.flatMap(\.costSentences))
        if !content.rows.isEmpty {
            let table = notes.table.table(of: content.rows).lines(indent: 0, width: width, narrowest: 7)
            lines += [StyledLine(), StyledLine(table[0], .strong)] + table.dropFirst().map(Self.styled)
        }
        let summary = [
            notes.usage, notes.table.legend, isWide ? nil : notes.unchanged, omission(in: content),
        ]
        .compactMap(\.self)
        let linesBelowTable =
            paragraphs(summary.isEmpty ? [] : [summary.joined(separator: " ")])
            + paragraphs(content.explanations + content.details + content.findings)
            + paragraphs(notes.caveats(with: content.notes) + [notes.fix])
        if !linesBelowTable.isEmpty { lines += [StyledLine()] + linesBelowTable }
        lines += fieldLines(of: notes, width: width)
        // A command is never wrapped, so that it can be copied.
        if let command = notes.nextCommand { lines.append(StyledLine("Try: \(command)")) }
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

    /// A sentence on the rows, findings and notes that were left out; nil if none were.
    private func omission(in content: Content) -> String? {
        let omittedRegressions = content.omitted.count(where: \.isWorse)
        var parts: [String] = []
        if !content.omitted.isEmpty {
            parts.append(
                Phrase.count(content.omitted.count, "more row")
                    + (omittedRegressions > 0 ? " (\(omittedRegressions) WORSE)" : ""))
        }
        if content.omittedFindings > 0 { parts.append(Phrase.count(content.omittedFindings, "more finding")) }
        if content.omittedNotes > 0 { parts.append(Phrase.count(content.omittedNotes, "more note")) }
        return parts.isEmpty ? nil : "-o wide shows \(Phrase.list(parts))."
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
        if let notice = result.roles?.notice, let command = result.roles?.command {
            lines += StyledLine.paragraph(notice, .unknown, width: width) + [StyledLine("  \(command)")]
        }
        guard let conditions = result.gate?.conditions else { return lines }
        let failed = conditions.count { $0.verdict == .failed }
        if failed > 0 { return lines + [StyledLine("The gate failed: \(Phrase.count(failed, "regression")).", .bad)] }
        if conditions.contains(where: { $0.verdict == .undecided }) {
            return lines + [StyledLine("The gate is undecided.", .unknown)]
        }
        let scope = result.isWhatIf ? " It judges the end state, and neither the rollout nor the costs." : ""
        return lines + StyledLine.paragraph("The gate passed.\(scope)", .good, width: width)
    }
}
