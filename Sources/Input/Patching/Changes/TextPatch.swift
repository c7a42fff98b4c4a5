import SavedText

/// Replacements in a text, by 1-based line and column. The rest of the text is left unchanged.
///
/// Edits are collected first and applied by `text`, so every position refers to the original lines. The `end` methods
/// find the extent of the YAML value that an edit replaces.
struct TextPatch {
    struct Position: Comparable {
        var line: Int
        var column: Int

        static func < (one: Self, other: Self) -> Bool { (one.line, one.column) < (other.line, other.column) }
    }

    private struct Replacement {
        var from: Position
        /// Exclusive.
        var to: Position
        var text: String
    }

    let lines: [Substring]
    private var replacements: [Replacement] = []

    init(_ lines: [Substring]) { self.lines = lines }

    /// Several insertions at one position appear in the order in which they were made.
    mutating func replace(_ from: Position, _ to: Position, by text: String) {
        replacements.append(Replacement(from: from, to: to, text: text))
    }

    mutating func insert(_ text: String, at position: Position) { replace(position, position, by: text) }

    /// Inserts whole lines before the given line.
    mutating func insert(lines newLines: [String], before line: Int) {
        guard !newLines.isEmpty else { return }
        if line > lines.count {
            // The last line has no line feed.
            let last = Position(line: lines.count, column: (lines.last?.unicodeScalars.count ?? 0) + 1)
            let endsWithLineFeed = lines.last?.isEmpty ?? true
            let text = newLines.joined(separator: "\n")
            insert(endsWithLineFeed ? text + "\n" : "\n" + text, at: last)
        } else {
            insert(newLines.joined(separator: "\n") + "\n", at: Position(line: line, column: 1))
        }
    }

    /// The text with all replacements applied; nil if two of them overlap.
    var text: String? {
        let ordered = replacements.enumerated().sorted { ($0.element.from, $0.offset) < ($1.element.from, $1.offset) }
            .map(\.element)
        for (one, next) in zip(ordered, ordered.dropFirst()) where one.to > next.from { return nil }
        var text = ""
        // The cursor: the first position of the original that has been neither copied nor replaced.
        var line = 1
        var column = 1
        func copy(to end: Position) {
            while line < end.line, line <= lines.count {
                text += String(lines[line - 1].unicodeScalars.dropFirst(column - 1)) + "\n"
                line = line + 1
                column = 1
            }
            guard line <= lines.count, column < end.column else { return }
            text += String(lines[line - 1].unicodeScalars.dropFirst(column - 1).prefix(end.column - column))
            column = end.column
        }
        for replacement in ordered {
            copy(to: replacement.from)
            text += replacement.text
            line = replacement.to.line
            column = replacement.to.column
        }
        copy(to: Position(line: lines.count, column: .max))
        return text
    }

    // MARK: Positions

    func character(at position: Position) -> Unicode.Scalar? {
        guard lines.indices.contains(position.line - 1) else { return nil }
        return lines[position.line - 1].unicodeScalars.dropFirst(position.column - 1).first
    }

    /// The line after the entry of a block mapping, which includes lines that are indented further and a list's dashes.
    func end(ofKeyAt key: Position) -> Int {
        var end = key.line + 1
        for lineNumber in (key.line + 1)..<(max(lines.count, key.line) + 1) {
            let line = lines[lineNumber - 1]
            let content = line.drop { $0 == " " }
            let indentation = line.count - content.count
            let isOuterComment = content.first == "#" && indentation < key.column
            if content.isEmpty || isOuterComment { continue }
            let column = indentation + 1
            let isItem = content == "-" || content.hasPrefix("- ")
            guard column > key.column || (column == key.column && isItem) else { break }
            end = lineNumber + 1
        }
        return end
    }

    /// The position after a value in brackets or quotes, or one between commas.
    /// Nil if a bracket or a quote is never closed.
    func end(ofFlowAt start: Position) -> Position? {
        var depth = 0
        var quote: Character?
        for lineNumber in start.line...max(start.line, lines.count) where lineNumber <= lines.count {
            var isEscaped = false
            for (offset, character) in lines[lineNumber - 1].enumerated()
            where lineNumber > start.line || offset + 1 >= start.column {
                let here = Position(line: lineNumber, column: offset + 1)
                let afterCharacter = Position(line: lineNumber, column: offset + 2)
                if let openingQuote = quote {
                    if isEscaped {
                        isEscaped = false
                    } else if character == "\\", openingQuote == "\"" {
                        isEscaped = true
                    } else if character == openingQuote {
                        quote = nil
                        if depth == 0 { return afterCharacter }
                    }
                    continue
                }
                switch character {
                case "\"", "'": quote = character
                case "{", "[": depth += 1
                case "}", "]":
                    if depth == 0 { return here }
                    depth -= 1
                    if depth == 0 { return afterCharacter }
                case "," where depth == 0: return here
                default: break
                }
            }
            if depth == 0, quote == nil { return Position(line: lineNumber, column: lines[lineNumber - 1].count + 1) }
        }
        return nil
    }
}

extension InputLocation {
    /// Nil if the place is not in a file.
    var textPosition: TextPatch.Position? {
        guard case .file(_, let line, let column) = self else { return nil }
        return TextPatch.Position(line: line, column: column)
    }
}
