extension Phrase {
    /// Breaks text into lines of at most `width` characters. An option stays with its value, and a number with its
    /// unit.
    package static func lines(of text: String, width: Int) -> [String] {
        var lines: [String] = []
        for piece in unbreakablePieces(of: text) {
            if let last = lines.last, last.count + 1 + piece.count <= width {
                lines[lines.count - 1] += " \(piece)"
            } else {
                lines.append(piece)
            }
        }
        return lines
    }

    private static let units: Set<Substring> = ["%", "ms", "s", "min", "h", "B", "KiB", "MiB", "GiB", "TiB"]

    private static func unbreakablePieces(of text: String) -> [String] {
        var pieces: [String] = []
        var previous: Substring = ""
        for word in text.split(whereSeparator: \.isWhitespace) {
            let isOption = previous == "-o" || previous.hasPrefix("--") && previous.last?.isLetter == true
            let isUnit = previous.last?.isNumber == true && units.contains(word.prefix { !".,;:)".contains($0) })
            if isOption && !word.hasPrefix("-") || isUnit {
                pieces[pieces.count - 1] += " \(word)"
            } else {
                pieces.append(String(word))
            }
            previous = word
        }
        return pieces
    }
}
