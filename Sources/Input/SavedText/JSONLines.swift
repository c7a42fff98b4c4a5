import YAML

/// Handles JSON extensions that YAML can't parse: comments with slashes, and concatenated objects.
struct JSONLines {
    private var quote: UInt8?
    private var isInComment = false
    private var depth = 0
    private var hasDocument = false

    /// Whether a text is JSON that may need this handling: it begins with a bracket or a comment, and has no `---` line
    /// that marks it as YAML.
    static func isJSON(_ text: String) -> Bool {
        var text = text
        let first = text.withUTF8 { bytes in bytes.first { $0 != 32 && $0 != 9 && $0 != 10 } }
        guard first == UInt8(ascii: "{") || first == UInt8(ascii: "[") || first == UInt8(ascii: "/") else {
            return false
        }
        return !TextBytes.has("\n---", in: text)
    }

    mutating func edit(_ line: Substring) -> EditedLine? {
        var comments: [Range<Int>] = []
        var begins = false
        let bytes = Array(line.utf8)
        var index = 0
        // In Unicode scalars.
        var column = 0
        var start: Int? = isInComment ? 0 : nil
        while index < bytes.count {
            let byte = bytes[index]
            let next = index + 1 < bytes.count ? bytes[index + 1] : 0
            if byte & 0xC0 == 0x80 {
                index += 1
                continue
            }
            if let first = start {
                if byte == UInt8(ascii: "*"), next == UInt8(ascii: "/") {
                    comments.append(first..<column + 2)
                    start = nil
                    index = index + 1
                    column = column + 1
                }
            } else if let open = quote {
                if byte == open { quote = nil }
                if byte == UInt8(ascii: "\\"), next & 0x80 == 0 {
                    index = index + 1
                    column = column + 1
                }
            } else if byte == UInt8(ascii: "/"), next == UInt8(ascii: "*") {
                start = column
                index = index + 1
                column = column + 1
            } else if byte == UInt8(ascii: "/"), next == UInt8(ascii: "/"), index == 0 || bytes[index - 1] != 58 {
                comments.append(column..<line.unicodeScalars.count)
                break
            } else if byte == UInt8(ascii: "#"), index == 0 || bytes[index - 1] == 32 {
                break
            } else {
                if depth == 0, hasDocument, index == 0, byte == 0x7B || byte == 0x5B { begins = true }
                read(byte)
            }
            index = index + 1
            column = column + 1
        }
        isInComment = start != nil
        if let first = start { comments.append(first..<line.unicodeScalars.count) }
        guard begins || !comments.isEmpty else { return nil }
        var edited = EditedLine(line)
        for comment in comments { edited.replace(comment, by: String(repeating: " ", count: comment.count)) }
        if begins { edited.replace(0..<0, by: "--- ") }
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
