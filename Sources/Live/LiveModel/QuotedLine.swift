/// One line of a script or a configuration file. It finds the end of a word, given the quotes around it.
///
/// `PasswordLocator` uses it to find the extent of a password. Positions are indices of Unicode scalars.
struct QuotedLine {
    private let scalars: [Unicode.Scalar]

    private static let operators = ";&|)<>".unicodeScalars

    init(_ scalars: [Unicode.Scalar]) { self.scalars = scalars }

    var count: Int { scalars.count }

    /// Returns a line feed for positions outside the line.
    subscript(position: Int) -> Unicode.Scalar { position >= 0 && position < count ? scalars[position] : "\n" }

    func text(_ range: Range<Int>) -> String {
        String(String.UnicodeScalarView(scalars[range.clamped(to: scalars.indices)]))
    }

    func isQuote(_ position: Int) -> Bool { self[position] == "\"" || self[position] == "'" }

    /// The first position at or after `start` that has none of these characters.
    func skip(_ characters: String, from start: Int) -> Int {
        var position = start
        while position < count, characters.unicodeScalars.contains(scalars[position]) { position += 1 }
        return position
    }

    /// Skips spaces, tabs and one backslash line continuation.
    func skipBlanks(from start: Int) -> Int {
        let position = skip(" \t", from: start)
        return self[position] == "\\" && self[position + 1] == "\n" ? skip(" \t", from: position + 2) : position
    }

    /// Whether a position is between `[ ` and ` ]`, where `-a` means "and".
    func isInTest(_ position: Int) -> Bool {
        let bracket = (0..<position).last { "[]()`".unicodeScalars.contains(self[$0]) }
        return bracket.map { self[$0] == "[" && self[$0 + 1] == " " } ?? false
    }

    /// The innermost quote that is open at a position. Inside `$(...)`, the quotes around it don't count.
    func enclosingQuote(at end: Int) -> Unicode.Scalar? {
        // A stack of the characters that would close the open quotes and substitutions.
        var expectedClosers: [Unicode.Scalar] = []
        var position = 0
        while position < min(end, count) {
            let scalar = scalars[position]
            if expectedClosers.last == "'" {
                if scalar == "'" { expectedClosers.removeLast() }
            } else if scalar == "\\" {
                position += 1
            } else if scalar == "(", self[position - 1] == "$" {
                expectedClosers.append(")")
            } else if scalar == expectedClosers.last {
                expectedClosers.removeLast()
            } else if isQuote(position), expectedClosers.last != "\"" {
                expectedClosers.append(scalar)
            }
            position += 1
        }
        return expectedClosers.last == ")" ? nil : expectedClosers.last
    }

    /// The position of the quote or the bracket that closes the one at `start`.
    func closing(of start: Int) -> Int? {
        let opening = self[start]
        let closing: Unicode.Scalar = ["(": ")", "{": "}"][opening] ?? opening
        var depth = 0
        var position = start + 1
        while position < count {
            if scalars[position] == "\\", opening != "'" {
                position += 1
            } else if scalars[position] == closing {
                guard depth > 0 else { return position }
                depth -= 1
            } else if scalars[position] == opening {
                depth += 1
            } else if opening == "\"", scalars[position] == "(", self[position - 1] == "$" {
                position = self.closing(of: position) ?? position
            }
            position += 1
        }
        return nil
    }

    /// A value of redis.conf, without its quotes. Only white space ends it.
    func configurationValue(at start: Int) -> Range<Int> {
        if isQuote(start), let end = closing(of: start) { return start + 1..<end }
        var end = start
        while !self[end].properties.isWhitespace { end = endOfGroup(at: end, within: nil) ?? end + 1 }
        // If this is the last line of a quoted multi-line text in a script, the final quote is not part of the value.
        let closesText = end > start && isQuote(end - 1) && enclosingQuote(at: end) != nil
        return start..<(closesText ? end - 1 : end)
    }

    /// An argument of a command, without its quotes. The line may be shell, JSON or a configuration file, so the end of
    /// the argument is found by heuristics.
    func word(at position: Int) -> Range<Int> {
        var start = position
        var quote = enclosingQuote(at: position)
        // The enclosing quote closes right here, as in `"requirepass "$PASSWORD`.
        if self[start] == quote {
            start = start + 1
            quote = nil
        }
        let delimiter = sedDelimiter(before: start)
        // Characters such as `;` and `&` may be part of a literal password. They end the word only if it looks like
        // shell syntax: it begins with `$`, or has a quoted part or an expansion. Outside quotes, a word also can't
        // begin with one.
        var endsAtOperator = quote == nil
        var end = start
        while !self[end].properties.isWhitespace, self[end] != quote, self[end] != delimiter {
            if endsAtOperator, Self.operators.contains(self[end]) { break }
            if let next = endOfGroup(at: end, within: quote) {
                end = next
                endsAtOperator = true
                // The end of an element in JSON or YAML.
                if ",}]".unicodeScalars.contains(self[end]) { break }
            } else if self[end] == "\\" {
                let continuesLine = self[end + 1] == "\n"
                let isEscapedLineBreak = quote != nil && "nr".unicodeScalars.contains(self[end + 1])
                if continuesLine || isEscapedLineBreak { break }
                end += 2
            } else if isQuote(end), self[end + 1].properties.isWhitespace {
                break
            } else {
                if end == start { endsAtOperator = self[end] == "$" }
                end += 1
            }
        }
        // Trim what belongs to the surrounding command: semicolons, an unmatched parenthesis, and enclosing quotes.
        while end > start + 1, self[end - 1] == ";" { end -= 1 }
        if self[end - 1] == ")", !text(start..<end).contains("("), end > start + 1 { end -= 1 }
        if isQuote(start), closing(of: start) == end - 1 { return start + 1..<end - 1 }
        return (start..<end).clamped(to: scalars.indices)
    }

    /// The position after the quoted text or the expansion that starts here; nil if none does.
    private func endOfGroup(at start: Int, within quote: Unicode.Scalar?) -> Int? {
        switch (self[start], self[start + 1]) {
        case ("$", "("), ("$", "{"): return closing(of: start + 1).map { $0 + 1 }
        case ("\\", "\"") where quote == "\"":
            // Text between escaped quotes, inside a double-quoted string.
            let rest = start + 2..<max(count, start + 2)
            let closingEscape = rest.first { self[$0] == "\\" && self[$0 + 1] == "\"" }
            return closingEscape.map { $0 + 2 }
        case ("\"", _), ("'", _), ("`", _), ("{", "{"): return closing(of: start).map { $0 + 1 }
        default: return nil
        }
    }

    /// The delimiter of the last sed substitution before `end`, such as the `/` of `sed 's/OLD/NEW/'`; nil if none.
    private func sedDelimiter(before end: Int) -> Unicode.Scalar? {
        guard text(0..<end).contains("sed ") else { return nil }
        let start = (0..<min(end, count)).last { position in
            self[position] == "s" && "\"' ;".unicodeScalars.contains(self[position - 1])
                && "/|#@~,!".unicodeScalars.contains(self[position + 1])
        }
        return start.map { self[$0 + 1] }
    }
}
