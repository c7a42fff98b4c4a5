import FoundationEssentials

/// Secret values that are known from one place, such as a Secret or the login, and that must not be saved from any
/// other, whatever script holds them.
///
/// A distinctive value is found anywhere, also in base64 and in a URL's encoding. A short or plain one may be part of a
/// harmless word, so it is found only as a word of its own.
package struct KnownSecrets: Sendable {
    private var distinctive: Set<String> = []
    private var plain: Set<String> = []

    /// As passwords, these protect nothing. As words, most scripts and configuration files have them.
    private static let commonWords: Set<String> = [
        "redis", "valkey", "cluster", "default", "password", "secret", "foobared", "true", "false", "yes", "off",
        "master", "slave", "replica", "nodes", "ping", "pong", "info", "user", "pass", "auth", "test", "data", "none",
        "root", "localhost", "6379",
    ]

    package init() {}

    package var count: Int { distinctive.count + plain.count }

    package mutating func insert(_ secret: String) {
        let value = String(
            secret.trimmingPrefix(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
        guard value.count >= 3, !Self.commonWords.contains(value.lowercased()) else { return }
        let isWord: Bool = value.allSatisfy { $0.isLowercase || "-_".contains($0) }
        if value.count >= (isWord ? 16 : 8) {
            distinctive.insert(value)
        } else if value.count > 3 || !value.allSatisfy(\.isNumber) {
            plain.insert(value)
        }
        guard value.count >= 6 else { return }
        // `echo VALUE | base64` encodes a line break too.
        let encoded: [String] = [value, value + "\n"].map { Data($0.utf8).base64EncodedString().filter { $0 != "=" } }
        distinctive.formUnion((encoded + Self.escapedForms(of: value)).filter { $0 != value })
    }

    /// The value as a URL, a shell's word and a shell's quotations have it.
    private static func escapedForms(of value: String) -> [String] {
        func isPlain(_ character: Character) -> Bool {
            character.isASCII && (character.isLetter || character.isNumber || "-._~".contains(character))
        }
        func escaping(_ needsEscape: (Character) -> Bool, as escape: (Character) -> String) -> String {
            value.map { needsEscape($0) ? escape($0) : String($0) }.joined()
        }
        func percent(_ character: Character) -> String {
            character.utf8.map { "%\($0 < 16 ? "0" : "")\(String($0, radix: 16, uppercase: true))" }.joined()
        }
        return [
            escaping({ !isPlain($0) }, as: percent), escaping({ !isPlain($0) }, as: { "\\\($0)" }),
            escaping({ "\\\"$`".contains($0) }, as: { "\\\($0)" }), value.replacing("'", with: #"'\''"#),
        ]
    }

    /// A copy without the plain values that the text lacks.
    package func occurring(in text: String) -> KnownSecrets {
        var copy: KnownSecrets = self
        copy.plain = plain.filter { secret in text.ranges(of: secret).contains { Self.isWord($0, of: text) } }
        return copy
    }

    /// - Parameter isFreeText: false for a name or a label, in which only distinctive values count.
    package func occur(in text: String, isFreeText: Bool = true) -> Bool {
        scrubbed(text, with: "", isFreeText: isFreeText).utf8.count != text.utf8.count
    }

    package func scrubbed(_ text: String, with placeholder: String, isFreeText: Bool = true) -> String {
        var result: String = text
        // Longest first, in case one value contains another.
        let found: [String] = distinctive.union(isFreeText ? plain : []).filter { TextBytes.has($0, in: text) }
        for secret in found.sorted(by: { ($0.count, $0) > ($1.count, $1) }) where !placeholder.contains(secret) {
            let ranges = result.ranges(of: secret).filter {
                distinctive.contains(secret) || Self.isWord($0, of: result)
            }
            let offsets: [Range<Int>] = ranges.map { range in
                result.utf8.distance(
                    from: result.startIndex, to: range.lowerBound)..<result.utf8.distance(
                        from: result.startIndex, to: range.upperBound)
            }
            var bytes: [UInt8] = Array(result.utf8)
            for range in offsets.reversed() { bytes.replaceSubrange(range, with: placeholder.utf8) }
            result = String(decoding: bytes, as: UTF8.self)
        }
        return result
    }

    /// False within a longer name, a path or a host name. `-aVALUE` and `\nVALUE` count as words.
    private static func isWord(_ range: Range<String.Index>, of text: String) -> Bool {
        func continues(_ character: Character?) -> Bool {
            character.map { $0.isLetter || $0.isNumber || "_-./".contains($0) } ?? false
        }
        let before: Substring = text[..<range.lowerBound]
        let after: Substring = text[range.upperBound...]
        let begins: Bool = !continues(before.last) || [" -a", " -p", "\\n", ":-"].contains(where: before.hasSuffix)
        let endsSentence: Bool = after.first == "." && !continues(after.dropFirst().first)
        return begins && (!continues(after.first) || endsSentence)
    }
}
