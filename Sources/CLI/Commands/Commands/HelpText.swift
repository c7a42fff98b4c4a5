import Wording

extension String {
    /// The help text with each paragraph on one line, so that a terminal of any width can wrap it. Indented lines, such
    /// as commands, are kept if they fit in 80 columns; longer ones are split with shell continuations.
    var reflowed: String {
        let lines = split(separator: "\n", omittingEmptySubsequences: false)
        var text = ""
        for (index, line) in lines.enumerated() {
            text += line.hasPrefix(" ") || line.hasPrefix("rehearse ") ? HelpText.fitted(String(line)) : String(line)
            guard index + 1 < lines.count else { break }
            let next = lines[index + 1]
            let isWithin = !line.isEmpty && !next.isEmpty && !line.hasPrefix(" ") && !next.hasPrefix(" ")
            text += isWithin && !next.hasPrefix("rehearse ") && !line.hasPrefix("rehearse ") ? " " : "\n"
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
        let room = line.index(line.startIndex, offsetBy: width - 2)
        guard let end = line[..<room].ranges(of: " -").last,
            line[..<end.lowerBound].contains(where: { $0 != " " })
        else { return line }
        return "\(line[..<end.lowerBound]) \\\n"
            + fitted("\(indent)    \(line[end.lowerBound...].dropFirst())", width: width)
    }
}
