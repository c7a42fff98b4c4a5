/// Turns a file's bytes into text. A file is UTF-8, unless its byte-order mark says UTF-16 or UTF-32, as with `>` in
/// Windows PowerShell.
package enum DecodedText {
    /// - Throws: a diagnostic at the first byte that is not text.
    package static func of(_ bytes: [UInt8], path: String) throws(Diagnostic) -> String {
        if let refusal = BinaryFormats.refusal(bytes, path: path) { throw refusal }
        var utf8: [UInt8] = withoutColours(try asUTF8(bytes, path: path))
        // DOS ended files with Ctrl-Z.
        if utf8.last == 0x1A { utf8.removeLast() }
        if let index = TextBytes.firstControl(in: utf8) {
            let isZero: Bool = utf8[index] == 0
            throw Diagnostic(
                at: location(after: utf8[..<index], path), "a control character (byte \(utf8[index]))",
                isZero ? "the file is UTF-16 without a byte-order mark, or is not text" : "this is not a text file",
                instead: isZero ? "save the file as UTF-8" : "give a YAML or JSON file, or delete the character")
        }
        if let text = String(validating: utf8, as: UTF8.self) { return text }
        let valid: [UInt8] = transcoded(utf8, from: UTF8.self).utf8
        throw Diagnostic(
            at: location(after: valid[...], path), "bytes that are not UTF-8 (the first is \(utf8[valid.count]))",
            "the file is saved in an older code page, such as Windows-1252", instead: "save the file as UTF-8")
    }

    /// Normalises all line endings to line feeds.
    static func withLineFeeds(_ text: String) -> String {
        guard TextBytes.has(.carriageReturn, in: text) else { return text }
        return text.split(omittingEmptySubsequences: false) { $0 == "\r\n" || $0 == "\r" }.joined(separator: "\n")
    }

    /// Converts the bytes if they begin with the mark of UTF-16 or UTF-32, and returns others as they are.
    private static func asUTF8(_ bytes: [UInt8], path: String) throws(Diagnostic) -> [UInt8] {
        func convert<Encoding: Unicode.Encoding>(
            from encoding: Encoding.Type, _ inHostOrder: (Encoding.CodeUnit) -> Encoding.CodeUnit
        ) throws(Diagnostic) -> [UInt8] where Encoding.CodeUnit: BitwiseCopyable {
            let width: Int = MemoryLayout<Encoding.CodeUnit>.size
            let units: [Encoding.CodeUnit] = bytes.withUnsafeBytes { raw in
                // The first unit is the mark.
                (1..<raw.count / width).map {
                    raw.loadUnaligned(fromByteOffset: $0 * width, as: Encoding.CodeUnit.self)
                }
            }
            let (utf8, isValid): ([UInt8], Bool) = transcoded(units.map(inHostOrder), from: encoding)
            if isValid, bytes.count.isMultiple(of: width) { return utf8 }
            throw Diagnostic(
                at: location(after: utf8[...], path), "UTF-\(width * 8) text with an invalid character",
                "the file is truncated, or mixes encodings", instead: "save the file as UTF-8")
        }
        if bytes.starts(with: [0xFF, 0xFE, 0, 0]) { return try convert(from: UTF32.self, \.littleEndian) }
        if bytes.starts(with: [0, 0, 0xFE, 0xFF]) { return try convert(from: UTF32.self, \.bigEndian) }
        if bytes.starts(with: [0xFF, 0xFE]) { return try convert(from: UTF16.self, \.littleEndian) }
        if bytes.starts(with: [0xFE, 0xFF]) { return try convert(from: UTF16.self, \.bigEndian) }
        return bytes
    }

    /// The text up to the first invalid character, and whether there is none.
    private static func transcoded<Encoding: Unicode.Encoding>(
        _ units: [Encoding.CodeUnit], from encoding: Encoding.Type
    ) -> (utf8: [UInt8], isValid: Bool) {
        var utf8: [UInt8] = []
        let failed: Bool = transcode(units.makeIterator(), from: encoding, to: UTF8.self, stoppingOnError: true) {
            utf8.append($0)
        }
        return (utf8, !failed)
    }

    /// The position of the character that follows these bytes.
    private static func location(after utf8: ArraySlice<UInt8>, _ path: String) -> InputLocation {
        let text: String = withLineFeeds(String(decoding: utf8, as: UTF8.self))
        return SourceFile.location(ofByte: text.utf8.count, in: text.utf8, path: path)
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
}
