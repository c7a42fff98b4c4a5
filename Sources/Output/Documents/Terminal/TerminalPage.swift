import Wording

/// Sections without their charts, as text for a terminal or as Markdown.
package struct TerminalPage {
    /// The sections to print, in order, with their charts replaced by text.
    private let parts: [Report.Section]

    package init(_ sections: [Report.Section]) {
        let printable = sections.map { section in
            Report.Section(section.isPlain ? "" : section.heading, section.blocks.flatMap(TerminalPage.textBlocks))
        }
        parts = printable.filter { !$0.blocks.isEmpty }
    }

    /// Replaces a chart with its text version, and omits blocks that would show nothing.
    private static func textBlocks(_ block: Report.Block) -> [Report.Block] {
        block.asText.flatMap { block -> [Report.Block] in
            guard case .figure(let figure) = block else { return [block] }
            return figure.textFallback.flatMap(textBlocks)
        }
    }

    /// For issues and wikis.
    package var markdown: String { parts.flatMap(MarkdownPage.parts).joined(separator: "\n\n") + "\n" }

    // MARK: On a terminal

    /// - Parameter width: characters per line.
    package func lines(width: Int) -> [StyledLine] {
        var lines: [StyledLine] = []
        for part in parts {
            if !lines.isEmpty { lines.append(StyledLine()) }
            if !part.heading.isEmpty { lines.append(StyledLine(part.heading, .strong)) }
            for (index, block) in part.blocks.enumerated() {
                let previous: Report.Block? = index > 0 ? part.blocks[index - 1] : nil
                if let previous, !Self.areAdjacent(previous, block) { lines.append(StyledLine()) }
                let isUnderHeading: Bool = !part.heading.isEmpty || previous.map(Self.hasLead) == true
                lines += Self.lines(of: block, indent: isUnderHeading ? 2 : 0, width: width)
            }
        }
        return lines
    }

    /// Whether the block is a line that starts with emphasized words. Such a line is a heading for the next block.
    private static func hasLead(_ block: Report.Block) -> Bool {
        if case .line(let lead, _) = block { !lead.isEmpty } else { false }
    }

    /// Whether two blocks of a part are printed without a blank line between them.
    private static func areAdjacent(_ one: Report.Block, _ other: Report.Block) -> Bool {
        switch (one, other) {
        case (.line, .line), (.line, .paragraph), (.paragraph, .line), (.line, .table), (.table, .line): true
        case (.answer, .paragraph), (.answer, .line), (.list, .line), (.answer, .list), (.paragraph, .table): true
        case (.styled, .paragraph), (.styled, .statement), (.shortAnswer, .statement), (.statement, .statement): true
        default: false
        }
    }

    private static func lines(of block: Report.Block, indent: Int, width: Int) -> [StyledLine] {
        /// Wraps at the terminal's width or at `maxWidth`, because long lines are hard to read on any terminal.
        /// `hanging` is the extra indentation of the lines after the first.
        func wrapped(
            _ text: String, _ style: StyledLine.Style = .plain, maxWidth: Int = 110, indent: Int = 0, hanging: Int = 2
        ) -> [StyledLine] {
            let inset = indent > 0 ? indent + hanging : 0
            return Phrase.wrapped(text, width: min(maxWidth, width - inset), indent: indent, hanging: hanging).map {
                StyledLine($0, style)
            }
        }
        return switch block {
        case .shortAnswer(let answer): AnswerScreen(answer, width: width).lines
        case .styled(let lines): lines
        case .statement(let text, let style): StyledLine.paragraph(text, style, width: min(width, 80))
        case .answer(let text): wrapped(text, .strong, maxWidth: 100)
        case .paragraph(let text): wrapped(text)
        case .line(let lead, let text):
            // A lead is styled, unless the line is too long and has to be wrapped.
            lead.count + text.count <= width
                ? [StyledLine(lead, .strong) + StyledLine(text)] : wrapped(lead + text, maxWidth: width)
        case .list(let items): items.flatMap { wrapped("- \($0)", maxWidth: 106, indent: 2) }
        case .remarks(let remarks):
            remarks.withRemediesOnce.flatMap { text, remedy in
                wrapped(text, indent: 2) + (remedy.map { wrapped($0, indent: 4, hanging: 0) } ?? [])
            }
        case .code(let lines):
            lines.flatMap { "      \($0)".split(separator: "\n") }.map { StyledLine(String($0)) }
        case .table(let table):
            table.lines(indent: indent, width: width).enumerated().map { index, line in
                StyledLine(line, index == 0 && !table.header.isEmpty ? .strong : .plain)
            }
        // `textBlocks` has replaced these.
        case .figure, .bars, .note, .status, .drawing, .folded: []
        }
    }
}
