import Wording

/// The only layout of a `ShortAnswer` in a terminal. Only a command is longer than a line, so that it can be copied.
struct AnswerScreen {
    private static let usualWidth: Int = 80
    private static let gap: Int = 2

    private let answer: ShortAnswer
    private let width: Int
    private let tableWidth: Int

    init(_ answer: ShortAnswer, width: Int) {
        self.answer = answer
        self.width = min(max(width, 40), Self.usualWidth)
        // Many alternatives may use a wide terminal.
        tableWidth = answer.header.count > 6 ? max(width, 40) : self.width
    }

    var lines: [StyledLine] { opening + parts }

    fileprivate var opening: [StyledLine] {
        StyledLine.paragraph(answer.headline, .strong, width: width)
            + answer.context.flatMap { StyledLine.paragraph($0, .muted, width: width) }
            + (answer.rows.isEmpty ? [] : [StyledLine()] + figures)
    }

    private var parts: [StyledLine] {
        let parts = answer.parts
        let margin: Int = Self.gap + ((parts.map(\.label) + [ShortAnswer.nextLabel]).map(\.count).max() ?? 0)
        var lines: [StyledLine] = []
        for (label, notes) in parts {
            for (index, note) in notes.enumerated() {
                let lead = StyledLine(index == 0 ? label : "", note.part == .but ? .warning : .strong)
                if !note.text.isEmpty {
                    lines += StyledLine.paragraph(note.text, label: lead, indent: margin, width: width)
                }
                if let command = note.command { lines.append(.blanks(margin + Self.gap) + StyledLine(command)) }
            }
        }
        if let next = answer.next {
            let label: String = ShortAnswer.nextLabel
            lines.append(StyledLine(label, .strong) + .blanks(margin - label.count) + StyledLine(next))
        }
        return lines.isEmpty ? [] : [StyledLine()] + lines
    }

    private var figures: [StyledLine] {
        let margin: Int = answer.hasLabels ? Self.gap + (answer.rows.map(\.label.text.count).max() ?? 0) : 0
        let cells: [[String]] = answer.rows.map(\.cells).filter { !$0.isEmpty }
        let table = Report.Table(header: answer.header, rows: cells, left: Set(0..<(cells.first?.count ?? 0)))
        var (heading, pending) = table.linesByRow(width: tableWidth - margin, narrowest: 7)
        var lines: [StyledLine] = cells.isEmpty ? [] : heading.map { .blanks(margin) + StyledLine($0, .strong) }
        for row in answer.rows {
            guard !row.cells.isEmpty else {
                lines += StyledLine.paragraph(row.remark ?? "", label: row.label, indent: margin, width: width)
                continue
            }
            for (index, text) in pending.removeFirst().enumerated() {
                let label: StyledLine = index == 0 ? row.label : StyledLine()
                lines.append(label + .blanks(margin - label.text.count) + StyledLine(text))
            }
            if let remark = row.remark {
                lines += StyledLine.paragraph(remark, .muted, indent: margin + Self.gap, width: width)
            }
        }
        return lines
    }
}

extension ShortAnswer {
    /// The headline and the figures, which a command can print before the rest is ready.
    package func opening(width: Int) -> [StyledLine] { AnswerScreen(self, width: width).opening }
}
