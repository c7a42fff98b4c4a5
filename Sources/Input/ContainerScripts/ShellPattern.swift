import Glibc

/// Patterns of `case`, of `${NAME%PATTERN}` and of files.
package enum ShellPattern {
    /// Whether a text contains wildcards.
    package static func isOne(_ text: String) -> Bool { text.contains { "*?[".contains($0) } }

    /// Nil if only the pod knows.
    static func matches(_ text: String, _ pattern: String) -> Bool? {
        guard ShellText.isKnown(text), ShellText.isKnown(pattern) else { return nil }
        let (text, pattern) = (ShellText.plain(text), ShellText.plain(pattern))
        guard ShellPattern.isOne(pattern) else { return text == pattern }
        return text.utf8.count <= 1000 && pattern.utf8.count <= 100 ? fnmatch(pattern, text, 0) == 0 : nil
    }
}
