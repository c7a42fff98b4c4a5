import Documents

/// Converts a page under docs/ for the manual. It supports the Markdown that those pages use: headings, paragraphs,
/// lists, tables, fenced code, pictures, and inline code, emphasis and links.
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
                readCode(language: line.dropFirst(3))
            } else if let picture = Self.picture(in: line) {
                page.paragraph(MarkedText("Picture: [\(picture.description)](\(picture.file))").roff)
                lineIndex += 1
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

    /// A picture on a line of its own, in Markdown or HTML. It may be inside a link.
    private static func picture(in line: Substring) -> (description: Substring, file: Substring)? {
        let markup: Substring = line.drop { $0 == "[" }
        if markup.hasPrefix("!["), let match = markup.prefixMatch(of: /!\[(.*?)\]\((.*?)\)/) {
            return (match.1, match.2)
        }
        guard markup.hasPrefix("<img "), let source = markup.firstMatch(of: /src="(.*?)"/) else { return nil }
        return (markup.firstMatch(of: /alt="(.*?)"/)?.1 ?? "", source.1)
    }

    /// A fence without a language contains shell commands.
    private mutating func readCode(language: Substring) {
        lineIndex += 1
        var block: [String] = []
        while lineIndex < lines.count, !lines[lineIndex].hasPrefix("```") {
            block.append(String(lines[lineIndex]))
            lineIndex += 1
        }
        lineIndex += 1
        let fitted: [String] =
            switch language {
            case "console", "text": ManualWidth.fitted(output: block)
            default: ManualWidth.fitted(block, isShell: language.isEmpty)
            }
        page.verbatim(fitted, indent: ManualWidth.indent)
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
        if header.count == 2 { return addTerms(header, rows) }
        let cells: [[String]] = ([header] + rows).map { row in row.map { MarkedText($0).plain } }
        let widths: [Int] = header.indices.map { column in
            cells.compactMap { $0.dropFirst(column).first?.count }.max() ?? 0
        }
        let gaps: Int = 2 * (header.count - 1)
        guard widths.reduce(gaps, +) <= ManualWidth.text else { return addRecords(header, rows) }
        let table = Report.Table(
            header: cells[0], rows: Array(cells.dropFirst()),
            left: Set(alignmentRow.indices.filter { !alignmentRow[$0].hasSuffix(":") }))
        page.verbatim(table.lines(indent: 0, width: ManualWidth.text))
    }

    /// Renders each row of a wide table as a term, with its other cells on labelled lines below it.
    private mutating func addRecords(_ header: [String], _ rows: [[String]]) {
        let labels: [String] = header.map { $0.isEmpty || $0.hasSuffix("?") ? $0 : "\($0):" }
            .map { Roff.italic(MarkedText($0).roff) }
        for row in rows {
            let fields: [String] = zip(labels, row).dropFirst().compactMap { label, cell in
                cell.isEmpty ? nil : "\(label) \(MarkedText(cell).roff)"
            }
            page.record(MarkedText(row[0]).roff, fields: fields)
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
