import RedisCluster

/// Characters that editors, chats and web pages substitute for plain ones and that look the same: non-breaking spaces,
/// zero-width marks, curly quotes, long dashes, full-width letters.
///
/// `edit` runs the passes below over one line. Each pass replaces one kind of character, and returns the index of the
/// first one that deserves a warning, or nil. Indices count Unicode scalars from 0.
package struct LookalikeCharacters {
    /// A character in a script or a command that a shell or redis-server would treat as a letter.
    package struct Replacement {
        package var what: String
        package var instead: String
        var line: Int
        package var column: Int

        package static let why =
            "Rehearse reads it as the ASCII character that it resembles, but redis-server and shells don't, and "
            + "reject the line"
    }

    /// The first of each kind.
    package private(set) var replacements: [Replacement] = []

    package init() {}

    /// A line of a configuration file with plain characters. New kinds of lookalike are added to `replacements`.
    package mutating func plain(_ line: String) -> String {
        guard Self.mayBe(in: line) else { return line }
        return edit(line[...], 1, isText: true)?.text ?? line
    }

    /// A quick test for lookalikes, by their leading bytes in UTF-8.
    static func mayBe(in text: String) -> Bool {
        [0xC2, 0xE2, 0xE3, 0xEF].contains { TextBytes.has($0, in: text) }
    }

    /// The line with plain characters; nil if it can't contain any lookalike.
    ///
    /// - Parameter isText: it belongs to a script or a configuration file, not to the structure of YAML.
    mutating func edit(_ line: Substring, _ lineNumber: Int, isText: Bool) -> EditedLine? {
        guard line.utf8.contains(where: { $0 == 0xC2 || $0 == 0xE2 || $0 == 0xE3 || $0 == 0xEF }) else { return nil }
        var edited = EditedLine(line)
        let isComment = edited.codePoints.first { $0 != " " && $0 != "\t" } == "#"
        let original = edited.codePoints
        func record(_ what: String, _ instead: String, at index: Int) {
            let what = "\(Self.codePointName(original[index])), \(what)"
            guard !isComment, !replacements.contains(where: { $0.what == what }) else { return }
            replacements.append(Replacement(what: what, instead: instead, line: lineNumber, column: index + 1))
        }
        // A quoted string holds its lines on one line, separated by `\n`.
        let holdsText = isText || line.contains("\\n")
        if let index = Self.replaceSpaces(&edited), holdsText {
            record("a special space or invisible character from a web page", "write a plain space", at: index)
        }
        if let index = Self.replaceHyphens(&edited) {
            record("which looks like a hyphen", "write a plain hyphen", at: index)
        }
        if let index = Self.replaceDashes(&edited, isText) {
            record("a long dash instead of two hyphens", "write --", at: index)
        }
        if isText {
            if let index = Self.straightenScriptQuotes(&edited) {
                record("a curly quote", "write straight quotes", at: index)
            }
        } else {
            Self.narrowFullWidth(&edited)
            let before = edited.codePoints
            Self.straightenYAMLQuotes(&edited)
            // Curly quotes around an option are passed on to redis-server.
            let index = before.indices.first { before[$0] != edited.codePoints[$0] }
            if let index, index < original.count, line.contains("--") {
                record("a curly quote", "write straight quotes", at: index)
            }
        }
        return edited
    }

    /// `U+00A0`
    private static func codePointName(_ scalar: Unicode.Scalar) -> String {
        let digits = String(scalar.value, radix: 16, uppercase: true)
        return "U+" + String(repeating: "0", count: max(0, 4 - digits.count)) + digits
    }

    // MARK: Spaces

    /// Returns the index of the first space that was replaced or removed.
    private static func replaceSpaces(_ line: inout EditedLine) -> Int? {
        var firstReplaced: Int?
        for index in line.codePoints.indices.reversed() {
            switch line.codePoints[index] {
            // Non-breaking, typographic and ideographic spaces.
            case "\u{A0}", "\u{1680}", "\u{2000}"..."\u{200A}", "\u{202F}", "\u{205F}", "\u{3000}":
                line.replace(index..<index + 1, by: " ")
            // Invisible characters: soft hyphen, zero-width spaces and direction marks.
            case "\u{AD}", "\u{200B}", "\u{200E}", "\u{200F}", "\u{2060}", "\u{FEFF}":
                line.replace(index..<index + 1, by: "")
            case "\u{200C}", "\u{200D}":
                // The zero-width non-joiner and joiner are meaningful between non-Latin letters and in emoji.
                let neighbours = [index - 1, index + 1].filter(line.codePoints.indices.contains).map {
                    line.codePoints[$0]
                }
                guard neighbours.allSatisfy(\.isASCII) else { continue }
                line.replace(index..<index + 1, by: "")
            default: continue
            }
            firstReplaced = index
        }
        return firstReplaced
    }

    // MARK: Dashes

    private static func isHyphen(_ scalar: Unicode.Scalar) -> Bool {
        ["\u{2010}", "\u{2011}", "\u{2212}", "\u{FE63}", "\u{FF0D}"].contains(scalar)
    }

    private static func isLongDash(_ scalar: Unicode.Scalar) -> Bool { ("\u{2012}"..."\u{2015}").contains(scalar) }

    private static func isAlphanumeric(_ scalar: Unicode.Scalar) -> Bool {
        scalar.isASCII && (scalar.properties.isAlphabetic || scalar.properties.numericType != nil)
    }

    /// Returns the first lookalike hyphen in an option, a directive's name or its value. In prose it is not a mistake.
    private static func replaceHyphens(_ line: inout EditedLine) -> Int? {
        let hyphenIndices = line.codePoints.indices.filter { isHyphen(line.codePoints[$0]) }
        for index in hyphenIndices { line.replace(index..<index + 1, by: "-") }
        func isDelimiter(_ scalar: Unicode.Scalar) -> Bool { " \t\"',[]=\\".unicodeScalars.contains(scalar) }
        func word(endingAt end: Int) -> (text: String, start: Int) {
            var start = line.codePoints[..<end].lastIndex(where: isDelimiter).map { $0 + 1 } ?? 0
            // The letter of an escape: `\n` in quotes.
            if start > 0, start < end, line.codePoints[start - 1] == "\\" { start += 1 }
            return (String(String.UnicodeScalarView(line.codePoints[start..<end])).lowercased(), start)
        }
        return hyphenIndices.first { index in
            let end = line.codePoints[index...].firstIndex(where: isDelimiter) ?? line.codePoints.count
            let current = word(endingAt: end)
            if current.text.hasPrefix("--") || RedisDirective.named(current.text) != nil { return true }
            return current.start > 0 && RedisDirective.named(word(endingAt: current.start - 1).text) != nil
        }
    }

    /// Returns the first option whose two hyphens had become one dash.
    private static func replaceDashes(_ line: inout EditedLine, _ isText: Bool) -> Int? {
        guard line.codePoints.contains(where: { isLongDash($0) || "•◦▪·".unicodeScalars.contains($0) }) else {
            return nil
        }
        let contentStart = line.codePoints.firstIndex { $0 != " " } ?? 0
        if !isText {
            // An unindented line of dashes was a document separator.
            if contentStart == 0, line.codePoints.allSatisfy({ isLongDash($0) || $0 == "-" || $0 == " " }) {
                line.replace(line.codePoints.indices, by: "---")
                return nil
            }
            // An editor has turned a list's hyphen into a bullet or a dash.
            if isLongDash(line.codePoints[contentStart])
                || "•◦▪·".unicodeScalars.contains(line.codePoints[contentStart]),
                contentStart + 1 < line.codePoints.count, line.codePoints[contentStart + 1] == " "
            {
                line.replace(contentStart..<contentStart + 1, by: "-")
            }
        }
        var firstReplaced: Int?
        var index = 0
        while index < line.codePoints.count {
            var end = index
            while end < line.codePoints.count, isLongDash(line.codePoints[end]) || line.codePoints[end] == "-" {
                end += 1
            }
            let dashes = index..<end
            let beginsWord = index == 0 || " \t\"'([,=".unicodeScalars.contains(line.codePoints[index - 1])
            let word = line.codePoints[end...].prefix(while: isAlphanumeric)
            if beginsWord, let letter = word.first, line.codePoints[dashes].contains(where: isLongDash) {
                // `-a` has one hyphen, as has a negative number.
                line.replace(dashes, by: word.count > 1 && letter.properties.isAlphabetic ? "--" : "-")
                firstReplaced = firstReplaced ?? index
            }
            index = max(end, index + 1)
        }
        return firstReplaced
    }

    // MARK: Quotes

    private static let curlyDoubleQuotes = Array("\u{201C}\u{201D}\u{201E}\u{201F}\u{FF02}".unicodeScalars)
    private static let curlySingleQuotes = Array("\u{2018}\u{2019}\u{201A}\u{201B}\u{FF07}".unicodeScalars)
    private static let quoteStyles: [(curly: [Unicode.Scalar], plain: Unicode.Scalar)] = [
        (curlyDoubleQuotes, "\""), (curlySingleQuotes, "'"),
    ]

    /// Straightens curly quotes around a whole YAML value or key.
    private static func straightenYAMLQuotes(_ line: inout EditedLine) {
        for (curly, straight) in quoteStyles {
            let plain = String(straight)
            var start = 0
            while let open = line.codePoints[start...].firstIndex(where: { curly.contains($0) || $0 == straight }) {
                start = open + 1
                let beginsValue = open == 0 || " \t[{(,:".unicodeScalars.contains(line.codePoints[open - 1])
                guard beginsValue, let close = closingQuote(of: open, in: line.codePoints, curly + [straight]) else {
                    continue
                }
                let isPlain = line.codePoints[open] == straight && line.codePoints[close] == straight
                let quoted = line.codePoints[open + 1..<close]
                if !isPlain, !quoted.contains(straight), !quoted.contains("\\") {
                    line.replace(close..<close + 1, by: plain)
                    line.replace(open..<open + 1, by: plain)
                }
                start = close + 1
            }
        }
    }

    /// The closing quote that ends the value.
    private static func closingQuote(of open: Int, in codePoints: [Unicode.Scalar], _ quotes: [Unicode.Scalar]) -> Int?
    {
        codePoints.indices[(open + 1)...].first { index in
            quotes.contains(codePoints[index])
                && (index + 1 == codePoints.count || " \t,]}):".unicodeScalars.contains(codePoints[index + 1]))
        }
    }

    /// Straightens curly quotes in a script line, unless they could clash with plain ones.
    private static func straightenScriptQuotes(_ line: inout EditedLine) -> Int? {
        var firstReplaced: Int?
        for (curly, plain) in quoteStyles where !line.codePoints.contains(plain) {
            let positions = line.codePoints.indices.filter { curly.contains(line.codePoints[$0]) }
            // U+2019 is also an apostrophe, so single quotes count only if half of them are opening quotes.
            let openingQuoteCount = positions.count { line.codePoints[$0] != "\u{2019}" }
            let arePaired = positions.count % 2 == 0 && (plain == "\"" || openingQuoteCount * 2 == positions.count)
            guard !positions.isEmpty, arePaired else {
                continue
            }
            for index in positions { line.replace(index..<index + 1, by: String(plain)) }
            firstReplaced = min(firstReplaced ?? positions[0], positions[0])
        }
        return firstReplaced
    }

    // MARK: Full-width characters

    /// Narrows full-width Latin letters and digits, and the colon after a key.
    private static func narrowFullWidth(_ line: inout EditedLine) {
        for index in line.codePoints.indices.reversed() {
            let scalar = line.codePoints[index]
            switch scalar {
            case "\u{FF10}"..."\u{FF19}", "\u{FF21}"..."\u{FF3A}", "\u{FF41}"..."\u{FF5A}":
                // The full-width forms of 0-9, A-Z and a-z lie at a fixed offset from ASCII.
                line.replace(index..<index + 1, by: String(Unicode.Scalar(scalar.value - 0xFEE0) ?? scalar))
            case "\u{FF1A}":
                let key = line.codePoints[..<index].drop { $0 == " " || $0 == "-" }
                guard !key.isEmpty, key.allSatisfy({ isAlphanumeric($0) || $0 == "-" || $0 == "_" }) else { continue }
                line.replace(index..<index + 1, by: ": ")
            default: continue
            }
        }
    }
}
