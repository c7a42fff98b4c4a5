/// Restores the ASCII characters that editors, chats and JSON writers replace. Servers log no others.
enum PlainCharacters {
    /// Nil if the line needs no change.
    static func restored(in line: UnsafeBufferPointer<UInt8>) -> [UInt8]? {
        guard line.contains(where: { $0 >= 0x80 || $0 == UInt8(ascii: "\\") }) else { return nil }
        var plain: [UInt8] = []
        var cursor = ByteCursor(bytes: line)
        var copied: Int = 0
        while !cursor.isAtEnd {
            let start: Int = cursor.position
            guard cursor.next >= 0x80 || cursor.next == UInt8(ascii: "\\") else {
                cursor.position += 1
                continue
            }
            guard let ascii = readCharacter(&cursor).flatMap(replacement) else { continue }
            plain += line[copied..<start]
            plain += ascii.utf8
            copied = cursor.position
        }
        return copied == 0 ? nil : plain + line[copied...]
    }

    /// Moves past a character in UTF-8, in Windows-1252 or as an escape of JSON.
    private static func readCharacter(_ cursor: inout ByteCursor) -> UInt32? {
        let rest = cursor.bytes[cursor.position...]
        if cursor.take("\\u") {
            let digits = rest.dropFirst(2).prefix(4)
            guard digits.count == 4, let value = UInt32(String(decoding: digits, as: UTF8.self), radix: 16) else {
                return nil
            }
            cursor.position += 4
            return value
        }
        if cursor.take("\\") { return nil }
        var parser = UTF8.ForwardParser()
        var bytes = rest.makeIterator()
        if case .valid(let encoded) = parser.parseScalar(from: &bytes) {
            cursor.position += encoded.count
            return UTF8.decode(encoded).value
        }
        defer { cursor.position += 1 }
        return windowsCharacters[cursor.next] ?? UInt32(cursor.next)
    }

    private static let windowsCharacters: [UInt8: UInt32] = [
        0x91: 0x2018, 0x92: 0x2019, 0x93: 0x201C, 0x94: 0x201D, 0x96: 0x2013, 0x97: 0x2014,
    ]

    private static func replacement(of character: UInt32) -> String? {
        switch character {
        case 0x1B, 0x20...0x7E: String(UnicodeScalar(UInt8(character)))
        case 0xA0, 0x2000...0x200A, 0x202F, 0x205F, 0x3000: " "
        case 0xAD, 0x200B...0x200F, 0x2060, 0xFEFF: ""
        case 0xB4, 0x2BC, 0x2018, 0x2019: "'"
        case 0x201C...0x201E: "\""
        case 0x2010...0x2014, 0x2212: "-"
        // The full-width forms of ASCII.
        case 0xFF01...0xFF5E: String(UnicodeScalar(UInt8(character - 0xFEE0)))
        default: nil
        }
    }
}
