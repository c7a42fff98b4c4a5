import Glibc

/// Decodes a file's bytes in the encoding that they were saved in.
///
/// Files are UTF-8 unless a byte-order mark says otherwise, or the zero bytes of UTF-16 and UTF-32 do (as `>` in
/// Windows PowerShell writes them). A legacy code page can't be detected: its characters are tolerated in comments and
/// rejected elsewhere.
package enum DecodedText {
    /// - Throws: a diagnostic at the first byte that is not text.
    package static func of(_ bytes: [UInt8], path: String) throws(Diagnostic) -> String {
        if let refusal = BinaryFormats.refusal(bytes, path: path) { throw refusal }
        if let form = WideText.Form(of: bytes) {
            let text = try WideText.decode(bytes, form, path: path)
            try refuseControls(in: Array(text.utf8), path: path)
            return text
        }
        // DOS ended files with Ctrl-Z.
        let bytes = withoutColours(bytes.last == 0x1A ? Array(bytes.dropLast()) : bytes)
        try refuseControls(in: bytes, path: path)
        if let text = String(validating: bytes, as: UTF8.self) { return text }
        return try decodeLegacy(withLineFeeds(bytes), path: path)
    }

    /// Normalises all line endings to line feeds.
    static func withLineFeeds(_ text: String) -> String {
        has(.carriageReturn, in: text) ? String(decoding: withLineFeeds(Array(text.utf8)), as: UTF8.self) : text
    }

    private static func withLineFeeds(_ bytes: [UInt8]) -> [UInt8] {
        var normalized: [UInt8] = []
        normalized.reserveCapacity(bytes.count)
        var previousByte: UInt8 = 0
        for byte in bytes {
            if byte == .carriageReturn {
                normalized.append(.lineFeed)
            } else if byte != .lineFeed || previousByte != .carriageReturn {
                normalized.append(byte)
            }
            previousByte = byte
        }
        return normalized
    }

    /// Whether a byte occurs in the text. Uses the C library, because this runs on every file and files are large.
    static func has(_ byte: UInt8, in text: String) -> Bool {
        var text = text
        return text.withUTF8 { bytes in bytes.baseAddress.map { memchr($0, Int32(byte), bytes.count) != nil } ?? false }
    }

    /// Strips colour codes (ESC [ 32 ; 1 m), which redis-cli also writes to a pipe.
    private static func withoutColours(_ bytes: [UInt8]) -> [UInt8] {
        guard TextBytes.has(.escape, in: bytes) else { return bytes }
        var plain: [UInt8] = []
        var index = 0
        while index < bytes.count {
            // ESC [, then digits and semicolons, then m (colour) or K (erase the line).
            if bytes[index] == .escape, bytes[index...].starts(with: [.escape, UInt8(ascii: "[")]),
                let end = bytes[(index + 2)...].firstIndex(where: { !"0123456789:;".utf8.contains($0) }),
                bytes[end] == UInt8(ascii: "m") || bytes[end] == UInt8(ascii: "K")
            {
                index = end + 1
            } else {
                plain.append(bytes[index])
                index += 1
            }
        }
        return plain
    }

    private static func refuseControls(in bytes: [UInt8], path: String) throws(Diagnostic) {
        guard let index = TextBytes.firstControl(in: bytes) else { return }
        throw Diagnostic(
            at: SourceFile.location(ofByte: index, in: bytes, path: path), "a control character (byte \(bytes[index]))",
            "this is not a text file", instead: "give a YAML or JSON file, or delete the character")
    }

    // MARK: Older code pages

    /// Bytes that are not UTF-8 belong to an unknown code page. They are tolerated in comments.
    private static func decodeLegacy(_ bytes: [UInt8], path: String) throws(Diagnostic) -> String {
        var text = ""
        var lineNumber = 1
        for line in bytes.split(separator: .lineFeed, omittingEmptySubsequences: false) {
            if lineNumber > 1 { text += "\n" }
            if let plain = String(validating: line, as: UTF8.self) {
                text += plain
            } else {
                let offset = SourceFile.firstInvalidByte(of: line)
                guard let commentOffset = startOfComment(in: line), commentOffset < offset else {
                    let column = String(decoding: line.prefix(offset), as: UTF8.self).unicodeScalars.count + 1
                    throw Diagnostic(
                        at: .file(path, line: lineNumber, column: column),
                        "bytes that are not UTF-8 (the first is \(line[line.startIndex + offset]))",
                        "the file is saved in an older code page, and the characters can't be identified",
                        instead: "save the file as UTF-8, or use these characters only in comments")
                }
                text += String(decoding: line, as: UTF8.self)
            }
            lineNumber += 1
        }
        return text
    }

    /// Where a comment begins: at `#` or `//` after white space, or at the line's start, outside of quotes.
    private static func startOfComment(in line: ArraySlice<UInt8>) -> Int? {
        var quote: UInt8?
        var previousByte = UInt8(ascii: " ")
        for (offset, byte) in line.enumerated() {
            let followsSpace = previousByte.isSpaceOrTab
            if let openingQuote = quote {
                if byte == openingQuote { quote = nil }
            } else if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
                // A quote inside a word is an apostrophe, and opens no string.
                if followsSpace || "([{,:=".utf8.contains(previousByte) { quote = byte }
            } else if followsSpace {
                if byte == UInt8(ascii: "#") || line.dropFirst(offset).starts(with: "//".utf8) { return offset }
            }
            previousByte = byte
        }
        return nil
    }
}

/// UTF-16 and UTF-32 in both byte orders.
enum WideText {
    struct Form: Equatable {
        /// Bytes per code unit: 2 or 4.
        var width: Int
        var isBigEndian: Bool
        /// The length of the byte-order mark, in bytes.
        var mark: Int

        /// Detects the form by the byte-order mark, else by the zero bytes of the first Latin letters; nil for anything
        /// else.
        init?(of bytes: [UInt8]) {
            let marks: [(bytes: [UInt8], width: Int, isBigEndian: Bool)] = [
                ([0xFF, 0xFE, 0, 0], 4, false), ([0, 0, 0xFE, 0xFF], 4, true), ([0xFF, 0xFE], 2, false),
                ([0xFE, 0xFF], 2, true),
            ]
            if let (mark, width, isBig) = marks.first(where: { bytes.starts(with: $0.bytes) }) {
                self.width = width
                isBigEndian = isBig
                self.mark = mark.count
                return
            }
            guard bytes.prefix(4).contains(0) else { return nil }
            for (width, isBig) in [(4, false), (4, true), (2, false), (2, true)] {
                // In the code unit of a Latin letter, only the least significant byte is not zero.
                let lowByte = isBig ? width - 1 : 0
                let sampledUnits = min(4, bytes.count / width)
                guard bytes.count % width == 0, sampledUnits > 1 else { continue }
                let isWide = (0..<sampledUnits).allSatisfy { unit in
                    (0..<width).allSatisfy { offset in
                        let byte = bytes[unit * width + offset]
                        return offset == lowByte ? byte != 0 : byte == 0
                    }
                }
                if isWide {
                    self.width = width
                    isBigEndian = isBig
                    mark = 0
                    return
                }
            }
            return nil
        }
    }

    static func decode(_ bytes: [UInt8], _ form: Form, path: String) throws(Diagnostic) -> String {
        var text = String.UnicodeScalarView()
        var line = 1
        var column = 1
        func refusal() -> Diagnostic {
            Diagnostic(
                at: .file(path, line: line, column: column), "UTF-\(form.width * 8) text with an invalid character",
                "the file is truncated, or mixes encodings", instead: "save the file as UTF-8")
        }
        guard (bytes.count - form.mark) % form.width == 0 else {
            throw refusal()
        }
        var highSurrogate: UInt32?
        var index = form.mark
        while index < bytes.count {
            var unit: UInt32 = 0
            for offset in 0..<form.width {
                let byte = bytes[index + (form.isBigEndian ? offset : form.width - 1 - offset)]
                unit = unit << 8 | UInt32(byte)
            }
            index += form.width
            if let high = highSurrogate {
                guard form.width == 2, (0xDC00...0xDFFF).contains(unit) else { throw refusal() }
                unit = 0x10000 + ((high - 0xD800) << 10) + (unit - 0xDC00)
                highSurrogate = nil
            } else if form.width == 2, (0xD800...0xDBFF).contains(unit) {
                highSurrogate = unit
                continue
            }
            guard let scalar = Unicode.Scalar(unit) else { throw refusal() }
            text.append(scalar)
            if scalar == "\n" {
                line += 1
                column = 1
            } else {
                column += 1
            }
        }
        guard highSurrogate == nil else { throw refusal() }
        return String(text)
    }
}
