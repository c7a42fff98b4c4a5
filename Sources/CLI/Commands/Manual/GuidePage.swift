import Reports

/// Converts a page under docs/ for the manual. It supports the Markdown that those pages use: headings, paragraphs,
/// lists, tables, fenced code, and inline code, bold and links.
struct GuidePage {
    private let lines: [Substring]
    /// The next unread line. Each `read...` method consumes one Markdown block and appends it to `page`.
    private var lineIndex = 0
    private var page: Roff

    /// The heading of the first section; nil to use the title of the Markdown page.
    private let opening: String?

    /// Appends the text to a page that already has its name, or to a command's page.
    static func append(_ markdown: String, to page: inout Roff, opening: String? = nil) {
        let lines = markdown.split(separator: "\n", omittingEmptySubsequences: false)
        var guide = GuidePage(lines: lines, page: page, opening: opening)
        guide.read()
        page = guide.page
    }

    private init(lines: [Substring], page: Roff, opening: String?) {
        self.lines = lines
        self.page = page
        self.opening = opening
    }

    private mutating func read() {
        while lineIndex < lines.count {
            let line = lines[lineIndex]
            if line.hasPrefix("```") {
                // A fence without a language contains shell commands.
                readCode(isShell: line == "```")
            } else if line.hasPrefix("#") {
                readHeading(line)
            } else if line.hasPrefix("|") {
                readTable()
            } else if Self.marker(of: line) != nil {
                readList()
            } else if line.isEmpty {
                lineIndex += 1
            } else {
                page.paragraph(MarkedText(takeJoinedLines { !$0.isEmpty && !$0.hasPrefix("```") }).roff)
            }
        }
    }

    // MARK: Blocks

    private mutating func readHeading(_ line: Substring) {
        let title = MarkedText(String(line.drop { $0 == "#" }.dropFirst())).plain
        switch line.prefix(while: { $0 == "#" }).count {
        case 1: page.section(opening ?? title)
        case 2: page.section(title)
        default: page.subsection(title)
        }
        lineIndex += 1
    }

    private mutating func readCode(isShell: Bool) {
        lineIndex += 1
        var block: [String] = []
        while lineIndex < lines.count, !lines[lineIndex].hasPrefix("```") {
            block.append(String(lines[lineIndex]))
            lineIndex += 1
        }
        lineIndex += 1
        page.verbatim(ManualWidth.fitted(block, isShell: isShell), indent: ManualWidth.indent)
    }

    /// The marker before an item's text: "- " or "1. ".
    private static func marker(of line: Substring) -> Substring? {
        line.prefixMatch(of: #/- |\d+\. /#)?.output
    }

    /// Converts a list. A table of contents, in which every item links within the page, is dropped.
    private mutating func readList() {
        var items: [(bullet: String, text: String)] = []
        while lineIndex < lines.count, let marker = Self.marker(of: lines[lineIndex]) {
            let text = takeJoinedLines { $0.hasPrefix(" ") }.dropFirst(marker.count)
            // `\(bu` is roff's bullet. A numbered item keeps its number.
            let bullet: String = marker == "- " ? "\\(bu" : String(marker.dropLast())
            items.append((bullet, String(text)))
        }
        guard !items.allSatisfy({ $0.text.contains("](#") }) else { return }
        for item in items { page.listItem(item.bullet, MarkedText(item.text).roff) }
    }

    /// Joins the line with its continuation lines.
    private mutating func takeJoinedLines(while isContinuation: (Substring) -> Bool) -> String {
        var text = String(lines[lineIndex])
        lineIndex += 1
        while lineIndex < lines.count, isContinuation(lines[lineIndex]) {
            text += " " + lines[lineIndex].drop { $0 == " " }
            lineIndex += 1
        }
        return text
    }

    // MARK: Tables

    private mutating func readTable() {
        var rows: [[String]] = []
        while lineIndex < lines.count, lines[lineIndex].hasPrefix("|") {
            rows.append(Self.cells(of: lines[lineIndex]))
            lineIndex += 1
        }
        let header = rows.removeFirst()
        // The row of dashes, in which a trailing colon marks a right-aligned column.
        let alignmentRow = rows.removeFirst()
        if header.count == 2 {
            addTerms(header, rows)
        } else {
            let table = Report.Table(
                header: header.map { MarkedText($0).plain }, rows: rows.map { $0.map { MarkedText($0).plain } },
                left: Set(alignmentRow.indices.filter { !alignmentRow[$0].hasSuffix(":") }))
            page.verbatim(table.lines(indent: 0, width: ManualWidth.text))
        }
    }

    /// Renders a two-column table as terms and definitions, preceded by the column headings.
    private mutating func addTerms(_ header: [String], _ rows: [[String]]) {
        if !header.joined().isEmpty {
            page.item(Roff.italic(MarkedText(header[0]).roff), Roff.italic(MarkedText(header[1]).roff))
        }
        for row in rows { page.item(MarkedText(row[0]).roff, MarkedText(row.dropFirst().joined(separator: " ")).roff) }
    }

    /// Splits a table row at its bars, except those inside code spans, and trims the spaces around each cell.
    private static func cells(of line: Substring) -> [String] {
        var cells = [""]
        var isCode = false
        for character in line.dropFirst() {
            if character == "`" { isCode.toggle() }
            if character == "|", !isCode { cells.append("") } else { cells[cells.count - 1].append(character) }
        }
        return cells.dropLast().map { cell in
            String(cell.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
        }
    }
}
