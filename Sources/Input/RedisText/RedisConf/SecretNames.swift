import RedisCluster

/// Recognizes the names of variables, options and settings that hold secrets.
package enum SecretNames {
    private static let directives = Set(
        RedisDirective.all.filter { $0.isSecret && $0.name != "user" }
            .flatMap { [$0.name] + [$0.alias].compactMap(\.self) })

    /// These mark a secret anywhere in a name.
    private static let parts = ["password", "passwd", "passphrase", "secret", "token", "credential", "apikey"]
    /// These mark a secret at the end of a name.
    private static let endings = ["pass", "auth", "pw", "pwd"]
    /// A name that ends with one of these describes a secret, but does not hold one.
    private static let descriptions: Set<Substring> = [
        "file", "path", "dir", "name", "user", "enabled", "type", "mode",
    ]

    package static func isDirective(_ name: String) -> Bool { directives.contains(name.lowercased()) }

    /// - Parameter value: a name that ends with "key" may hold the path of a key file instead.
    package static func isSecret(_ name: String, value: String = "") -> Bool {
        let name = name.lowercased()
        let words = name.split { !$0.isLetter }
        guard let last = words.last, !descriptions.contains(last) else { return false }
        if last == "key", words.count > 1, !value.hasPrefix("/") { return true }
        return endings.contains(where: last.hasSuffix) || parts.contains(where: name.contains)
    }

    /// Whether the value is the secret itself, and not a reference, a path or a file. A name such as `CACHE_KEY` is too
    /// vague for that, unless its value looks random.
    package static func holdsSecret(_ name: String, value: String) -> Bool {
        guard isSecret(name, value: value), !isBoolean(value), !value.dropLast().contains(where: \.isNewline),
            !["$(", "${", "{{"].contains(where: value.contains), !value.hasPrefix("/")
        else { return false }
        let looksRandom: Bool =
            value.count >= 8 && value.contains(where: \.isNumber) && value.contains(where: \.isLetter)
        return looksRandom || ["pass", "auth"].contains(where: name.lowercased().contains)
    }

    /// Whether a key of a Secret holds something harmless that belongs to the secret, such as a user's name.
    package static func isDescription(_ key: String) -> Bool {
        let last: Substring = key.lowercased().split { !$0.isLetter }.last ?? ""
        return descriptions.contains(last) || ["username", "host", "hostname", "port", "namespace"].contains(last)
    }

    package static func isBoolean(_ value: String) -> Bool {
        ["yes", "no", "true", "false", "on", "off", "0", "1"].contains(value.lowercased())
    }
}
