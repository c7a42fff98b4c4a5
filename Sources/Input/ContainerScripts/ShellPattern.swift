import Glibc

/// Patterns of `case`, of `${NAME%PATTERN}` and of files.
package enum ShellPattern {
    /// Whether a text contains wildcards.
    package static func isOne(_ text: String) -> Bool { text.contains { "*?[".contains($0) } }

    /// Nil if the text or the pattern has a value that is known only at run time, or is too long to match quickly.
    static func matches(_ text: String, _ pattern: String) -> Bool? {
        guard ShellText.isKnown(text), ShellText.isKnown(pattern) else { return nil }
        let (text, pattern) = (ShellText.plain(text), ShellText.plain(pattern))
        guard ShellPattern.isOne(pattern) else { return text == pattern }
        guard text.utf8.count <= 1000, pattern.utf8.count <= 100 else { return nil }
        return fnmatch(pattern, text, 0) == 0
    }
}
