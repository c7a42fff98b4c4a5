import SavedText

/// Replacements in a text, by 1-based line and column. The rest of the text is left unchanged.
struct TextPatch {
    struct Position: Comparable {
        var line: Int
        var column: Int

        static func < (one: Self, other: Self) -> Bool { (one.line, one.column) < (other.line, other.column) }
    }

    private struct Piece {
        var from: Position
        var to: Position
        var text: String
    }

    let lines: [Substring]
    private var pieces: [Piece] = []

    init(_ lines: [Substring]) { self.lines = lines }

    /// Several insertions at one position appear in the order in which they were made.
    mutating func replace(_ from: Position, _ to: Position, by text: String) {
        pieces.append(Piece(from: from, to: to, text: text))
    }

    mutating func insert(_ text: String, at position: Position) { replace(position, position, by: text) }

    /// Inserts whole lines before the given line.
    mutating func insert(lines new: [String], before line: Int) {
        guard !new.isEmpty else { return }
        if line > lines.count {
            // The last line has no line feed.
            let last = Position(line: lines.count, column: (lines.last?.unicodeScalars.count ?? 0) + 1)
            let isEnded = lines.last?.isEmpty ?? true
            let text = new.joined(separator: "\n")
            insert(isEnded ? text + "\n" : "\n" + text, at: last)
        } else {
            insert(new.joined(separator: "\n") + "\n", at: Position(line: line, column: 1))
        }
    }

    /// Nil if two replacements overlap.
    var text: String? {
        let ordered = pieces.enumerated().sorted { ($0.element.from, $0.offset) < ($1.element.from, $1.offset) }
            .map(\.element)
        for (one, next) in zip(ordered, ordered.dropFirst()) where one.to > next.from { return nil }
        var text = ""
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
        for piece in ordered {
            copy(to: piece.from)
            text += piece.text
            line = piece.to.line
            column = piece.to.column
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
        for number in (key.line + 1)..<(max(lines.count, key.line) + 1) {
            let line = lines[number - 1]
            let content = line.drop { $0 == " " }
            if content.isEmpty || content.first == "#" && line.count - content.count < key.column { continue }
            let column = line.count - content.count + 1
            let isItem = content == "-" || content.hasPrefix("- ")
            guard column > key.column || column == key.column && isItem else { break }
            end = number + 1
        }
        return end
    }

    /// The position after a value in brackets or quotes, or one between commas.
    func end(ofFlowAt start: Position) -> Position? {
        var depth = 0
        var quote: Character?
        for number in start.line...max(start.line, lines.count) where number <= lines.count {
            var isEscaped = false
            for (offset, character) in lines[number - 1].enumerated()
            where number > start.line || offset + 1 >= start.column {
                let here = Position(line: number, column: offset + 1)
                if let open = quote {
                    if isEscaped {
                        isEscaped = false
                    } else if character == "\\", open == "\"" {
                        isEscaped = true
                    } else if character == open {
                        quote = nil
                        if depth == 0 { return Position(line: number, column: offset + 2) }
                    }
                    continue
                }
                switch character {
                case "\"", "'": quote = character
                case "{", "[": depth += 1
                case "}", "]":
                    if depth == 0 { return here }
                    depth -= 1
                    if depth == 0 { return Position(line: number, column: offset + 2) }
                case "," where depth == 0: return here
                default: break
                }
            }
            if depth == 0, quote == nil { return Position(line: number, column: lines[number - 1].count + 1) }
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
