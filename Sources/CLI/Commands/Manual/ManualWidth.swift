import FoundationEssentials
import Wording

/// Widths for a terminal of 80 columns, in which man keeps a left margin of 7.
enum ManualWidth {
    static let text = 71
    /// The indentation of commands and files, beyond that margin.
    static let indent = 2

    /// Fits lines of commands or of a file to the width. A trailing comment moves above a line that is too long. A
    /// description in a second column wraps within that column.
    static func fitted(_ block: [String], isShell: Bool) -> [String] {
        let width = text - indent
        return block.flatMap { line -> [String] in
            guard line.count > width else { return [line] }
            // Two or more spaces separate the columns, unless a comment follows them.
            if let gap = line.firstMatch(of: /\S {2,}(?=[^ #])/), isShell, !line.hasPrefix("rehearse ") {
                let column = line.distance(from: line.startIndex, to: gap.range.upperBound)
                let texts = Phrase.wrapped(String(line[gap.range.upperBound...]), width: width - column)
                return texts.enumerated().map { index, text in
                    (index == 0 ? line[..<gap.range.upperBound] : String(repeating: " ", count: column)[...]) + text
                }
            }
            if isShell { return HelpText.fitted(line, width: width).components(separatedBy: "\n") }
            guard let comment = line.firstRange(of: "  #") else { return [line] }
            let margin = String(line.prefix { $0 == " " })
            return [
                margin + line[comment.lowerBound...].drop { $0 == " " },
                String(line[..<comment.lowerBound]).withoutTrailingBlanks,
            ]
        }
    }
}
