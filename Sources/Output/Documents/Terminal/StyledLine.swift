import Wording

/// A line for a terminal. Its styles say what each part means, and the terminal's writer chooses the colours.
package struct StyledLine: Equatable, Sendable {
    package enum Style: Sendable { case plain, strong, muted, bad, warning, unknown, good }

    package struct Span: Equatable, Sendable {
        package var text: String
        package var style: Style
    }

    package private(set) var spans: [Span]

    package init(_ text: String = "", _ style: Style = .plain) {
        spans = text.isEmpty ? [] : [Span(text: text, style: style)]
    }

    package var text: String { spans.map(\.text).joined() }

    package static func + (left: StyledLine, right: StyledLine) -> StyledLine {
        var line = left
        line.spans += right.spans
        return line
    }

    package static func blanks(_ count: Int) -> StyledLine { StyledLine(String(repeating: " ", count: max(0, count))) }

    /// Wrapped text, with a label in the margin of its first line.
    package static func paragraph(
        _ text: String, _ style: Style = .plain, label: StyledLine = StyledLine(), indent: Int = 0, width: Int
    ) -> [StyledLine] {
        Phrase.lines(of: text, width: width - indent).enumerated().map { index, line in
            let margin = index == 0 ? label + blanks(indent - label.text.count) : blanks(indent)
            return margin + StyledLine(line, style)
        }
    }
}
