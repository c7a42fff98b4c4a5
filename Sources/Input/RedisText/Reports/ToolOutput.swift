extension ServerReport {
    /// The names under which `info` keeps the output of redis-cli's modes and of `kubectl top`.
    package enum ToolField {
        /// The number of keys, if the number of those that expire is unknown.
        package static let keys = "tool_keys"
        /// The mean length of the keys' names.
        package static let nameLength = "tool_name_length"
        /// Followed by a type: `keys=500,bytes=100` or `keys=500,elements=12`, with the mean size.
        package static let typePrefix = "tool_type_"
        /// Followed by a type: `bytes=100` or `elements=12` of its largest key.
        package static let biggestPrefix = "tool_biggest_"
        /// The cores and the working set of a pod.
        package static let podCores = "tool_pod_cores"
        package static let podMemory = "tool_pod_memory"
    }
}

/// Recognises single lines of `redis-cli --cluster check`, `--bigkeys`, `--memkeys` and `kubectl top pods`.
enum ToolOutput {
    typealias Field = (name: String, value: String)
    private typealias Name = ServerReport.ToolField

    /// A line that describes one server.
    struct Row {
        var address: String?
        var pod: String?
        var fields: [Field]
    }

    static func row(_ words: [Substring]) -> Row? { masterRow(words) ?? podRow(words) }

    /// `10.0.0.7:6379 (d8273e2f...) -> 900 keys | 5461 slots | 1 slaves.`
    private static func masterRow(_ words: [Substring]) -> Row? {
        guard words.count >= 8, words[2] == "->", words[4] == "keys", words[7] == "slots", isAddress(words[0]),
            let keys = UInt64(words[3]), words[6] != "0"
        else { return nil }
        return Row(address: String(words[0]), fields: [(Name.keys, "\(keys)")])
    }

    /// `[NAMESPACE] POD [CONTAINER] 990m 7800Mi`. The pod's names are joined by a space, because the table may lack its
    /// header.
    private static func podRow(_ words: [Substring]) -> Row? {
        guard (3...5).contains(words.count), let memory = words.last, memory.hasSuffix("i"), let bytes = bytes(memory),
            words[words.count - 2].hasSuffix("m"), let millicores = UInt32(words[words.count - 2].dropLast())
        else { return nil }
        let names = words.dropLast(2)
        guard names.allSatisfy({ $0.allSatisfy { $0.isLowercase || $0.isNumber || $0 == "-" || $0 == "." } }) else {
            return nil
        }
        return Row(
            pod: names.joined(separator: " "),
            fields: [(Name.podCores, "\(Double(millicores) / 1000)"), (Name.podMemory, "\(bytes)")])
    }

    /// A line of the summary of `--bigkeys` or `--memkeys`.
    static func keyStatistic(_ words: [Substring]) -> Field? {
        guard words.count >= 6, let last = words.last else { return nil }
        func unit(_ word: Substring) -> String { word == "bytes" ? "bytes" : "elements" }
        // `Sampled 500 keys in the keyspace!`
        if words[0] == "Sampled", last == "keyspace!", UInt64(words[1]) != nil { return (Name.keys, String(words[1])) }
        // `Total key length in bytes is 6000 (avg len 12.00)`
        if words.starts(with: ["Total", "key", "length"]) { return (Name.nameLength, String(last.dropLast())) }
        // `Biggest hash found "name" has 12 fields`
        if words[0] == "Biggest", words[2] == "found", let size = UInt64(words[words.count - 2]) {
            return (Name.biggestPrefix + words[1], "\(unit(last))=\(size)")
        }
        // `500 strings with 50000 bytes (100.00% of keys, avg size 100.00)`
        guard words[2] == "with", words.suffix(3).starts(with: ["avg", "size"]), let keys = UInt64(words[0]), keys > 0
        else { return nil }
        return (Name.typePrefix + words[1].dropLast(), "keys=\(keys),\(unit(words[4]))=\(last.dropLast())")
    }

    /// The command whose output the line is from, if Rehearse has no use for that output.
    static func unusedReply(_ words: [Substring], hasMemoryStats: Bool) -> String? {
        guard let first = words.first else { return nil }
        if first.hasPrefix("id="), words.dropFirst().first?.hasPrefix("addr=") == true { return "CLIENT LIST" }
        if first.hasPrefix("cluster_state:") { return "CLUSTER INFO" }
        if words.prefix(2).contains("Sam,") { return "MEMORY DOCTOR" }
        if first == "Dave," { return "LATENCY DOCTOR" }
        if first == "NAME", words.contains("CPU%") || words.contains("CPU(%)") { return "kubectl top nodes" }
        // The second element of each entry is a Unix time.
        let isTime = words.count == 3 && words.starts(with: ["2)", "(integer)"]) && words[2].count == 10
        return isTime && !hasMemoryStats ? "SLOWLOG or LATENCY LATEST" : nil
    }

    /// Whether a word is like `10.0.0.7:6379`.
    static func isAddress(_ word: Substring) -> Bool {
        guard let colon = word.lastIndex(of: ":"), UInt16(word[colon...].dropFirst()) != nil else { return false }
        return word[..<colon].contains { $0 == "." || $0 == ":" } || word[..<colon] == "localhost"
    }

    /// Reads `7.9G` of INFO and `7800Mi` of Kubernetes, whose units are both binary.
    static func bytes(_ word: Substring) -> Double? {
        let digits = word.prefix { $0.isNumber || $0 == "." }
        let factors: [Substring: Double] = ["B": 1, "K": 0x1p10, "M": 0x1p20, "G": 0x1p30, "T": 0x1p40]
        guard let number = Double(digits), let factor = factors[word.dropFirst(digits.count).prefix(1)] else {
            return nil
        }
        return number * factor
    }
}
