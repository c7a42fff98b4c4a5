import Foundation

extension String {
    /// A help text as a terminal of any width can wrap it: each paragraph one line. What is indented are commands and
    /// the like, which stay as they are as far as they fit 80 columns; a longer one is broken as a shell continues it.
    var flowing: String {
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
    /// A command that can be copied: its comment above it, and broken before an option where it is too long.
    static func fitted(_ line: String, width: Int = 79) -> String {
        guard line.count > width else { return line }
        let indent = String(line.prefix { $0 == " " })
        if let comment = line.range(of: "  #") {
            let command = line[..<comment.lowerBound].trimmingCharacters(in: .whitespaces)
            return "\(indent)\(line[comment.lowerBound...].trimmingCharacters(in: .whitespaces))\n"
                + fitted(indent + command, width: width)
        }
        let room = line.index(line.startIndex, offsetBy: width - 2)
        guard let end = line[..<room].range(of: " -", options: .backwards),
            line[..<end.lowerBound].contains(where: { $0 != " " })
        else { return line }
        return "\(line[..<end.lowerBound]) \\\n"
            + fitted("\(indent)    \(line[end.lowerBound...].dropFirst())", width: width)
    }
}
