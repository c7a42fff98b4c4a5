import FoundationEssentials
package import SavedText

/// The lines of CLUSTER NODES in pasted text: below a prompt, in a JSON string with `\n`, in a table, or from several
/// nodes in a row.
package struct PastedListing {
    /// One line per node. All other lines are blank, which preserves the line numbers for messages.
    package let text: String
    /// The one-based number of the first line with a node.
    let first: Int
    /// Set if the text has the output of more than one server. The one-based line is the one that lists a node again
    /// with a different state (the same cluster), or else flags a second node as `myself`.
    private(set) var otherView: (line: Int, isOfSameCluster: Bool)?
    /// The lines that are flagged `myself`, of every view.
    private(set) var ownLines: [String] = []
    private let path: String
    /// The whole listing was on one line, separated by `\n`.
    private let isEscaped: Bool

    /// The positions of the fields in a line of CLUSTER NODES.
    private enum Field {
        static let id = 0
        static let address = 1
        static let flags = 2
        static let master = 3
        static let configEpoch = 6
        static let linkState = 7
        static let firstSlot = 8
    }

    package init(_ file: SourceFile) {
        path = file.path
        let escaped = Self.escaped(file.lines)
        isEscaped = escaped != nil
        let lines = ClusterCheckText.listing(file.lines) ?? escaped ?? file.lines
        let nodeLines = NodeLines(lines)
        // If a node is listed several times, the line with the latest epoch wins.
        var latestByID: [Substring: (line: Int, epoch: UInt64, state: [String])] = [:]
        var outputLines: [Substring] = []
        var hasMyself = false
        var peerAddresses: [Substring: Substring] = [:]
        for (lineIndex, rawLine) in lines.enumerated() {
            outputLines.append("")
            let continuesEarlierNode = nodeLines.nodes[lineIndex] == nil && nodeLines.usedLines.contains(lineIndex)
            if continuesEarlierNode { continue }
            let unquotedLine = Self.unquoted(rawLine)
            // In a wrapped listing the slots may be on the next line.
            let isContinued =
                nodeLines.usedLines.contains(lineIndex + 1) && (lineIndex + 1 < lines.count)
                && nodeLines.nodes[lineIndex + 1] == nil
            let recovered = nodeLines.nodes[lineIndex]?[...] ?? unquotedLine
            let line = NodeLines.isPlain(unquotedLine) && !isContinued ? unquotedLine : recovered
            let words = line.split(whereSeparator: \.isWhitespace)
            // nodes.conf ends with a line that begins with "vars".
            guard let id = words.first, (Self.isID(id) && words.count > 1) || id == "vars" else { continue }
            func field(_ index: Int) -> Substring { index < words.count ? words[index] : "" }
            let epoch = UInt64(field(Field.configEpoch)) ?? 0
            let flags = field(Field.flags)
            let isMyself = flags.hasPrefix("myself")
            let state = Self.state(words)
            if isMyself { ownLines.append(String(line)) }
            if field(Field.linkState) == "connected", flags == "master" || flags == "slave" {
                peerAddresses[id] = words[Field.address]
            }
            if let earlier = latestByID[id] {
                if earlier.state != state, otherView?.isOfSameCluster != true {
                    otherView = (line: lineIndex + 1, isOfSameCluster: true)
                }
                guard epoch > earlier.epoch else { continue }
                outputLines[earlier.line] = ""
            } else if isMyself {
                if hasMyself, otherView == nil { otherView = (line: lineIndex + 1, isOfSameCluster: false) }
                hasMyself = true
            }
            latestByID[id] = (lineIndex, epoch, state)
            outputLines[lineIndex] = line
        }
        first = (outputLines.firstIndex { !$0.isEmpty } ?? 0) + 1
        text = outputLines.map { Self.withAddressFromPeer($0, peerAddresses) }.joined(separator: "\n")
    }

    /// A restarted server keeps its old address in its own line, so the address in another server's view is better.
    private static func withAddressFromPeer(_ line: Substring, _ addresses: [Substring: Substring]) -> String {
        var words = line.split(whereSeparator: \.isWhitespace)
        guard words.count > Field.flags, words[Field.flags].hasPrefix("myself"),
            let address = addresses[words[Field.id]], address != words[Field.address]
        else { return String(line) }
        words[Field.address] = address
        return words.joined(separator: " ")
    }

    func location(ofLine line: Int, column: Int) -> InputLocation {
        .file(path, line: isEscaped ? 1 : line, column: isEscaped ? 1 : column)
    }

    /// Splits a quoted string at its escaped line breaks; nil if the file has real lines.
    private static func escaped(_ lines: [Substring]) -> [Substring]? {
        let escaped = lines.filter { $0.contains("\\n") && words(of: $0).count > Field.linkState }
        guard escaped.count == 1, !lines.contains(where: { !$0.contains("\\n") && isNode($0) }) else { return nil }
        return escaped[0].replacing("\\r", with: "").components(separatedBy: "\\n").map { $0[...] }
    }

    /// A node's role and slots, without the fields that differ between observers.
    private static func state(_ words: [Substring]) -> [String] {
        guard words.count > Field.linkState else { return [] }
        let flags = words[Field.flags].split(separator: ",").filter { $0 != "myself" && $0 != "fail?" }
        // Slots in brackets are being migrated.
        let slots = words[Field.firstSlot...].filter { !$0.hasPrefix("[") }.map(String.init)
        return [flags.joined(separator: ","), String(words[Field.master])] + slots
    }

    /// Whether a file contains the output of CLUSTER NODES.
    package static func isOne(_ file: SourceFile) -> Bool {
        if TextBytes.has("connected", in: file.text) {
            let isPlain = file.lines.contains { line in
                isNode(line) || TextBytes.has("\\n", in: String(line)) && isNode(line.prefix { $0 != "\\" })
            }
            if isPlain || !NodeLines(file.lines).nodes.isEmpty { return true }
        }
        return TextBytes.has("slots:", in: file.text) && ClusterCheckText.listing(file.lines) != nil
    }

    /// Whether all node lines are indented, as in a nodes.conf inside a ConfigMap.
    package static func isWithinText(_ file: SourceFile) -> Bool {
        !file.lines.contains { isNode($0) && $0.first?.isWhitespace == false }
    }

    /// The file's lines, with the node lines blanked.
    package static func others(_ file: SourceFile) -> [Substring] {
        let usedLines = NodeLines(file.lines).usedLines
        return file.lines.enumerated().map { number, line in
            usedLines.contains(number) || isNode(line) || line.hasPrefix("vars ") ? "" : line
        }
    }

    /// Whether a line has an ID, an address with a port, and flags.
    private static func isNode(_ line: Substring) -> Bool {
        // Splitting every long line of a manifest would take longer than parsing it.
        guard line.utf8.count > 60, TextBytes.has(":", in: String(line)) else { return false }
        let words = words(of: line)
        guard words.count > Field.linkState, isID(words[Field.id]), words[Field.address].contains(":") else {
            return false
        }
        return ["master", "slave", "replica", "noflags", "handshake", "noaddr"].contains {
            words[Field.flags].contains($0)
        }
    }

    /// Whether a word is a node id, possibly truncated.
    static func isID(_ word: Substring) -> Bool { word.count > 30 && word.allSatisfy(\.isHexDigit) }

    private static func words(of line: Substring) -> [Substring] {
        unquoted(line).split(whereSeparator: \.isWhitespace)
    }

    private static func unquoted(_ line: Substring) -> Substring {
        var line = line
        // Mail quotes lines with `>`.
        while let character = line.first, "\"'> ".contains(character) { line = line.dropFirst() }
        while let character = line.last, character == "\"" || character == "'" || character == "," {
            line = line.dropLast()
        }
        return line
    }
}
