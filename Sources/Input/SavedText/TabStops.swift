/// Converts indentation by tabs, which YAML forbids, to the spaces that an editor shows.
struct TabStops {
    /// Common tab widths in editors.
    static let widths = [8, 4, 2]

    let width: Int
    private var scalars = BlockScalars()
    /// The indentation of a block scalar's first line. Any further indentation is content.
    private var margin: Substring?

    init(width: Int) { self.width = width }

    mutating func edit(_ line: Substring) -> EditedLine? {
        let lead = line.prefix { $0 == " " || $0 == "\t" }
        guard lead.endIndex != line.endIndex else { return replacing(lead, by: "", in: line) }
        guard line.utf8.contains(9) else {
            margin = scalars.holds(line, indentation: lead.utf8.count) ? margin ?? lead : nil
            return nil
        }
        var edited = EditedLine(line)
        expand(&edited)
        guard scalars.holds(edited.text[...], indentation: columns(of: lead)) else {
            margin = nil
            return edited
        }
        let first = margin ?? lead
        margin = first
        let own = lead.hasPrefix(first) ? first : lead
        return replacing(own, by: String(repeating: " ", count: columns(of: own)), in: line)
    }

    private func replacing(_ lead: Substring, by spaces: String, in line: Substring) -> EditedLine {
        var edited = EditedLine(line)
        edited.replace(0..<lead.unicodeScalars.count, by: spaces)
        return edited
    }

    private func columns(of lead: Substring) -> Int {
        lead.reduce(0) { $1 == "\t" ? ($0 / width + 1) * width : $0 + 1 }
    }

    /// The tabs before the content, and after the dashes of lists.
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
