/// Markdown within a line: code, bold, italics and links.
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
            } else if let italic = mark.output.5 {
                roff += Roff.italic(Roff.plain(String(italic)))
                plain += italic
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

    /// Captures, in order: a code span, bold text, a link's text, the link's target, and italic words.
    private static var mark: Regex<(Substring, Substring?, Substring?, Substring?, Substring?, Substring?)> {
        /`([^`]+)`|\*\*(.+?)\*\*|\[((?:[^\]`]|`[^`]*`)*)\]\(([^)]*)\)|\*(\w[\w ]*\w)\*/
    }

    /// A link to another manual page becomes a man-style reference. A URL, or the path of another file, follows the
    /// text. A link within the page keeps only its text.
    private static func link(_ phrase: String, to target: Substring) -> MarkedText {
        let text = MarkedText(phrase)
        if target.contains("://") {
            return MarkedText(roff: "\(text.roff) <\(Roff.plain(String(target)))>", plain: "\(text.plain) <\(target)>")
        }
        let file = target.prefix { $0 != "#" }
        if file.isEmpty { return text }
        guard let guide = Guide(file: file) else { return link(text, toFile: file) }
        let page = "\(Roff.bold(Roff.plain(guide.page)))(\(guide.section))"
        if phrase == file { return MarkedText(roff: page, plain: guide.reference) }
        return MarkedText(roff: "\(text.roff) (\(page))", plain: "\(text.plain) (\(guide.reference))")
    }

    /// - Parameter file: relative to docs/.
    private static func link(_ text: MarkedText, toFile file: Substring) -> MarkedText {
        let path: String = file.hasPrefix("../") ? String(file.dropFirst(3)) : "docs/\(file)"
        let isInstalled: Bool = ["README.md", "docs", "models", "reports", "packaging/watch"].contains(
            where: path.hasPrefix)
        var place: [String] = text.plain == path ? [] : [path]
        if !isInstalled { place.append("in the source tree") }
        if place.isEmpty { return text }
        let note: String = place.joined(separator: " ")
        // `\%` keeps roff from hyphenating the path.
        return MarkedText(roff: "\(text.roff) \\%(\(Roff.plain(note)))", plain: "\(text.plain) (\(note))")
    }
}
