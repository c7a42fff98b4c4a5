/// Quotes a text as one shell word, for commands that messages suggest.
package enum ShellArgument {
    package static func quoted(_ text: String) -> String {
        let isSafe = text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.,:/=%+@".contains($0)) }
        if isSafe, !text.isEmpty, !text.hasPrefix("-") { return text }
        // The text is usually a path, which must not be mistaken for an option.
        let word = text.hasPrefix("-") ? "./" + text : text
        return "'" + word.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "'\\''") + "'"
    }
}
