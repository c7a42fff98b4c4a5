/// Writes literal text as GitHub Flavored Markdown (GFM 0.29).
package enum MarkdownText {
    /// The text on one line, without active markup, terminal control characters or bidirectional controls.
    package static func escaped(_ text: String) -> String {
        var escaped = ""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\\", "`", "*", "_", "[", "]", "#", "|", "~": escaped += "\\\(scalar)"
            case "<": escaped += "&lt;"
            case ">": escaped += "&gt;"
            case "&": escaped += "&amp;"
            case "\u{0}"..<"\u{20}", "\u{7f}"..<"\u{a0}", "\u{2028}", "\u{2029}": escaped += " "
            case "\u{202a}"..."\u{202e}", "\u{2066}"..."\u{2069}": escaped += "?"
            default: escaped.unicodeScalars.append(scalar)
            }
        }
        // Four leading spaces would start a code block, and two trailing ones would make a line break.
        return escaped.trimming { $0 == " " }
    }

    /// A code span whose fence is longer than any run of backquotes in it.
    package static func code(_ text: String) -> String {
        let fence = String(repeating: "`", count: longestFence(in: text) + 1)
        let padding = text.contains("`") ? " " : ""
        let line = sanitized(text.split(whereSeparator: \.isNewline).joined(separator: " "))
        return "\(fence)\(padding)\(line)\(padding)\(fence)"
    }

    /// A fenced block that keeps its lines verbatim, including whitespace, so that they can be copied.
    package static func block(_ lines: [String]) -> [String] {
        let fence = String(repeating: "`", count: max(3, (lines.map(longestFence).max() ?? 0) + 1))
        return [fence] + lines.map(sanitized) + [fence]
    }

    /// The line without terminal control characters or bidirectional controls.
    private static func sanitized(_ line: String) -> String {
        var text = ""
        for scalar in line.unicodeScalars {
            switch scalar {
            case "\n", "\t": text.unicodeScalars.append(scalar)
            case "\u{0}"..<"\u{20}", "\u{7f}"..<"\u{a0}", "\u{202a}"..."\u{202e}", "\u{2066}"..."\u{2069}": text += "?"
            default: text.unicodeScalars.append(scalar)
            }
        }
        return text
    }

    private static func longestFence(in text: String) -> Int {
        text.split { $0 != "`" }.map(\.count).max() ?? 0
    }

    /// A table's lines. Markdown requires a header, so an empty one is added if there is none.
    ///
    /// - Parameter left: the left-aligned columns; the others are right-aligned.
    package static func table(header: [String], rows: [[String]], left: Set<Int>) -> [String] {
        let columns = max(header.count, rows.map(\.count).max() ?? 0)
        guard columns > 0 else { return [] }
        func line(_ cells: [String]) -> String {
            let padded = cells + [String](repeating: "", count: columns - cells.count)
            return "| " + padded.map(escaped).joined(separator: " | ") + " |"
        }
        let rule = (0..<columns).map { left.contains($0) ? "---" : "---:" }.joined(separator: " | ")
        return [line(header), "| \(rule) |"] + rows.map(line)
    }
}
