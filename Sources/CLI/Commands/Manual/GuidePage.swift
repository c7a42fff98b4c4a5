import Reports

/// Converts a page under docs/ for the manual. It supports the Markdown that those pages use: headings, paragraphs,
/// lists, tables, fenced code, and inline code, bold and links.
struct GuidePage {
    private let lines: [Substring]
    private var next = 0
    private var page: Roff

    /// The opening text, if the title does not cover it.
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
        while next < lines.count {
            let line = lines[next]
            if line.hasPrefix("```") {
                readCode(isShell: line == "```")
            } else if line.hasPrefix("#") {
                readHeading(line)
            } else if line.hasPrefix("|") {
                readTable()
            } else if Self.marker(of: line) != nil {
                readList()
            } else if line.isEmpty {
                next += 1
            } else {
                page.paragraph(MarkedText(joined { !$0.isEmpty && !$0.hasPrefix("```") }).roff)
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
        next += 1
    }

    private mutating func readCode(isShell: Bool) {
        next += 1
        var block: [String] = []
        while next < lines.count, !lines[next].hasPrefix("```") {
            block.append(String(lines[next]))
            next += 1
        }
        next += 1
        page.verbatim(ManualWidth.fitted(block, isShell: isShell), indent: ManualWidth.indent)
    }

    /// The marker before an item's text: "- " or "1. ".
    private static func marker(of line: Substring) -> Substring? {
        line.prefixMatch(of: #/- |\d+\. /#)?.output
    }

    /// A table of contents is useful only where its links can be followed.
    private mutating func readList() {
        var items: [(sign: String, text: String)] = []
        while next < lines.count, let marker = Self.marker(of: lines[next]) {
            let text = joined { $0.hasPrefix(" ") }.dropFirst(marker.count)
            items.append((marker == "- " ? "\\(bu" : String(marker.dropLast()), String(text)))
        }
        guard !items.allSatisfy({ $0.text.contains("](#") }) else { return }
        for item in items { page.listItem(item.sign, MarkedText(item.text).roff) }
    }

    /// Joins the line with its continuation lines.
    private mutating func joined(while belongs: (Substring) -> Bool) -> String {
        var text = String(lines[next])
        next += 1
        while next < lines.count, belongs(lines[next]) {
            text += " " + lines[next].drop { $0 == " " }
            next += 1
        }
        return text
    }

    // MARK: Tables

    private mutating func readTable() {
        var rows: [[String]] = []
        while next < lines.count, lines[next].hasPrefix("|") {
            rows.append(Self.cells(of: lines[next]))
            next += 1
        }
        let header = rows.removeFirst()
        let rule = rows.removeFirst()
        if header.count == 2 {
            addTerms(header, rows)
        } else {
            let table = Report.Table(
                header: header.map { MarkedText($0).plain }, rows: rows.map { $0.map { MarkedText($0).plain } },
                left: Set(rule.indices.filter { !rule[$0].hasSuffix(":") }))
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

    /// A bar inside a code span does not separate cells.
    private static func cells(of line: Substring) -> [String] {
        var cells = [""]
        var isCode = false
        for sign in line.dropFirst() {
            if sign == "`" { isCode.toggle() }
            if sign == "|", !isCode { cells.append("") } else { cells[cells.count - 1].append(sign) }
        }
        return cells.dropLast().map { cell in
            String(cell.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
        }
    }
}
