/// Handles JSON extensions that YAML can't parse: comments with slashes, and concatenated objects.
struct JSONLines {
    // The scanner's state at the end of the previous line.
    private var quote: UInt8?
    private var isInComment = false
    /// The number of open brackets.
    private var depth = 0
    /// A top-level value has ended, so another one begins a new document.
    private var hasDocument = false

    /// Whether a text is JSON that may need this handling: it begins with a bracket or a comment, and has no `---` line
    /// that marks it as YAML.
    static func isJSON(_ text: String) -> Bool {
        var text = text
        let first = text.withUTF8 { bytes in bytes.first { !$0.isSpaceOrTab && $0 != .lineFeed } }
        guard first == UInt8(ascii: "{") || first == UInt8(ascii: "[") || first == UInt8(ascii: "/") else {
            return false
        }
        return !TextBytes.has("\n---", in: text)
    }

    /// Replaces comments with spaces, and puts `---` before each further top-level value. Call it for every line, in
    /// order. Nil if the line needs no change.
    mutating func edit(_ line: Substring) -> EditedLine? {
        var comments: [Range<Int>] = []
        var beginsDocument = false
        let bytes = Array(line.utf8)
        var index = 0
        // In Unicode scalars.
        var column = 0
        var commentStart: Int? = isInComment ? 0 : nil
        while index < bytes.count {
            let byte = bytes[index]
            let next = index + 1 < bytes.count ? bytes[index + 1] : 0
            if UTF8.isContinuation(byte) {
                index += 1
                continue
            }
            let previous: UInt8? = index > 0 ? bytes[index - 1] : nil
            var length = 1
            if let first = commentStart {
                if byte == UInt8(ascii: "*"), next == UInt8(ascii: "/") {
                    comments.append(first..<column + 2)
                    commentStart = nil
                    length = 2
                }
            } else if let open = quote {
                if byte == open { quote = nil }
                if byte == UInt8(ascii: "\\"), UTF8.isASCII(next) { length = 2 }
            } else if byte == UInt8(ascii: "/"), next == UInt8(ascii: "*") {
                commentStart = column
                length = 2
            } else if byte == UInt8(ascii: "/"), next == UInt8(ascii: "/"), previous != UInt8(ascii: ":") {
                // After a colon, the slashes would be part of a URL.
                comments.append(column..<line.unicodeScalars.count)
                break
            } else if byte == UInt8(ascii: "#"), previous == nil || previous == .space {
                break
            } else {
                if depth == 0, hasDocument, index == 0, "{[".utf8.contains(byte) { beginsDocument = true }
                read(byte)
            }
            index += length
            column += length
        }
        isInComment = commentStart != nil
        if let first = commentStart { comments.append(first..<line.unicodeScalars.count) }
        guard beginsDocument || !comments.isEmpty else { return nil }
        var edited = EditedLine(line)
        for comment in comments { edited.replace(comment, by: String(repeating: " ", count: comment.count)) }
        if beginsDocument { edited.replace(0..<0, by: "--- ") }
        return edited
    }

    private mutating func read(_ byte: UInt8) {
        switch byte {
        case UInt8(ascii: "\""): quote = byte
        case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
        case UInt8(ascii: "}"), UInt8(ascii: "]"):
            depth -= 1
            if depth == 0 { hasDocument = true }
        default: break
        }
    }
}
