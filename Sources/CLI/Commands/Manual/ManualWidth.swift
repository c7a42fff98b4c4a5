import FoundationEssentials
import Wording

/// Widths for a terminal of 80 columns, in which man keeps a left margin of 7.
enum ManualWidth {
    static let text = 71
    /// The indentation of commands and files, beyond that margin.
    static let indent = 2

    /// The width at which the output in the guides was printed.
    private static let printedWidth: Int = 100

    /// Fits commands that begin with `$`, and their output. Sentences are wrapped again, and tables keep their columns.
    static func fitted(output block: [String]) -> [String] {
        let width: Int = text - indent
        var unwrapped: [String] = []
        for (previous, line) in zip([""] + block, block) {
            if isContinuation(line, of: previous) {
                unwrapped[unwrapped.count - 1] += " " + line.drop { $0 == " " }
            } else {
                unwrapped.append(line)
            }
        }
        return unwrapped.flatMap { line -> [String] in
            if line.hasPrefix("$ ") { return HelpText.fitted(line, width: width).components(separatedBy: "\n") }
            guard line.count > width, !line.hasPrefix("|") else { return [line] }
            // Only the last column wraps, and only if it has room for a few words.
            let column: Int = lastColumn(of: line)
            guard width - column >= 20 else { return [line] }
            let lines: [String] = Phrase.wrapped(
                String(line.dropFirst(column)), width: width - column, indent: column, hanging: 0)
            return lines.prefix(1).map { "\(line.prefix(column))\($0.dropFirst(column))" } + lines.dropFirst()
        }
    }

    /// The offset of the text after the indentation, or after the last gap between columns.
    private static func lastColumn(of line: String) -> Int {
        line.ranges(of: /^ +(?:- )?| {2,}/).last.map { line[..<$0.upperBound].count } ?? 0
    }

    /// Whether a sentence goes on in this line because its next word did not fit in the previous one.
    private static func isContinuation(_ line: String, of previous: String) -> Bool {
        let words: Substring = line.drop { $0 == " " }
        if previous.isEmpty || previous.hasPrefix("$ ") || line.hasPrefix("$ ") { return false }
        // An item of a list, a row of a Markdown table, and a label such as "Why:" begin a new line.
        if words.starts(with: /- |\| |[A-Z][a-z ]*:/) { return false }
        guard words != "...", !words.contains("  "),
            lastColumn(of: line) >= lastColumn(of: previous),
            let firstWord = Phrase.lines(of: line, width: 1).first
        else { return false }
        return previous.count + 1 + firstWord.count > printedWidth
    }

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
