/// Converts indentation by tabs, which YAML forbids, to the spaces that an editor shows.
struct TabStops {
    /// Common tab widths in editors.
    static let widths = [8, 4, 2]

    let width: Int
    private var scalars = BlockScalars()
    /// The indentation of a block scalar's first line. Any further indentation is content.
    private var margin: Substring?

    init(width: Int) { self.width = width }

    /// Call it for every line, in order. Nil if the line needs no change.
    mutating func edit(_ line: Substring) -> EditedLine? {
        let indent = line.prefix { $0 == " " || $0 == "\t" }
        guard indent.endIndex != line.endIndex else { return replacing(indent, by: "", in: line) }
        guard line.utf8.contains(.tab) else {
            if !scalars.holds(line, indentation: indent.utf8.count) {
                margin = nil
            } else if margin == nil {
                margin = indent
            }
            return nil
        }
        var edited = EditedLine(line)
        expand(&edited)
        guard scalars.holds(edited.text[...], indentation: columns(of: indent)) else {
            margin = nil
            return edited
        }
        // In a block scalar, only the margin is converted. Later tabs are part of its text.
        let first = margin ?? indent
        margin = first
        let converted = indent.hasPrefix(first) ? first : indent
        return replacing(converted, by: String(repeating: " ", count: columns(of: converted)), in: line)
    }

    private func replacing(_ indent: Substring, by spaces: String, in line: Substring) -> EditedLine {
        var edited = EditedLine(line)
        edited.replace(0..<indent.unicodeScalars.count, by: spaces)
        return edited
    }

    private func columns(of indent: Substring) -> Int {
        indent.reduce(0) { column, character in character == "\t" ? (column / width + 1) * width : column + 1 }
    }

    /// Replaces the tabs before the line's content, including those after the dashes of lists.
    private func expand(_ line: inout EditedLine) {
        var index = 0
        while index < line.codePoints.count {
            switch line.codePoints[index] {
            case "\t":
                let count = width - index % width
                line.replace(index..<index + 1, by: String(repeating: " ", count: count))
                index += count
            case " ": index += 1
            case "-" where index + 1 < line.codePoints.count && [" ", "\t"].contains(line.codePoints[index + 1]):
                index += 1
            default: return
            }
        }
    }
}
