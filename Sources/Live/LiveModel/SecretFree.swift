import RedisCluster

/// Strips passwords and API server bookkeeping from a Kubernetes object. It stays visible that a password is set.
enum SecretFree {
    static let replacement = "replaced-by-rehearse"

    private static let directives = Set(
        RedisDirective.all.filter { $0.isSecret && $0.name != "user" }
            .flatMap { [$0.name] + [$0.alias].compactMap(\.self) })

    static func object(_ object: [String: Any]) -> [String: Any] {
        var object = object
        if var metadata = object["metadata"] as? [String: Any] {
            metadata["managedFields"] = nil
            if var notes = metadata["annotations"] as? [String: Any] {
                // It repeats the object as it was written.
                notes["kubectl.kubernetes.io/last-applied-configuration"] = nil
                metadata["annotations"] = notes
            }
            object["metadata"] = metadata
        }
        return object.mapValues(cleaned)
    }

    private static func cleaned(_ value: Any) -> Any {
        switch value {
        case let text as String: return self.text(text)
        case let list as [Any]: return words(list)
        case var fields as [String: Any]:
            if let name = fields["name"] as? String, fields["value"] is String, isSecret(variable: name) {
                fields["value"] = replacement
            }
            return fields.mapValues(cleaned)
        default: return value
        }
    }

    private static func isSecret(variable name: String) -> Bool {
        ["PASS", "SECRET", "TOKEN", "AUTH"].contains(where: name.uppercased().contains)
    }

    /// A word after which a secret comes: `requirepass`, `--requirepass`, and `-a` of redis-cli.
    private static func announces(_ word: String, toClient isClient: Bool) -> Bool {
        if isClient, ["-a", "--pass"].contains(word) { return true }
        return directives.contains((word.hasPrefix("--") ? String(word.dropFirst(2)) : word).lowercased())
    }

    /// Whether the word is a literal value rather than a variable reference.
    private static func isTold(_ word: String) -> Bool { !word.isEmpty && !word.contains { "$%".contains($0) } }

    private static func callsClient(_ text: String) -> Bool {
        text.contains("redis-cli") || text.contains("valkey-cli")
    }

    /// A command, word by word.
    private static func words(_ list: [Any]) -> [Any] {
        let isClient = list.contains { ($0 as? String).map(callsClient) ?? false }
        var isNext = false
        return list.map { element in
            guard let word = element as? String else { return cleaned(element) }
            defer { isNext = announces(word, toClient: isClient) }
            return isNext && isTold(word) ? replacement : text(word)
        }
    }

    private static func text(_ text: String) -> String {
        text.split(separator: "\n", omittingEmptySubsequences: false).map { line(String($0)) }.joined(separator: "\n")
    }

    private static func line(_ line: String) -> String {
        var words = line.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
        guard words.count > 1 else { return line }
        let isUser = words.first { !$0.isEmpty } == "user"
        let isClient = callsClient(line)
        var isNext = false
        for index in words.indices where !words[index].isEmpty {
            let word = words[index]
            // `user NAME on >PASSWORD`, or its hash.
            if isNext && isTold(word) || isUser && index > 1 && (word.hasPrefix(">") || word.hasPrefix("#")) {
                words[index] = (isNext ? "" : String(word.prefix(1))) + replacement
            }
            isNext = announces(word, toClient: isClient)
        }
        return words.joined(separator: " ")
    }
}
