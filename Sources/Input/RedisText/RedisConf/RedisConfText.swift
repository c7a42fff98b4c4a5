package import SavedText

/// The lines of a redis.conf from any source, each with its location.
package struct RedisConfText {
    package struct Line {
        package var text: String
        /// The location of the line's first character.
        var start: InputLocation
        /// False if all lines share one place, as in a quoted JSON string.
        var hasColumns: Bool
        /// The name of its source in listings: `redis.conf`, `ConfigMap redis`.
        var origin: String
        /// The text comes from a Secret, so it is never quoted.
        package var isHidden = false

        /// - Parameter column: the zero-based offset in `text`, in Unicode scalars.
        func location(column: Int) -> InputLocation {
            guard hasColumns, case .file(let path, let line, let startColumn) = start else { return start }
            return .file(path, line: line, column: startColumn + column)
        }
    }

    package var lines: [Line]

    /// Reads a standalone file, dropping prompts and code fences from pasting.
    package init(file: SourceFile, origin: String) {
        lines = file.lines.enumerated().map { index, text in
            // A command that printed the file, and the fences around it.
            let isPasted = text.hasPrefix("```") || PastedLines.isPrompt(text)
            return Line(
                text: isPasted ? "" : String(text), start: .file(file.path, line: index + 1, column: 1),
                hasColumns: true,
                origin: origin)
        }
    }

    /// Lines that share one source location.
    package init(lines contents: [String], at location: InputLocation, origin: String) {
        lines = contents.map { Line(text: $0, start: location, hasColumns: false, origin: origin) }
    }

    /// A value of a ConfigMap. The lines of a literal block are those of the file, indented.
    package init(value: YAMLNode, in file: SourceFile?, origin: String) {
        let contents = SourceFile.lines(of: value.text ?? "").map(String.init)
        guard case .scalar(_, .block) = value.content, case .file(let path, let headerLine, _) = value.location,
            let file
        else {
            lines = RedisConfText(lines: contents, at: value.location, origin: origin).lines
            return
        }
        lines = contents.enumerated().map { index, content in
            // The one-based number of the line with `|` is also the zero-based index of the block's first line.
            let fileLineIndex = headerLine + index
            let lengthInFile = fileLineIndex < file.lines.count ? file.lines[fileLineIndex].unicodeScalars.count : 0
            let indentation = max(0, lengthInFile - content.unicodeScalars.count)
            return Line(
                text: content, start: .file(path, line: fileLineIndex + 1, column: indentation + 1), hasColumns: true,
                origin: origin)
        }
    }

    /// Splits a line into words as redis-server does (sds.c, sdssplitargs): double quotes with escapes, single quotes
    /// with only \', and white space. Nil if a quote is not closed or runs into another word.
    package static func words(of line: String) -> [(text: String, column: Int)]? {
        var words: [(text: String, column: Int)] = []
        let characters = Array(line.unicodeScalars)
        var index = 0
        while true {
            while index < characters.count, isWhitespace(characters[index]) { index += 1 }
            guard index < characters.count else { return words }
            let column = index
            guard let word = word(in: characters, from: &index) else { return nil }
            words.append((word, column))
        }
    }

    /// Looking up a Unicode property is slow, and nearly all characters are printable ASCII.
    private static func isWhitespace(_ character: Unicode.Scalar) -> Bool {
        if character == " " { return true }
        let isPrintableASCII = character.value >= 32 && character.value <= 126
        return !isPrintableASCII && character.properties.isWhitespace
    }

    private static func word(in characters: [Unicode.Scalar], from index: inout Int) -> String? {
        var word = String.UnicodeScalarView()
        while index < characters.count, !isWhitespace(characters[index]) {
            switch characters[index] {
            case "\"", "'":
                guard let quoted = quoted(in: characters, from: &index) else { return nil }
                word += quoted.unicodeScalars
                // The closing quote ends the word; anything attached to it is an error.
                if index < characters.count, !isWhitespace(characters[index]) { return nil }
                return String(word)
            default:
                word.append(characters[index])
                index += 1
            }
        }
        return String(word)
    }

    /// Reads from the opening quote at `index` to just after the closing one; nil if there is none.
    private static func quoted(in characters: [Unicode.Scalar], from index: inout Int) -> String? {
        let quote = characters[index]
        var text = String.UnicodeScalarView()
        index += 1
        while index < characters.count {
            let character = characters[index]
            index += 1
            if character == quote { return String(text) }
            guard character == "\\", index < characters.count else {
                text.append(character)
                continue
            }
            let escaped = characters[index]
            if quote == "'" {
                guard escaped == "'" else {
                    text.append(character)
                    continue
                }
                text.append(escaped)
                index += 1
            } else {
                index += 1
                text.append(unescaped(escaped, in: characters, from: &index))
            }
        }
        return nil
    }

    /// The character that a backslash followed by `escaped` means. For `\xHH`, moves `index` past the two digits.
    private static func unescaped(
        _ escaped: Unicode.Scalar, in characters: [Unicode.Scalar], from index: inout Int
    ) -> Unicode.Scalar {
        switch escaped {
        case "n": return "\n"
        case "r": return "\r"
        case "t": return "\t"
        case "b": return "\u{8}"
        case "a": return "\u{7}"
        case "x":
            guard index + 1 < characters.count,
                let byte = UInt8(String(String.UnicodeScalarView(characters[index...(index + 1)])), radix: 16)
            else { return escaped }
            index += 2
            return Unicode.Scalar(byte)
        default: return escaped
        }
    }
}
