import Documents
import FoundationEssentials
import Glibc
import SavedText

/// Standard error, for all output that is not a result.
enum Console {
    static func error(_ text: String) { write(PrintableText.lines(of: text) + "\n") }

    /// Writes the text as it is.
    static func write(_ text: String) {
        // A failed write to standard error can't be reported anywhere.
        _ = StandardStream.error.write(ArraySlice(text.utf8))
    }

    /// Whether standard error is a terminal that can redraw its line.
    static var isInteractive: Bool { StandardStream.error.isSmartTerminal }

    /// The columns of the terminal on standard error; nil if there is none that can redraw its line.
    static var errorWidth: Int? { isInteractive ? StandardStream.error.columns : nil }

    /// Results have colours and bold headings only on a terminal, and only if NO_COLOR is not set
    /// (https://no-color.org).
    static let resultsAreStyled: Bool = {
        let refused = ProcessInfo.processInfo.environment["NO_COLOR"].map { !$0.isEmpty } ?? false
        return StandardStream.output.isSmartTerminal && !refused
    }()

    /// Characters per line of results: COLUMNS, or else the terminal's width. Lines in a file may be long.
    static let width: Int = {
        let stated = ProcessInfo.processInfo.environment["COLUMNS"].flatMap { Int($0) }
        if let stated, (narrowest...10_000).contains(stated) { return stated }
        return StandardStream.output.columns.map { max(narrowest, $0) } ?? unlimited
    }()

    /// Narrower output would be unreadable.
    private static let narrowest = 40
    private static let unlimited = 10_000

    private static let plain = "\u{1b}[0m"

    static func lines(of page: TerminalPage) -> [String] { page.lines(width: width).map(render) }

    /// A line with its colours. Control sequences in its own text are removed.
    static func render(_ line: StyledLine) -> String {
        line.spans.map { span in
            let text = PrintableText.line(of: span.text)
            guard resultsAreStyled, let code = code(of: span.style) else { return text }
            return "\u{1b}[\(code)m\(text)\(plain)"
        }.joined()
    }

    /// The basic colours of ECMA-48, which the terminal's theme keeps legible on its background.
    private static func code(of style: StyledLine.Style) -> String? {
        switch style {
        case .plain: nil
        case .strong: "1"
        case .muted: "2"
        case .bad: "1;31"
        case .warning: "33"
        case .unknown: "36"
        case .good: "32"
        }
    }
}
