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

    static func isDirective(_ name: String) -> Bool { directives.contains(name.lowercased()) }

    /// - Parameter value: a name that ends with "key" may hold the path of a key file instead.
    package static func isSecret(_ name: String, value: String = "") -> Bool {
        let name = name.lowercased()
        let words = name.split { !$0.isLetter }
        guard let last = words.last, !descriptions.contains(last) else { return false }
        if last == "key", words.count > 1, !value.hasPrefix("/") { return true }
        return endings.contains(where: last.hasSuffix) || parts.contains(where: name.contains)
    }

    static func isBoolean(_ value: String) -> Bool {
        ["yes", "no", "true", "false", "on", "off", "0", "1"].contains(value.lowercased())
    }
}

/// Finds the names of variables in scripts, without following them.
enum ShellNames {
    /// The names in `$NAME`, `${NAME}` and `$(NAME)`.
    static func referenced(in text: String) -> [String] {
        text.unicodeScalars.split(separator: "$", omittingEmptySubsequences: false).dropFirst().map { rest in
            String(rest.drop { "{(#!".unicodeScalars.contains($0) }.prefix(while: isOfName))
        }.filter { !$0.isEmpty }
    }

    /// The names in `NAME=`.
    static func assigned(in text: String) -> [String] {
        text.unicodeScalars.split(separator: "=", omittingEmptySubsequences: false).dropLast().map { before in
            String(String.UnicodeScalarView(before.reversed().prefix(while: isOfName).reversed()))
        }.filter { !$0.isEmpty }
    }

    static func isOfName(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case "a"..."z", "A"..."Z", "0"..."9", "_": true
        default: false
        }
    }
}
