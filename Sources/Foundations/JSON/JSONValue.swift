/// A value of JSON (RFC 8259). Objects keep their order and numbers their digits.
package enum JSONValue: Sendable {
    case null
    case boolean(Bool)
    case number(String)
    case text(String)
    case list([JSONValue])
    case object([(name: String, value: JSONValue)])
    /// A list whose elements are created as they are written, one on each line, so that a million of them need no
    /// memory. The parser never returns it.
    case rows(count: Int, row: @Sendable (Int) -> JSONValue)

    /// Whether it is neither an object nor a list.
    package var isScalar: Bool {
        switch self {
        case .null, .boolean, .number, .text: true
        case .list, .object, .rows: false
        }
    }
}

/// A syntax error in JSON, with its byte position from 1.
package struct JSONSyntaxError: Error, Equatable {
    package var what: String
    package var column: Int
}

extension JSONValue {
    /// The maximum nesting: deeper than any recording or result, and shallow enough for any stack.
    static let maxDepth = 32

    package init(parsing bytes: ArraySlice<UInt8>) throws(JSONSyntaxError) {
        var parser = JSONParser(bytes)
        self = try parser.document()
    }
}

/// A recursive descent parser. Each method parses the construct of its name at `position`, and advances past it.
private struct JSONParser {
    private let bytes: ArraySlice<UInt8>
    private var position: Int

    init(_ bytes: ArraySlice<UInt8>) {
        self.bytes = bytes
        position = bytes.startIndex
    }

    private var nextByte: UInt8? { position < bytes.endIndex ? bytes[position] : nil }

    private func syntaxError(_ what: String) -> JSONSyntaxError {
        JSONSyntaxError(what: what, column: position - bytes.startIndex + 1)
    }

    private mutating func skipWhitespace() {
        // Space, tab, carriage return and line feed.
        while let byte = nextByte, byte == 0x20 || byte == 0x09 || byte == 0x0D || byte == 0x0A { position += 1 }
    }

    /// Skips white space, and then the character if it is next. Returns whether it was.
    private mutating func consume(_ byte: Character) -> Bool {
        skipWhitespace()
        guard let expected = byte.asciiValue, nextByte == expected else { return false }
        position += 1
        return true
    }

    mutating func document() throws(JSONSyntaxError) -> JSONValue {
        let value = try value(depth: 0)
        skipWhitespace()
        guard nextByte == nil else { throw syntaxError("unexpected text after the JSON value") }
        return value
    }

    private mutating func value(depth: Int) throws(JSONSyntaxError) -> JSONValue {
        guard depth < JSONValue.maxDepth else {
            throw syntaxError("JSON nested deeper than \(JSONValue.maxDepth) levels")
        }
        skipWhitespace()
        switch nextByte {
        case nil: throw syntaxError("the JSON ends too early")
        case UInt8(ascii: "{"): return try object(depth)
        case UInt8(ascii: "["): return try list(depth)
        case UInt8(ascii: "\""): return .text(try string())
        case UInt8(ascii: "t"): return try literal("true", .boolean(true))
        case UInt8(ascii: "f"): return try literal("false", .boolean(false))
        case UInt8(ascii: "n"): return try literal("null", .null)
        default: return try number()
        }
    }

    private mutating func literal(_ text: String, _ value: JSONValue) throws(JSONSyntaxError) -> JSONValue {
        guard bytes[position...].starts(with: text.utf8) else { throw syntaxError("no JSON value starts here") }
        position += text.utf8.count
        return value
    }

    private mutating func number() throws(JSONSyntaxError) -> JSONValue {
        let start = position
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        while let byte = nextByte, digits.contains(byte) || "+-.eE".utf8.contains(byte) { position += 1 }
        let text = String(decoding: bytes[start..<position], as: UTF8.self)
        guard Double(text) != nil else {
            position = start
            throw syntaxError("no JSON value starts here")
        }
        return .number(text)
    }

    private mutating func list(_ depth: Int) throws(JSONSyntaxError) -> JSONValue {
        position += 1
        var values: [JSONValue] = []
        if consume("]") { return .list(values) }
        repeat { values.append(try value(depth: depth + 1)) } while consume(",")
        guard consume("]") else { throw syntaxError("a comma or ] is expected") }
        return .list(values)
    }

    private mutating func object(_ depth: Int) throws(JSONSyntaxError) -> JSONValue {
        position += 1
        var members: [(name: String, value: JSONValue)] = []
        if consume("}") { return .object(members) }
        repeat {
            skipWhitespace()
            guard nextByte == UInt8(ascii: "\"") else { throw syntaxError("a name in quotes is expected") }
            let name = try string()
            guard consume(":") else { throw syntaxError("a colon is expected") }
            members.append((name, try value(depth: depth + 1)))
        } while consume(",")
        guard consume("}") else { throw syntaxError("a comma or } is expected") }
        return .object(members)
    }

    private mutating func string() throws(JSONSyntaxError) -> String {
        position += 1
        var text: [UInt8] = []
        while let byte = nextByte {
            position += 1
            switch byte {
            case UInt8(ascii: "\""): return String(decoding: text, as: UTF8.self)
            case UInt8(ascii: "\\"): text.append(contentsOf: String(try escape()).utf8)
            case 0..<0x20: throw syntaxError("a control character within a string")
            default: text.append(byte)
            }
        }
        throw syntaxError("the JSON ends within a string")
    }

    private mutating func escape() throws(JSONSyntaxError) -> Unicode.Scalar {
        guard let byte = nextByte else { throw syntaxError("the JSON ends within a string") }
        position += 1
        switch byte {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): return Unicode.Scalar(byte)
        case UInt8(ascii: "b"): return "\u{8}"
        case UInt8(ascii: "f"): return "\u{c}"
        case UInt8(ascii: "n"): return "\n"
        case UInt8(ascii: "r"): return "\r"
        case UInt8(ascii: "t"): return "\t"
        case UInt8(ascii: "u"): return try unicode()
        default: throw syntaxError("an unknown escape within a string")
        }
    }

    /// `\uXXXX`, or a pair of them for a character beyond the first plane.
    private mutating func unicode() throws(JSONSyntaxError) -> Unicode.Scalar {
        let first = try codeUnit()
        if let scalar = Unicode.Scalar(first) { return scalar }
        // UTF-16: a high surrogate (D800 to DBFF) and a low one (DC00 to DFFF) carry 10 bits each.
        guard first < 0xDC00, bytes[position...].starts(with: "\\u".utf8) else {
            throw syntaxError("an unpaired surrogate")
        }
        position += 2
        let second = try codeUnit()
        guard (0xDC00...0xDFFF).contains(second),
            let scalar = Unicode.Scalar(0x10000 + (first - 0xD800) << 10 + (second - 0xDC00))
        else { throw syntaxError("an unpaired surrogate") }
        return scalar
    }

    private mutating func codeUnit() throws(JSONSyntaxError) -> UInt32 {
        let digits = bytes[position...].prefix(4)
        guard digits.count == 4, digits.allSatisfy({ Character(Unicode.Scalar($0)).isHexDigit }),
            let value = UInt32(String(decoding: digits, as: UTF8.self), radix: 16)
        else { throw syntaxError("four hexadecimal digits are expected") }
        position += 4
        return value
    }
}
