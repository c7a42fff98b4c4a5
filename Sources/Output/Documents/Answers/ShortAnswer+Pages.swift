extension ShortAnswer {
    /// The whole answer for Markdown.
    package var blocks: [Report.Block] { [.answer(headline)] + context.map { .paragraph($0) } + details }

    /// The figures and the parts.
    package var details: [Report.Block] {
        var blocks: [Report.Block] = []
        let cells: [[String]] = rows.map { row in
            (hasLabels ? [row.label.text] : []) + (row.cells.isEmpty ? [row.remark ?? ""] : row.cells)
        }
        let names: [String] = hasLabels ? [""] + header : header
        if let first = cells.first { blocks.append(.table(names, cells, left: Set(first.indices))) }
        for (label, notes) in parts {
            blocks.append(.paragraph("\(label): \(notes.map(\.text).filter { !$0.isEmpty }.joined(separator: " "))"))
            blocks += notes.compactMap(\.command).map { .code([$0]) }
        }
        return blocks + (next.map { [.paragraph("\(Self.nextLabel):"), .code([$0])] } ?? [])
    }

    /// The figures and the parts in HTML. The banner above them has the headline.
    package var markup: String {
        var entries: [String] = parts.map { label, notes in
            entry(
                label,
                notes.map { note in
                    Markup.group("p", [Markup.escaped(note.text)]) + (note.command.map { Markup.code([$0]) } ?? "")
                })
        }
        if let next { entries.append(entry(Self.nextLabel, [Markup.code([next])])) }
        return Markup.group("section", class: "answer", [table, Markup.group("dl", entries)])
    }

    private func entry(_ label: String, _ content: [String]) -> String {
        Markup.text("dt", label) + Markup.element("dd", content)
    }

    private var table: String {
        let columns: Int = max(1, rows.map(\.cells.count).max() ?? 0)
        let layout = TableLayout(
            Report.Table(header: columns == 1 ? [] : header, rows: rows.map(\.cells), left: Set(0..<columns)))
        func wide(_ text: String) -> String { "<td colspan=\"\(columns)\">\(Markup.escaped(text))</td>" }
        let body: [String] = rows.map { row in
            let badge: String = row.label.spans.first.map { Tone($0.style).badge($0.text) } ?? ""
            let label: String = hasLabels ? "<td>\(badge)</td>" : ""
            guard !row.cells.isEmpty else { return Markup.element("tr", [label, wide(row.remark ?? "")]) }
            let remark: String? = row.remark.map { Markup.element("tr", class: "muted", ["<td></td>", wide($0)]) }
            return Markup.element("tr", [label, layout.cells(row.cells)]) + (remark ?? "")
        }
        return layout.html(rows: body, hasBadges: hasLabels)
    }
}

extension Tone {
    fileprivate init(_ style: StyledLine.Style) {
        self =
            switch style {
            case .bad: .down
            case .warning: .warn
            case .good: .ok
            case .plain, .strong, .muted, .unknown: .unknown
            }
    }
}

extension Dashboard {
    /// A first screen with the same words as the terminal's.
    package init(_ answer: ShortAnswer, tone: Tone, tiles: [Tile] = [], cards: [Report.Section]) {
        self.init(
            tone: tone, verdict: answer.headline, explanation: answer.context, tiles: tiles, cards: cards, notice: [])
        self.answer = answer
    }
}
