import Manifests
import PodAnalysis
import SavedText
import SystemModel

extension Fragment {
    private static let passwordWords = [
        "requirepass", "masterauth", "primaryauth", "-a", "cli_auth", "-pass", "-password", "_password",
    ]

    /// Whether a configuration or command in the fragment contains a literal password. A patch must repeat a whole text
    /// to change one line of it, and so would copy that password into a new file.
    ///
    /// - Parameter secrets: these count wherever they are written.
    func hasPassword(orAnyOf secrets: KnownSecrets) -> Bool { hasLiteralPassword || has(secrets, isCommand: false) }

    private func has(_ secrets: KnownSecrets, isCommand: Bool) -> Bool {
        if let entries {
            return entries.contains { $0.value.has(secrets, isCommand: ["command", "args", "value"].contains($0.key)) }
        }
        if let items { return items.contains { $0.has(secrets, isCommand: isCommand) } }
        return text.map { secrets.occur(in: $0, isFreeText: isCommand || $0.contains(" ")) } ?? false
    }

    var hasLiteralPassword: Bool {
        if let entries { return entries.contains { $0.value.hasLiteralPassword } }
        if let items {
            let words = items.compactMap(\.text).filter { !$0.contains("\n") }
            return Self.hasPassword(words.joined(separator: " ")) || items.contains(where: \.hasLiteralPassword)
        }
        return (text ?? "").split(separator: "\n").contains { Self.hasPassword(String($0)) }
    }

    private static func hasPassword(_ line: String) -> Bool {
        let words = line.split { " \t\"'=".contains($0) }
        let lowered = words.map { $0.lowercased() }
        // The stock redis.conf explains these directives in comments. Only a commented-out setting counts.
        if words.first?.first == "#", words.count > 3 || lowered.contains("foobared") || line.contains("<") {
            return false
        }
        // The patch would overwrite the real value with the placeholder.
        if line.contains(ImportedText.placeholder) { return true }
        // A URL such as redis://USER:PASSWORD@HOST.
        if line.utf8.contains(UInt8(ascii: "@")), line.contains(/:\/\/[^\s\/@]*:[^\s\/@$][^\s\/@]*@/) { return true }
        /// False for a variable, a command substitution, a format of printf, or a pattern of sed.
        func isLiteral(_ word: Substring) -> Bool {
            word.prefixMatch(of: /\$[{(]|\$[A-Z_][A-Z0-9_]*\b|`|%s|\*\/\/|\\\(/) == nil
        }
        // ACL rules give passwords as >PASSWORD, <PASSWORD or #HASH.
        let isRule = lowered.contains { $0 == "user" || $0 == "--user" }
        if isRule, words.contains(where: { "><#".contains($0.prefix(1)) && $0.count > 2 && isLiteral($0.dropFirst()) })
        {
            return true
        }
        let callsClient = lowered.contains { $0.hasSuffix("-cli") }
        return zip(lowered, words.dropFirst()).contains { word, next in
            // In `-a "$REDIS_PASSWORD" ping`, the variable is the value and not the name of a setting.
            if word.hasPrefix("$"), !word.hasPrefix("${") { return false }
            let introducesPassword = passwordWords.contains { keyword in
                if keyword == "-a" { return word == "-a" && callsClient }
                return word.hasSuffix(keyword)
            }
            return introducesPassword && isLiteral(next)
        }
    }
}
