/// A position in the bytes of one line.
struct ByteCursor {
    let bytes: UnsafeBufferPointer<UInt8>
    var position: Int = 0

    var isAtEnd: Bool { position >= bytes.count }
    /// Zero at the end.
    var next: UInt8 { isAtEnd ? 0 : bytes[position] }

    func text(from start: Int) -> String {
        String(decoding: UnsafeBufferPointer(rebasing: bytes[start..<position]), as: UTF8.self)
    }

    /// Moves past the text if it comes next.
    @discardableResult
    mutating func take(_ text: StaticString) -> Bool {
        let count: Int = text.utf8CodeUnitCount
        guard position + count <= bytes.count else { return false }
        for offset in 0..<count where bytes[position + offset] != text.utf8Start[offset] { return false }
        position += count
        return true
    }

    /// Moves past the character if it comes next.
    mutating func take(character: UInt8) -> Bool {
        guard next == character else { return false }
        position += 1
        return true
    }

    /// Returns the number of bytes.
    @discardableResult
    mutating func skip(while matches: (UInt8) -> Bool) -> Int {
        let start: Int = position
        while !isAtEnd, matches(bytes[position]) { position += 1 }
        return position - start
    }

    @discardableResult
    mutating func skipBlanks() -> Bool {
        let start: Int = position
        while take(" ") || take("\t") {}
        return position > start
    }

    mutating func number(in range: ClosedRange<Int>) -> Int? {
        let start: Int = position
        guard (1...15).contains(skip(while: { $0.isDigit })) else { return nil }
        let value: Int = bytes[start..<position].reduce(0) { $0 * 10 + Int($1 - 48) }
        return range.contains(value) ? value : nil
    }

    /// Moves past a number, a version or an address, but not past a full stop after it.
    mutating func skipValue(isAddress: Bool) -> Bool {
        let start: Int = position
        skip { byte in
            if isAddress { return byte.isInName || byte == UInt8(ascii: ":") }
            return byte.isDigit || byte == UInt8(ascii: ".")
        }
        while position > start, bytes[position - 1] == UInt8(ascii: ".") { position -= 1 }
        let hasSeparator: Bool = bytes[start..<position].contains { $0 == UInt8(ascii: ":") || $0 == UInt8(ascii: ".") }
        return (1...128).contains(position - start) && (hasSeparator || !isAddress)
    }
}

extension UInt8 {
    var isDigit: Bool { self &- 48 < 10 }
    var isLetter: Bool { (self | 0x20) &- 97 < 26 }
    var isHexDigit: Bool { isDigit || self &- 97 < 6 }
    var isInName: Bool {
        isDigit || isLetter || self == UInt8(ascii: "-") || self == UInt8(ascii: ".") || self == UInt8(ascii: "_")
    }
}
