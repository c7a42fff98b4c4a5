import Wording

/// Builds a manual page in man(7) macros, which groff and mandoc accept without warnings.
///
/// `paragraph`, `item`, `record` and `listItem` expect text that is already escaped with `plain` or `code`, and
/// optionally styled with `bold` or `italic`. Headings and `verbatim` escape their own input.
///
/// Macros: .SH and .SS are headings, .PP is a paragraph, .TP and .IP are list items, .RS and .RE enclose an indent, and
/// .nf and .fi enclose unwrapped lines. `\&` is a zero-width character.
struct Roff {
    private var lines: [String]
    /// False directly after a heading, where a paragraph needs no .PP.
    private var needsParagraphMacro = false

    var text: String { lines.joined(separator: "\n") + "\n" }

    /// - Parameter date: year, month and day, with hyphens.
    init(name: String, section: Int, summary: String, date: String, source: String) {
        let volume = [1: "User Commands", 5: "File Formats"][section] ?? "Miscellaneous"
        lines = [
            ".TH \(Self.plain(name.uppercased())) \(section) \(date) \"\(source)\" \"\(volume)\"", ".SH NAME",
        ]
        appendWrapped("\(Self.plain(name)) \\- \(Self.plain(summary))")
    }

    // MARK: Blocks

    /// Titles are passed as plain text.
    mutating func section(_ title: String) {
        lines.append(".SH \(Self.plain(title.uppercased()))")
        needsParagraphMacro = false
    }

    mutating func subsection(_ title: String) {
        lines.append(".SS \(Self.plain(title))")
        needsParagraphMacro = false
    }

    mutating func paragraph(_ text: String) {
        if needsParagraphMacro { lines.append(".PP") }
        appendWrapped(text)
    }

    /// A term and its description. A multi-line term becomes a paragraph.
    mutating func item(_ term: String, _ text: String) {
        if term.count > Self.width {
            paragraph(term)
            lines.append(".RS")
            appendWrapped(text)
            lines.append(".RE")
        } else {
            lines += [".TP", term.isEmpty ? "\\&" : Self.escapedLine(term)]
            appendWrapped(text.isEmpty ? "\\&" : text)
        }
    }

    /// A term, and below it each field on a new line.
    mutating func record(_ term: String, fields: [String]) {
        paragraph(term.isEmpty ? "\\&" : term)
        for field in fields {
            lines.append(".RS 4")
            appendWrapped(field)
            lines.append(".RE")
        }
    }

    mutating func listItem(_ bullet: String, _ text: String) {
        lines.append(".IP \(bullet) 4")
        appendWrapped(text)
    }

    /// Lines that are not reformatted.
    mutating func verbatim(_ block: [String], indent: Int = 0) {
        if needsParagraphMacro { lines.append(".PP") }
        if indent > 0 { lines.append(".RS \(indent)") }
        lines.append(".nf")
        lines += block.map { $0.isEmpty ? "\\&" : Self.escapedLine(Self.code($0)) }
        lines.append(".fi")
        if indent > 0 { lines.append(".RE") }
        needsParagraphMacro = true
    }

    private mutating func appendWrapped(_ text: String) {
        lines += Phrase.wrapped(text, width: Self.width).map(Self.escapedLine)
        needsParagraphMacro = true
    }

    /// The line width of a page's source, as mandoc requires.
    private static let width = 78

    // MARK: Texts

    /// Escapes the characters that roff would interpret or typeset differently.
    static func plain(_ text: String) -> String {
        var escaped = ""
        for character in text.unicodeScalars {
            switch character {
            case "\\": escaped += "\\e"
            case "-": escaped += "\\-"
            case "\"": escaped += "\\(dq"
            case "~": escaped += "\\(ti"
            case "^": escaped += "\\(ha"
            case "µ": escaped += "\\(mc"
            case "\n": escaped += " "
            case _ where character.isASCII: escaped.unicodeScalars.append(character)
            default:
                let digits: String = String(character.value, radix: 16, uppercase: true)
                escaped += "\\[u\(String(repeating: "0", count: max(0, 4 - digits.count)))\(digits)]"
            }
        }
        return escaped
    }

    /// Text that can be copied: quotes stay straight.
    static func code(_ text: String) -> String {
        plain(text).replacing("'", with: "\\(aq").replacing("`", with: "\\(ga")
    }

    static func bold(_ text: String) -> String { text.isEmpty ? "" : "\\fB\(text)\\fR" }
    static func italic(_ text: String) -> String { text.isEmpty ? "" : "\\fI\(text)\\fR" }

    /// Escapes a line of text that would be read as a roff request.
    private static func escapedLine(_ line: String) -> String {
        line.hasPrefix(".") || line.hasPrefix("'") ? "\\&" + line : line
    }
}
