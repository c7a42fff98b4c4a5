/// Escapes text for HTML and SVG.
package enum Markup {
    /// For element content and for attributes in double quotes.
    package static func escaped(_ text: String) -> String {
        var escaped = ""
        for scalar in plain(text).unicodeScalars {
            switch scalar {
            case "&": escaped += "&amp;"
            case "<": escaped += "&lt;"
            case ">": escaped += "&gt;"
            case "\"": escaped += "&quot;"
            default: escaped.unicodeScalars.append(scalar)
            }
        }
        return escaped
    }

    /// An element with children that are markup already. Empty children are left out.
    package static func element(_ tag: String, class names: String? = nil, _ children: [String]) -> String {
        let attribute = names.map { " class=\"\($0)\"" } ?? ""
        return "<\(tag)\(attribute)>\(children.filter { !$0.isEmpty }.joined(separator: "\n"))</\(tag)>"
    }

    /// An element with text, which is escaped.
    package static func text(_ tag: String, class names: String? = nil, _ text: String) -> String {
        element(tag, class: names, [escaped(text)])
    }

    /// Replaces characters that XML cannot hold with a question mark.
    package static func plain(_ text: String) -> String {
        var plain = ""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\u{0}"..<"\u{9}", "\u{b}"..<"\u{d}", "\u{e}"..<"\u{20}", "\u{7f}"..<"\u{a0}": plain += "?"
            // Bidirectional control characters would let a name reorder the text around it.
            case "\u{202a}"..."\u{202e}", "\u{2066}"..."\u{2069}": plain += "?"
            default: plain.unicodeScalars.append(scalar)
            }
        }
        return plain
    }
}
