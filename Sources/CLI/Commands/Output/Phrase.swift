import Statistics
import Wording

/// Intervals of statistics, and texts as a terminal and a shell take them.
extension Phrase {
    /// Two durations in ns, with one unit where they share it; an open end says so.
    static func interval(_ interval: Interval) -> String { Phrase.interval(low: interval.low, high: interval.high) }

    static func percentInterval(_ interval: Interval) -> String {
        percentInterval(low: interval.low, high: interval.high)
    }

    /// Words in lines of at most `width` characters, after `indent` blanks.
    ///
    /// - Parameter hanging: how much further the second line and those after it are indented, as far as any are.
    static func wrapped(_ text: String, width: Int = 110, indent: Int = 0, hanging: Int = 2) -> [String] {
        var lines: [String] = []
        var line = ""
        for word in text.split(whereSeparator: \.isWhitespace) {
            if !line.isEmpty, line.count + 1 + word.count > width {
                lines.append(line)
                line = ""
            }
            line += line.isEmpty ? String(word) : " \(word)"
        }
        if !line.isEmpty { lines.append(line) }
        return lines.enumerated().map { index, line in
            String(repeating: " ", count: indent + (index > 0 && indent > 0 ? hanging : 0)) + line
        }
    }
}

extension String {
    var withoutTrailingBlanks: String {
        var text = self
        while text.last == " " { text.removeLast() }
        return text
    }
}
