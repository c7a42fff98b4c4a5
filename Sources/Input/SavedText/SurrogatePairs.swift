/// JSON escapes characters beyond U+FFFF, mostly emoji, as surrogate pairs: `\ud83d\ude80`. YAML needs one escape each.
enum SurrogatePairs {
    static func mayBe(in text: String) -> Bool {
        TextBytes.has("\\ud", in: text) || TextBytes.has("\\uD", in: text)
    }

    static func edit(_ line: Substring) -> EditedLine? {
        guard mayBe(in: String(line)) else { return nil }
        var edited = EditedLine(line)
        var index = 0
        while index + 5 < edited.codePoints.count {
            guard edited.codePoints[index] == "\\" else {
                index += 1
                continue
            }
            guard let high = unit(edited.codePoints, at: index), UTF16.isSurrogate(high) else {
                // Skip the escaped character: it does not begin another escape.
                index += 2
                continue
            }
            // A surrogate without its partner becomes the replacement character. One escape has six characters.
            var units: [UInt16] = [high]
            if UTF16.isLeadSurrogate(high), let low = unit(edited.codePoints, at: index + 6),
                UTF16.isTrailSurrogate(low)
            {
                units.append(low)
            }
            let scalar: Unicode.Scalar = String(decoding: units, as: UTF16.self).unicodeScalars.first ?? "\u{FFFD}"
            let digits = String(scalar.value, radix: 16, uppercase: true)
            let escape = "\\U" + String(repeating: "0", count: 8 - digits.count) + digits
            edited.replace(index..<index + 6 * units.count, by: escape)
            index += escape.count
        }
        return edited
    }

    /// The value of the `\uXXXX` escape at an index.
    private static func unit(_ codePoints: [Unicode.Scalar], at index: Int) -> UInt16? {
        guard index + 5 < codePoints.count, codePoints[index] == "\\", codePoints[index + 1] == "u" else { return nil }
        return UInt16(String(String.UnicodeScalarView(codePoints[index + 2...index + 5])), radix: 16)
    }
}
