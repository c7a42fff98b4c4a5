extension Phrase {
    /// Quotes an argument so that a shell takes it literally.
    package static func shellQuoted(_ argument: String) -> String {
        let isSafe = argument.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.,:/=%+@".contains($0)) }
        if isSafe, !argument.isEmpty { return argument }
        return "'" + argument.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "'\\''") + "'"
    }
}
