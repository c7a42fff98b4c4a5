private import CYAML
import FoundationEssentials
import Glibc

/// Byte-level scans of a text. Files have tens of millions of bytes, and the calling modules are not optimised.
package enum TextBytes {
    private static let delete: UInt8 = 0x7F

    /// Nil if the text is not base64. Line breaks are skipped, as Kubernetes does.
    package static func fromBase64(_ text: String) -> [UInt8]? {
        Data(base64Encoded: text.filter { !$0.isNewline }).map(Array.init)
    }

    /// The offset of the first control character other than a tab or a line ending.
    package static func firstControl(in bytes: [UInt8]) -> Int? {
        bytes.withUnsafeBufferPointer { bytes in
            bytes.firstIndex { ($0 < .space && $0 != .tab && $0 != .lineFeed && $0 != .carriageReturn) || $0 == delete }
        }
    }

    package static func has(_ byte: UInt8, in bytes: [UInt8]) -> Bool {
        bytes.withUnsafeBufferPointer { bytes in
            bytes.baseAddress.map { memchr($0, Int32(byte), bytes.count) != nil } ?? false
        }
    }

    static func has(_ byte: UInt8, in text: String) -> Bool {
        var text: String = text
        return text.withUTF8 { bytes in bytes.baseAddress.map { memchr($0, Int32(byte), bytes.count) != nil } ?? false }
    }

    /// Whether a word occurs in a text, compared byte by byte.
    package static func has(_ word: String, in text: String) -> Bool {
        var (word, text) = (word, text)
        return text.withUTF8 { text in
            word.withUTF8 { word in
                guard let start = text.baseAddress, let sought = word.baseAddress else { return word.isEmpty }
                return hasBytes(start, text.count, sought, word.count) != 0
            }
        }
    }

    /// The start of the first series of exactly `count` hexadecimal digits that does not end the line.
    package static func startOfHexDigits(_ count: Int, in line: Substring) -> Substring.Index? {
        var bytes = line
        var length = 0
        let end = bytes.withUTF8 { bytes in
            bytes.firstIndex { byte in
                let isComplete = length == count
                length = isxdigit(Int32(byte)) != 0 ? length + 1 : 0
                return isComplete && length == 0
            }
        }
        return end.map { line.utf8.index(line.utf8.startIndex, offsetBy: $0 - count) }
    }

    /// Split at line feeds, with or without a carriage return before them.
    package static func lines(of text: String) -> [Substring] {
        var text = text
        text.makeContiguousUTF8()
        var lines: [Substring] = []
        let utf8 = text.utf8
        var start = utf8.startIndex
        var offset = 0
        let ends = text.withUTF8 { bytes in bytes.indices.filter { bytes[$0] == .lineFeed } }
        lines.reserveCapacity(ends.count + 1)
        for end in ends {
            let stop = utf8.index(start, offsetBy: end - offset)
            lines.append(line(text[start..<stop]))
            start = utf8.index(after: stop)
            offset = end + 1
        }
        lines.append(line(text[start...]))
        return lines
    }

    private static func line(_ line: Substring) -> Substring {
        line.utf8.last == .carriageReturn ? Substring(line.utf8.dropLast()) : line
    }

    /// Zero-based indices of the non-empty lines that are not indented.
    package static func unindentedIndices(of lines: [Substring]) -> [Int] {
        lines.indices.filter { index in
            guard let first = lines[index].utf8.first else { return false }
            return !first.isSpaceOrTab
        }
    }

    /// Whether a text is a single JSON value without comments, which needs no preprocessing.
    package static func isPlainJSON(_ text: String) -> Bool {
        var text = text
        return text.withUTF8 { bytes in
            var index = 0
            var depth = 0
            var isInString = false
            var hasEnded = false
            while index < bytes.count {
                let byte = bytes[index]
                index += 1
                if isInString {
                    if byte == UInt8(ascii: "\\") {
                        index += 1
                    } else if byte == UInt8(ascii: "\"") {
                        isInString = false
                    }
                    continue
                }
                switch byte {
                case UInt8(ascii: "\""): isInString = true
                case UInt8(ascii: "{"), UInt8(ascii: "["):
                    if hasEnded { return false }
                    depth += 1
                case UInt8(ascii: "}"), UInt8(ascii: "]"):
                    depth -= 1
                    hasEnded = depth == 0
                case UInt8(ascii: "/"), UInt8(ascii: "#"), UInt8(ascii: "'"): return false
                default: break
                }
            }
            return hasEnded && !isInString
        }
    }
}
