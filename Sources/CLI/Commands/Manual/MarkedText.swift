/// Markdown within a line: code, bold and links.
struct MarkedText {
    let roff: String
    /// The text without markup.
    let plain: String

    init(_ text: String) {
        var roff = ""
        var plain = ""
        var rest = text[...]
        while let mark = rest.firstMatch(of: Self.mark) {
            let before = rest[..<mark.range.lowerBound]
            roff += Roff.plain(String(before))
            plain += before
            if let code = mark.output.1 {
                roff += Roff.bold(Roff.code(String(code)))
                plain += code
            } else if let bold = mark.output.2 {
                let inner = MarkedText(String(bold))
                roff += Roff.bold(inner.roff)
                plain += inner.plain
            } else if let phrase = mark.output.3, let target = mark.output.4 {
                let link = Self.link(String(phrase), to: target)
                roff += link.roff
                plain += link.plain
            }
            rest = rest[mark.range.upperBound...]
        }
        self.roff = roff + Roff.plain(String(rest))
        self.plain = plain + rest
    }

    private init(roff: String, plain: String) {
        self.roff = roff
        self.plain = plain
    }

    /// Captures, in order: a code span, bold text, a link's text, and the link's target.
    private static var mark: Regex<(Substring, Substring?, Substring?, Substring?, Substring?)> {
        /`([^`]+)`|\*\*(.+?)\*\*|\[((?:[^\]`]|`[^`]*`)*)\]\(([^)]*)\)/
    }

    /// A link to another manual page becomes a man-style reference, and a URL is shown. Links within the page, and
    /// links to files outside the manual, keep only their text.
    private static func link(_ phrase: String, to target: Substring) -> MarkedText {
        let text = MarkedText(phrase)
        if target.contains("://") {
            return MarkedText(roff: "\(text.roff) <\(Roff.plain(String(target)))>", plain: "\(text.plain) <\(target)>")
        }
        let file = target.prefix { $0 != "#" }
        guard let guide = Guide(file: file) else { return text }
        let page = "\(Roff.bold(Roff.plain(guide.page)))(\(guide.section))"
        if phrase == file { return MarkedText(roff: page, plain: guide.reference) }
        return MarkedText(roff: "\(text.roff) (\(page))", plain: "\(text.plain) (\(guide.reference))")
    }
}
