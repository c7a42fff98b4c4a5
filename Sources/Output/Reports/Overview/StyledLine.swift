import Results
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

    static func + (left: StyledLine, right: StyledLine) -> StyledLine {
        var line = left
        line.spans += right.spans
        return line
    }

    static func blanks(_ count: Int) -> StyledLine { StyledLine(String(repeating: " ", count: max(0, count))) }

    /// Wrapped text, with a label in the margin of its first line.
    static func paragraph(
        _ text: String, _ style: Style = .plain, label: StyledLine = StyledLine(), indent: Int = 0, width: Int
    ) -> [StyledLine] {
        Phrase.lines(of: text, width: width - indent).enumerated().map { index, line in
            let margin = index == 0 ? label + blanks(indent - label.text.count) : blanks(indent)
            return margin + StyledLine(line, style)
        }
    }
}

extension ClusterOverview.Status {
    /// The word at the start of a line.
    var label: String { rawValue.uppercased() }

    var meaning: String {
        switch self {
        case .down: "writes stay stopped, or keys or replicas are lost"
        case .warn: "too slow, or damage remains"
        case .close: "near the limit"
        case .ok: "nothing to fix"
        case .unknown: "not known"
        }
    }

    var style: StyledLine.Style {
        switch self {
        case .down: .bad
        case .warn, .close: .warning
        case .unknown: .unknown
        case .ok: .good
        }
    }
}
