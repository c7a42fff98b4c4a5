import Wording

/// The small parts that all pages share. Each is empty if it has no content.
extension Markup {
    package static func group(_ tag: String, class names: String? = nil, _ children: [String]) -> String {
        children.allSatisfy(\.isEmpty) ? "" : element(tag, class: names, children)
    }

    package static func folded(_ summary: String, _ children: [String]) -> String {
        children.allSatisfy(\.isEmpty) ? "" : element("details", [text("summary", summary)] + children)
    }

    /// A flag is marked as code, which is never broken across lines.
    package static func note(_ sentences: String) -> String {
        let words = sentences.split(separator: " ").map { word in
            word.hasPrefix("--") ? text("code", String(word)) : escaped(String(word))
        }
        return group("p", class: "muted", [words.joined(separator: " ")])
    }

    package static func list(_ items: [String]) -> String { group("ul", items.map { text("li", $0) }) }

    package static func legend(_ entries: [(ink: Chart.Ink, name: String)]) -> String {
        let items = entries.map { ink, name in "<li style=\"--ink:var(--\(ink.rawValue))\">\(escaped(name))</li>" }
        return group("ul", class: "legend", items)
    }

    /// Opens a block that gets a Copy button.
    static let commandsTag = "<pre class=\"commands\">"

    /// Verbatim lines. If they are all comments, there is nothing to copy.
    package static func code(_ lines: [String]) -> String {
        guard !lines.isEmpty else { return "" }
        let firstCharacters = lines.compactMap { line in line.first { !$0.isWhitespace } }
        let areComments = firstCharacters.allSatisfy { $0 == "#" }
        return "\(areComments ? "<pre>" : commandsTag)<code>\(lines.map(escaped).joined(separator: "\n"))</code></pre>"
    }

    package static func badge(_ status: EventStatus, label: String? = nil) -> String {
        Tone(status).badge(label ?? status.rawValue.uppercased())
    }

    /// A fraction as a CSS length.
    package static func percent(_ fraction: Double) -> String { "\(Digits.fixed(min(1, max(0, fraction)) * 100, 1))%" }
}
