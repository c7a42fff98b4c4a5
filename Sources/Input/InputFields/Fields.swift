package import SavedText

/// Reads one mapping of a Rehearse file strictly: an unknown key is an error with a suggestion. Keys ignore case and
/// word separators (`nodeTimeout`, `node_timeout`, `Node timeout`).
///
/// Ask for each supported key, and then call `finish()`, which reports the keys that nobody asked for.
package final class Fields {
    package let node: YAMLNode
    /// The mapping's name in messages: "spec", "the network section".
    package let noun: String
    package let log: DiagnosticLog
    private let entries: [YAMLNode.Entry]
    /// The keys that readers asked for, from which suggestions are taken.
    private var knownKeys: [String] = []
    /// The index of each key, as written and as normalised.
    private var positions: [String: Int] = [:]
    private var normalisedPositions: [String: Int] = [:]
    /// The keys that were read, as written, by their normalised form.
    private var spellingsRead: [String: String] = [:]

    /// Nil, with an error logged, if the node is not a mapping.
    package init?(_ node: YAMLNode, _ noun: String, _ log: DiagnosticLog) {
        guard let entries = node.entries else {
            log.error(
                at: node.location, "\(node.displayName) as \(noun)", "a mapping of keys and values is needed",
                instead: "write key: value lines under it")
            return nil
        }
        self.node = node
        self.noun = noun
        self.log = log
        self.entries = entries
        // In reverse, so that the first of several equal keys wins.
        for (index, entry) in entries.enumerated().reversed() {
            positions[entry.key] = index
            normalisedPositions[Spelling.plain(entry.key)] = index
        }
    }

    /// The entry for a key. If several match, the exact spelling wins.
    private func entry(_ key: String) -> YAMLNode.Entry? {
        if !knownKeys.contains(key) { knownKeys.append(key) }
        let normalisedKey = Spelling.plain(key)
        guard let position = positions[key] ?? normalisedPositions[normalisedKey] else { return nil }
        spellingsRead[normalisedKey] = entries[position].key
        return entries[position]
    }

    /// The value under a key; null counts as absent.
    package func take(_ key: String) -> YAMLNode? {
        guard let value = entry(key)?.value, !value.isNull else { return nil }
        return value
    }

    /// The value under a required key.
    package func require(_ key: String, _ why: String, instead: String) -> YAMLNode? {
        if let value = take(key) { return value }
        log.error(at: node.location, "no \"\(key)\" in \(noun)", why, instead: instead)
        return nil
    }

    package func section(_ key: String, _ noun: String) -> Fields? {
        take(key).flatMap { Fields($0, noun, log) }
    }

    /// The first entry whose key is one of `keys`, spelled as in `keys`. All of them count as known.
    package func firstKey(among keys: [String]) -> YAMLNode.Entry? {
        let present = keys.compactMap { key in entry(key).map { (key: key, position: positions[$0.key] ?? 0) } }
        guard let first = present.min(by: { $0.position < $1.position }) else { return nil }
        let firstEntry = entries[first.position]
        return YAMLNode.Entry(key: first.key, keyLocation: firstEntry.keyLocation, value: firstEntry.value)
    }

    /// The keys in canonical spelling: `restartAfter` for `restart-after` or `Restart after`.
    package var keys: [String] { entries.map { Fields.camelCased($0.key) } }

    private static func camelCased(_ key: String) -> String {
        let words = key.split { " -_".contains($0) }.map { word in
            word.contains { $0.isLowercase } ? String(word) : word.lowercased()
        }
        guard let first = words.first else { return key }
        return first.prefix(1).lowercased() + first.dropFirst()
            + words.dropFirst().map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
    }

    /// Logs every key that was not read.
    package func finish() {
        for entry in entries where spellingsRead[Spelling.plain(entry.key)] != entry.key {
            // Finding a suggestion is expensive.
            guard !log.isFull else {
                log.omit()
                continue
            }
            let key = YAMLNode.shortened(entry.key)
            if let otherSpelling = spellingsRead[Spelling.plain(entry.key)] {
                log.error(
                    at: entry.keyLocation,
                    "the key \"\(key)\" together with \"\(YAMLNode.shortened(otherSpelling))\" in \(noun)",
                    "both are spellings of the same key", instead: "delete one")
                continue
            }
            log.error(
                at: entry.keyLocation, "unknown key \"\(key)\" in \(noun)",
                "it may be misspelt, and would have no effect",
                instead: Suggestion.sentence(for: entry.key, among: knownKeys, noun: "key"))
        }
    }
}

/// Scalars in Rehearse's own files.
extension Fields {
    package func text(_ key: String) -> String? {
        guard let node = take(key) else { return nil }
        return Scalars.text(node, key, log)
    }

    package func boolean(_ key: String) -> Bool? {
        guard let node = take(key) else { return nil }
        return Scalars.boolean(node, key, log)
    }

    package func count(_ key: String, in range: ClosedRange<Int>) -> Int? {
        guard let node = take(key) else { return nil }
        return Scalars.count(node, key, in: range, log)
    }

    package func choice<Value: RawRepresentable & CaseIterable>(_ key: String, _ type: Value.Type) -> Value?
    where Value.RawValue == String {
        guard let node = take(key) else { return nil }
        return Scalars.choice(node, key, type, log)
    }

    /// A choice with its source location, for values that may later conflict with the rest of the model.
    package func choiceWithLocation<Value: RawRepresentable & CaseIterable>(
        _ key: String, _ type: Value.Type
    ) -> (value: Value, location: InputLocation)? where Value.RawValue == String {
        guard let node = take(key), let value = Scalars.choice(node, key, type, log) else { return nil }
        return (value, node.location)
    }

    /// A mapping of names to scalars, in order; empty, with an error logged, if the value is something else.
    package func texts(_ key: String, _ why: String, instead: String) -> [(
        key: String, text: String, location: InputLocation
    )] {
        guard let node = take(key) else { return [] }
        guard let entries = node.entries else {
            log.error(at: node.location, "\(node.displayName) as \(key)", why, instead: instead)
            return []
        }
        return entries.compactMap { entry in
            Scalars.text(entry.value, entry.key, log).map { (entry.key, $0, entry.value.location) }
        }
    }
}

extension YAMLNode {
    /// The value under a key, ignoring case and word separators.
    package subscript(alike key: String) -> YAMLNode? {
        self[key] ?? entries?.first { Spelling.plain($0.key) == Spelling.plain(key) }?.value
    }
}
