/// A command as messages show it, with passwords removed. They may be on command lines, in variables that the kubelet
/// substituted, and in text that scripts write into redis.conf.
package enum RedactedCommand {
    /// The word after one of these is secret.
    private static let wordsBeforeSecrets = [
        "-a", "--pass", "--password", "--requirepass", "--masterauth", "--primaryauth", "--user", "requirepass",
        "masterauth", "primaryauth", "auth", "password", "user",
    ]

    package static func text(_ words: some Sequence<String>) -> String {
        var shown: [String] = []
        var isSecret = false
        for word in words {
            shown.append(isSecret ? "..." : redacted(word))
            isSecret = wordsBeforeSecrets.contains(word.lowercased())
        }
        return shown.joined(separator: " ")
    }

    private static let secretIndicators = ["pass", "auth", "secret", "token", "pwd", "credential", "://"]

    /// Hides secrets inside one word: settings, URLs with a password, and sed's replacement text.
    private static func redacted(_ word: String) -> String {
        if word.hasPrefix("s/") {
            return "s/\(word.dropFirst(2).prefix { $0 != "/" })/.../"
        }
        guard let end = word.firstIndex(where: { " =:\t\n".contains($0) }) else { return word }
        let lower = word.prefix(400).lowercased()
        return secretIndicators.contains { lower.contains($0) } ? word[...end] + "..." : word
    }
}
