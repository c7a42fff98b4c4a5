/// Splits a command of a compose file into words, with a shell's quotes and backslashes. It expands nothing.
enum CommandWords {
    /// - Parameter isScript: comments are skipped, and the end of each command becomes the word `;`.
    static func split(_ text: String, isScript: Bool) -> [String] {
        var words: [String] = []
        // Nil between words. A pair of quotes is an empty word.
        var word: String?
        var quote: Character?
        var rest: Substring = text[...]
        func append(_ character: Character) {
            if word == nil { word = "" }
            word?.append(character)
        }
        while let character = rest.popFirst() {
            let endsCommand: Bool = isScript && (character == ";" || character.isNewline)
            if character == quote {
                quote = nil
            } else if character == "\\", quote != "'", let escaped = rest.popFirst() {
                // YAML's folded style turns the line break after a backslash into a space.
                if !escaped.isNewline, escaped != " " || word != nil { append(escaped) }
            } else if quote != nil {
                append(character)
            } else if character == "\"" || character == "'" {
                quote = character
                word = word ?? ""
            } else if isScript, character == "#", word == nil {
                rest = rest.drop { !$0.isNewline }
            } else if character.isWhitespace || endsCommand {
                if let word { words.append(word) }
                if endsCommand { words.append(";") }
                word = nil
            } else {
                append(character)
            }
        }
        return words + [word].compactMap(\.self)
    }
}
