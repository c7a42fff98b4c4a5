import SavedText

/// Recovers the lines of CLUSTER NODES from a copy that is numbered, bulleted, in a table, CSV, or wrapped at any
/// width. It first looks for a whole node in each line. If other lines remain, it tries joining them as wrapped text.
struct NodeLines {
    /// Each node as CLUSTER NODES prints it, by the zero-based index of its first line.
    private(set) var nodes: [Int: String] = [:]
    /// The zero-based indices of the lines that belong to a node.
    private(set) var usedLines: Set<Int> = []

    /// The number of hexadecimal digits in a node ID.
    private static let idLength: Int = 40
    /// The most lines that are unwrapped, enough for `CLUSTER NODES` of thousands of servers.
    private static let maxLines = 100_000

    init(_ lines: [Substring]) {
        guard lines.count <= Self.maxLines else { return }
        // A shorter line has no room for a node ID and an address.
        for (number, line) in lines.enumerated() where line.utf8.count >= 48 {
            guard let start = Self.startOfID(in: line), let node = Self.node(line[start...]) else { continue }
            nodes[number] = node
            usedLines.insert(number)
        }
        // A wrapped node would leave a line that is no node.
        if lines.indices.allSatisfy({ usedLines.contains($0) || lines[$0].isEmpty }) { return }
        if let wrapped = Self.wrapped(lines, known: nodes) { (nodes, usedLines) = wrapped }
    }

    // MARK: One line

    /// Finds a sequence of exactly 40 hexadecimal digits.
    private static func startOfID(in line: Substring) -> Substring.Index? {
        TextBytes.startOfHexDigits(idLength, in: line)
    }

    private static func isHex(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "0"..."9", "a"..."f", "A"..."F": true
        default: false
        }
    }

    private static let flagNames: Set<String> = [
        "myself", "master", "slave", "replica", "fail", "fail?", "handshake", "noaddr", "nofailover", "noflags",
    ]

    /// Whether a line is as CLUSTER NODES prints it.
    static func isPlain(_ line: Substring) -> Bool {
        let words = line.split { $0.isWhitespace }
        guard words.count > 7, words[0].count == idLength, words[0].allSatisfy({ $0.isHexDigit && !$0.isUppercase })
        else {
            return false
        }
        let flags = words[2].split(separator: ",")
        let linkState = words[7]
        return flags.allSatisfy { flagNames.contains(String($0)) } && ["connected", "disconnected"].contains(linkState)
    }

    /// Normalises `ID ADDRESS FLAGS MASTER PING PONG EPOCH LINK SLOTS...`, written with any separators. Nil if the text
    /// is not a node.
    static func node(_ text: Substring) -> String? {
        let words = text.split(whereSeparator: isSeparator).map(String.init)
        guard words.count > 6, words[1].contains(":") else { return nil }
        var index = 2
        // The hostname and the other fields that 7.0 prints after the address.
        while index < words.count, !flagNames.contains(words[index]), index < 8 { index += 1 }
        let address = words[1..<index].joined(separator: ",")
        let flagsStart = index
        while index < words.count, flagNames.contains(words[index]) { index += 1 }
        guard index > flagsStart, index < words.count else { return nil }
        let flags = words[flagsStart..<index].joined(separator: ",")
        var master = "-"
        // The master field is an ID or a hyphen, but spreadsheets drop the hyphen.
        if words[index] == "-" || (words[index].count == idLength && words[index].allSatisfy(\.isHexDigit)) {
            master = words[index].lowercased()
            index += 1
        }
        // PING, PONG and EPOCH, then the link state, then the slots. The slice keeps the indices of `words`.
        let rest = words[index...]
        guard rest.count > 3, rest.prefix(3).allSatisfy({ UInt64($0) != nil }),
            ["connected", "disconnected"].contains(rest[index + 3]), rest.dropFirst(4).allSatisfy(isSlots)
        else { return nil }
        return ([words[0].lowercased(), address, flags, master] + rest).joined(separator: " ")
    }

    private static func isSeparator(_ character: Character) -> Bool {
        // Most of a line is hexadecimal digits, and Unicode properties are slow to look up.
        if let byte = character.asciiValue, isHex(byte) { return false }
        return character.isWhitespace || "|│┃║;,\"'`".contains(character)
    }

    /// Whether a word is a slot, a range of slots, or a migration in brackets.
    private static func isSlots(_ word: String) -> Bool {
        if word.hasPrefix("[") { return word.hasSuffix("]") }
        let ends = word.split(separator: "-", omittingEmptySubsequences: false).map { Int($0) ?? -1 }
        return ends.count < 3 && ends.allSatisfy { (0..<16_384).contains($0) } && ends[0] <= ends[ends.count - 1]
    }

    // MARK: Wrapped lines

    /// Reads the lines as wrapped text. Nil if no node continues on the next line, or if this yields fewer nodes than
    /// `known`, those found in single lines.
    private static func wrapped(
        _ lines: [Substring], known: [Int: String]
    ) -> (nodes: [Int: String], usedLines: Set<Int>)? {
        let unquoted = lines.map { line in line.hasPrefix("> ") ? line.dropFirst(2) : line }
        let starts = unquoted.indices.filter { beginsNode(unquoted[$0...]) }
        guard !starts.isEmpty else { return nil }
        var nodes: [Int: String] = [:]
        var usedLines: Set<Int> = []
        var isWrapped = false
        let ends = zip(starts, starts.dropFirst() + [unquoted.count]).map { start, next in
            unquoted[start..<next].firstIndex {
                $0.allSatisfy(\.isWhitespace) || PastedLines.isPrompt($0) || $0.hasPrefix("vars ")
            } ?? next
        }
        let wrapWidth = zip(starts, ends).map { start, end in unquoted[start..<end].map(\.count).max() ?? 0 }.max() ?? 0
        for (start, end) in zip(starts, ends) {
            guard let (node, last) = node(of: unquoted[start..<end], wrapWidth) else { continue }
            nodes[start] = node
            usedLines.formUnion(start...last)
            if last > start { isWrapped = true }
        }
        return isWrapped && nodes.count >= known.count ? (nodes, usedLines) : nil
    }

    /// Whether these lines begin with an id and an address, which a narrow window may also have wrapped.
    private static func beginsNode(_ lines: ArraySlice<Substring>) -> Bool {
        guard let first = lines.first?.utf8.first, isHex(first) else { return false }
        var leadingText = ""
        for line in lines.prefix(60) where leadingText.count < 80 { leadingText += line.filter { !$0.isWhitespace } }
        let id = leadingText.prefix(idLength)
        guard id.count == idLength, id.allSatisfy(\.isHexDigit) else { return false }
        let host = leadingText.dropFirst(idLength).prefix { $0.isHexDigit || $0 == "." }
        guard leadingText.dropFirst(idLength + host.count).first == ":" else { return false }
        // No address, an IPv4 address, or the first group of an IPv6 address.
        return host.isEmpty || host.count { $0 == "." } == 3 || host.count < 5
    }

    /// Joins as many of the lines as form a node, and returns it with the index of its last line. Terminals wrap
    /// anywhere and mail wraps between words, so several ways of joining are tried.
    private static func node(of lines: ArraySlice<Substring>, _ wrapWidth: Int) -> (String, last: Int)? {
        // The separator after a line: a space unless the line is full, always a space, or nothing.
        let separators: [(Substring) -> String] = [{ $0.count >= wrapWidth ? "" : " " }, { _ in " " }, { _ in "" }]
        for end in lines.indices.reversed() {
            for separator in separators {
                var text = ""
                for index in lines.startIndex...end {
                    text += lines[index]
                    if index < end { text += separator(lines[index]) }
                }
                if let node = node(text[...]) { return (node, end) }
            }
            if end - lines.startIndex > 400 { return nil }
        }
        return nil
    }
}
