import Wording

extension String {
    /// The help text with each paragraph on one line, so that a terminal of any width can wrap it. Indented lines, such
    /// as commands, are kept if they fit in 80 columns; longer ones are split with shell continuations.
    var reflowed: String {
        func isVerbatim(_ line: Substring) -> Bool { line.hasPrefix(" ") || line.hasPrefix("rehearse ") }
        func isProse(_ line: Substring) -> Bool { !line.isEmpty && !isVerbatim(line) }
        let lines = split(separator: "\n", omittingEmptySubsequences: false)
        var text = ""
        for (index, line) in lines.enumerated() {
            text += isVerbatim(line) ? HelpText.fitted(String(line)) : String(line)
            guard index + 1 < lines.count else { break }
            let continuesParagraph = isProse(line) && isProse(lines[index + 1])
            text += continuesParagraph ? " " : "\n"
        }
        return text
    }
}

enum HelpText {
    /// Formats a command for copying: its comment goes above it, and a long line is split before an option.
    static func fitted(_ line: String, width: Int = 79) -> String {
        guard line.count > width else { return line }
        let indent = String(line.prefix { $0 == " " })
        if let comment = line.firstRange(of: "  #") {
            let command = line[..<comment.lowerBound].trimming(where: \.isWhitespace)
            return "\(indent)\(line[comment.lowerBound...].trimming(where: \.isWhitespace))\n"
                + fitted(indent + command, width: width)
        }
        // Two columns are reserved for the space and the backslash.
        let limit = line.index(line.startIndex, offsetBy: width - 2)
        guard let lastOption = line[..<limit].ranges(of: " -").last,
            line[..<lastOption.lowerBound].contains(where: { $0 != " " })
        else { return line }
        return "\(line[..<lastOption.lowerBound]) \\\n"
            + fitted("\(indent)    \(line[lastOption.lowerBound...].dropFirst())", width: width)
    }
}
