import Statistics
import Wording

/// Formats intervals of statistics, and texts for a terminal or a shell.
extension Phrase {
    /// Formats two durations in ns, with a single unit if they share it. An open end is marked.
    static func interval(_ interval: Interval) -> String { Phrase.interval(low: interval.low, high: interval.high) }

    static func percentInterval(_ interval: Interval) -> String {
        percentInterval(low: interval.low, high: interval.high)
    }

    /// Wraps words to lines of at most `width` characters, after `indent` spaces.
    ///
    /// - Parameter hanging: the extra indentation of the second and later lines, if any.
    static func wrapped(_ text: String, width: Int = 110, indent: Int = 0, hanging: Int = 2) -> [String] {
        lines(of: text, width: width).enumerated().map { index, line in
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
