/// A written key whose value kubectl ignores, because the key is set again later in its mapping.
struct IgnoredKey {
    let key: String
    let location: InputLocation
    /// The later value comes from a merge key.
    let losesToMerge: Bool
}

/// The entries of one mapping as they are written, with its merge keys and repeated keys.
struct MappingKeys {
    private var written: [YAMLNode.Entry] = []
    /// The entries under each `<<`, and the number of written entries before it.
    private var merges: [(position: Int, entries: [YAMLNode.Entry])] = []
    /// Filled only for large mappings: small ones are searched linearly.
    private var seen: Set<String> = []
    private var hasRepeatedKey = false
    private static let linearSearchLimit = 12

    /// Whether it has neither merge keys nor repeated keys, so that all readers agree on it.
    var isPlain: Bool { merges.isEmpty && !hasRepeatedKey }

    /// Records a key before its value is parsed; false if the mapping has it already.
    mutating func begin(_ key: String) -> Bool {
        let isLarge = written.count >= Self.linearSearchLimit
        if isLarge, seen.isEmpty { seen.formUnion(written.map(\.key)) }
        let isNew = isLarge ? seen.insert(key).inserted : !written.contains { $0.key == key }
        if !isNew { hasRepeatedKey = true }
        return isNew
    }

    mutating func add(_ entry: YAMLNode.Entry) { written.append(entry) }

    /// Adds `<<: *base` or `<<: [*first, *second]`, where the first mapping wins.
    mutating func merge(_ value: YAMLNode) throws(YAMLProblem) {
        var mappings = [value]
        if case .sequence(let elements) = value.content { mappings = elements }
        var entries: [YAMLNode.Entry] = []
        var keys: Set<String> = []
        for mapping in mappings {
            guard case .mapping(let more) = mapping.content else {
                throw YAMLProblem(cause: .merge, location: mapping.location)
            }
            entries += more.filter { keys.insert($0.key).inserted }
        }
        merges.append((written.count, entries))
    }

    /// By the specification: a written key wins over a merged one.
    var standardEntries: [YAMLNode.Entry] {
        guard !merges.isEmpty else { return written }
        var keys = Set(written.map(\.key))
        return written + merges.flatMap(\.entries).filter { keys.insert($0.key).inserted }
    }

    /// As kubectl reads it: the last value of a key wins, whether it is written or merged. Also returns the written
    /// entries that lose.
    var kubectlEntries: (entries: [YAMLNode.Entry], ignored: [IgnoredKey]) {
        var kept: [YAMLNode.Entry] = []
        var merged: [YAMLNode.Entry] = []
        var ignored: [IgnoredKey] = []
        var isWinnerMerged: [String: Bool] = [:]
        var pending = merges
        // Walk backwards, so that the first value found for a key is the one that wins.
        for index in (0...written.count).reversed() {
            while let last = pending.last, last.position == index {
                pending.removeLast()
                for entry in last.entries.reversed() where isWinnerMerged[entry.key] == nil {
                    isWinnerMerged[entry.key] = true
                    merged.append(entry)
                }
            }
            guard index > 0 else { break }
            let entry = written[index - 1]
            if let isMerged = isWinnerMerged[entry.key] {
                ignored.append(IgnoredKey(key: entry.key, location: entry.keyLocation, losesToMerge: isMerged))
            } else {
                isWinnerMerged[entry.key] = false
                kept.append(entry)
            }
        }
        return (Array((merged + kept).reversed()), ignored.reversed())
    }
}
