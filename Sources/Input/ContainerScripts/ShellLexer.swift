/// Splits a script into words, redirections and command separators, for `ShellParser`.
///
/// Words lose their quotes, but expansions such as `$NAME` stay as written, for `ShellRun` to evaluate. The marker
/// characters of `ShellText` record which `$` is literal, and which expansion was in double quotes.
struct ShellLexer {
    enum Token {
        /// `isBare` means without quotes or backslashes. Only such a word can be a reserved word, such as `if`.
        case word(String, isBare: Bool)
        case redirection(ShellScript.Redirection)
        /// `((i++))`, without its brackets.
        case arithmetic(String)
        /// `;`, `;;`, `&&`, `||`, `|`, `&`, `(`, `)`, or the end of a line.
        case separator(String)
    }

    private let text: [Unicode.Scalar]
    private var index = 0
    /// The total number of characters scanned in search of `))`.
    private var lookaheadCount = 0
    private(set) var documents: [ShellScript.HereDocument] = []
    /// How many here-documents have been read; the others begin on the next line.
    private var documentsRead = 0

    init(_ script: String) { text = Array(script.unicodeScalars) }

    private var current: Unicode.Scalar? { index < text.count ? text[index] : nil }

    private func isAhead(_ symbol: String) -> Bool {
        current == symbol.unicodeScalars.first && text[index...].starts(with: symbol.unicodeScalars)
    }

    mutating func next() -> Token? {
        skipBlanks()
        guard let current else { return nil }
        switch current {
        case "\n":
            index += 1
            readHereDocuments()
            return .separator("\n")
        case "<", ">": return redirection()
        case "(" where isAhead("(("): return arithmetic() ?? separator()
        case "(", ")", ";", "&", "|": return separator()
        default: return word()
        }
    }

    /// Nil if `((` opens two nested groups instead.
    private mutating func arithmetic() -> Token? {
        // Bounds the work, because nested groups are scanned repeatedly.
        guard lookaheadCount <= 10 * text.count else { return nil }
        let start = index
        var group = String.UnicodeScalarView()
        copyGroup(to: &group)
        lookaheadCount += index - start
        if group.count > 3, group.suffix(2).elementsEqual("))".unicodeScalars) {
            return .arithmetic(String(group.dropFirst(2).dropLast(2)))
        }
        index = start
        return nil
    }

    private mutating func skipBlanks() {
        while let current {
            if isAhead("\\\n") {
                index += 2
            } else if current == "#" {
                while index < text.count, text[index] != "\n" { index += 1 }
            } else if current == " " || current == "\t" || current == "\r" {
                index += 1
            } else {
                return
            }
        }
    }

    private mutating func separator() -> Token {
        if isAhead("&>") { return redirection() }
        for symbol in ["&&", "||", ";;", "|&"] where isAhead(symbol) {
            index += 2
            return .separator(symbol == "|&" ? "|" : symbol)
        }
        index += 1
        return .separator(String(text[index - 1]))
    }

    /// Reads a redirection operator with its file or its here-document delimiter.
    ///
    /// - Parameter descriptor: the number before the operator. Only standard output, "1", is tracked.
    private mutating func redirection(of descriptor: String = "1") -> Token {
        let start = index
        while let current, "<>&|-".unicodeScalars.contains(current) { index += 1 }
        let symbol = String(String.UnicodeScalarView(text[start..<index]))
        // Skip a process substitution, `<(...)`.
        if current == "(" {
            var discarded = String.UnicodeScalarView()
            copyGroup(to: &discarded)
        }
        skipBlanks()
        guard let current, !"\n;&|()<>".unicodeScalars.contains(current) else { return .redirection(.other) }
        let (target, isBare) = readWordText()
        switch symbol {
        case "<<", "<<-":
            documents.append(
                ShellScript.HereDocument(end: target, isLiteral: !isBare, stripsTabs: symbol == "<<-"))
            return .redirection(.document(documents.count - 1))
        case ">", ">|", ">>":
            return .redirection(descriptor == "1" ? .output(file: target, appends: symbol == ">>") : .other)
        case "<": return .redirection(.input(file: target))
        case "<<<": return .redirection(.text(target))
        case ">&": return .redirection(descriptor == "1" ? .elsewhere : .other)
        default: return .redirection(.other)
        }
    }

    /// Reads the bodies of the here-documents that were opened on the line that has just ended.
    private mutating func readHereDocuments() {
        while documentsRead < documents.count {
            let document = documents[documentsRead]
            while index < text.count {
                let start = index
                while index < text.count, text[index] != "\n" { index += 1 }
                var line = text[start..<index].drop { document.stripsTabs && $0 == "\t" }
                if line.last == "\r" { line = line.dropLast() }
                index += 1
                if line.elementsEqual(document.end.unicodeScalars) { break }
                documents[documentsRead].lines.append(String(String.UnicodeScalarView(line)))
            }
            documentsRead += 1
        }
        index = min(index, text.count)
    }

    private mutating func word() -> Token {
        let (word, isBare) = readWordText()
        // The number before a redirection is its descriptor.
        if isBare, let current, current == "<" || current == ">", word.allSatisfy({ $0.isASCII && $0.isNumber }) {
            return redirection(of: word)
        }
        return .word(word, isBare: isBare)
    }

    /// The text of a word, and whether it is unquoted.
    private mutating func readWordText() -> (text: String, isBare: Bool) {
        var word = String.UnicodeScalarView()
        var isBare = true
        while let current, !" \t\r\n;&|<>)".unicodeScalars.contains(current) {
            switch current {
            case "\\":
                if index + 1 < text.count, text[index + 1] != "\n" { word.append(literal(text[index + 1])) }
                index += 2
                isBare = false
            case "'":
                isBare = false
                copySingleQuoted(to: &word)
            case "\"":
                isBare = false
                copyDoubleQuoted(to: &word)
            case "$" where isAhead("$("), "$" where isAhead("${"):
                word.append(current)
                index += 1
                copyGroup(to: &word)
            case "$" where isAhead("$'"):
                isBare = false
                index += 1
                copySingleQuoted(to: &word, interpretsEscapes: true)
            case "`": copyBackquoted(to: &word)
            case "(":
                // `list=(a b)` is an array; otherwise a function's name ends here.
                guard word.last == "=" else { return (String(word), isBare) }
                copyGroup(to: &word)
            default:
                word.append(beginsExpansion ? current : literal(current))
                index += 1
            }
        }
        index = min(index, text.count)
        return (String(word), isBare)
    }

    /// Marks `$` and backticks as literal, so that no later shell expands them.
    private func literal(_ scalar: Unicode.Scalar) -> Unicode.Scalar {
        scalar == "$" || scalar == "`" ? ShellText.inert(scalar) : scalar
    }

    /// Copies a command substitution in backticks, with both backticks.
    private mutating func copyBackquoted(to word: inout String.UnicodeScalarView) {
        repeat {
            if text[index] == "\\", index + 1 < text.count, "`$\\".unicodeScalars.contains(text[index + 1]) {
                index += 1
                word.append(text[index] == "`" ? ShellText.inert("`") : text[index])
            } else {
                word.append(text[index])
            }
            index += 1
        } while index < text.count && text[index] != "`"
        word.append("`")
        index += 1
    }

    /// Whether the `$` at the current position begins an expansion.
    private var beginsExpansion: Bool {
        guard index + 1 < text.count else { return false }
        let next = text[index + 1]
        return next.properties.isAlphabetic || ("0"..."9").contains(next) || "_@*#?!$-({".unicodeScalars.contains(next)
    }

    private mutating func copySingleQuoted(
        to word: inout String.UnicodeScalarView, interpretsEscapes: Bool = false
    ) {
        index += 1
        while let current, current != "'" {
            index += 1
            guard interpretsEscapes, current == "\\", let escaped = self.current else {
                word.append(literal(current))
                continue
            }
            index += 1
            switch escaped {
            case "n": word.append("\n")
            case "t": word.append("\t")
            case "r": word.append("\r")
            default: word.append(literal(escaped))
            }
        }
        index += 1
    }

    /// Copies the content of double quotes. Expansions stay as written, after a marker.
    private mutating func copyDoubleQuoted(to word: inout String.UnicodeScalarView) {
        index += 1
        copy(upTo: "\"", to: &word)
        index += 1
    }

    /// Copies text by the rules for double quotes.
    ///
    /// - Parameter end: the character to stop at; nil for the end of the text.
    private mutating func copy(upTo end: Unicode.Scalar?, to word: inout String.UnicodeScalarView) {
        while let current, current != end {
            if current == "\\", index + 1 < text.count, "$`\"\\\n".unicodeScalars.contains(text[index + 1]) {
                if text[index + 1] != "\n" { word.append(literal(text[index + 1])) }
                index += 2
            } else if isAhead("$(") || isAhead("${") {
                word.append(ShellText.quoted)
                word.append(current)
                index += 1
                copyGroup(to: &word)
            } else if current == "`" {
                word.append(ShellText.quoted)
                copyBackquoted(to: &word)
            } else if current == "$", beginsExpansion {
                word.append(ShellText.quoted)
                word.append(current)
                index += 1
            } else {
                word.append(literal(current))
                index += 1
            }
        }
    }

    /// Reads a line of a here-document as if it were in double quotes.
    static func quoted(_ line: String) -> String {
        if ShellText.isKnown(line), !line.utf8.contains(UInt8(ascii: "\\")) { return line }
        var lexer = ShellLexer(line)
        var word = String.UnicodeScalarView()
        lexer.copy(upTo: nil, to: &word)
        return String(word)
    }

    /// Copies the text from an opening bracket to the matching closing bracket, unchanged.
    private mutating func copyGroup(to word: inout String.UnicodeScalarView) {
        let end = Self.endOfGroup(in: text, from: index)
        word += text[index..<end]
        index = end
    }

    /// The index after the bracket that closes the one at `start`, or the end of the text.
    static func endOfGroup(in text: [Unicode.Scalar], from start: Int) -> Int {
        let open = text[start]
        let close: Unicode.Scalar = open == "{" ? "}" : ")"
        var depth = 0
        var quote: Unicode.Scalar?
        var index = start
        while index < text.count {
            let current = text[index]
            index += 1
            if current == "\\", quote != "'" {
                index += 1
            } else if let end = quote {
                if current == end { quote = nil }
            } else if current == "'" || current == "\"" {
                quote = current
            } else if current == open {
                depth += 1
            } else if current == close {
                depth -= 1
                if depth == 0 { return index }
            }
        }
        return text.count
    }
}
