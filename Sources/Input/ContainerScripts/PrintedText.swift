/// The output of `echo` and `printf`. Expansions stay as written.
enum PrintedText {
    /// The output is limited, because printf repeats its format until all arguments are used.
    private static let maxOutputBytes = 100_000

    /// - Parameter shell: Debian's dash expands `\n` even without `-e`.
    static func echo(_ arguments: [String], _ shell: Shell) -> String {
        let options = arguments.prefix { $0.first == "-" && $0.count > 1 && $0.dropFirst().allSatisfy("neE".contains) }
        let text = arguments[options.count...].joined(separator: " ")
        let expandsEscapes = options.contains { $0.contains("e") } || shell == .dash
        let omitsLineFeed = options.contains { $0.contains("n") }
        let line = expandsEscapes ? unescaped(text) : text
        return omitsLineFeed ? line : line + "\n"
    }

    /// Nil if the format needs more than plain strings and integers.
    static func printf(_ words: [String]) -> String? {
        let words = words.first == "--" ? words.dropFirst() : words[...]
        guard let format = words.first else { return nil }
        // `%%` is a literal percent sign. The sections between them are split at each `%`, so every piece of a section
        // but the first begins with a conversion letter.
        let sections = format.split(separator: "%%", omittingEmptySubsequences: false).map {
            $0.split(separator: "%", omittingEmptySubsequences: false)
        }
        let conversions = sections.flatMap { $0.dropFirst() }
        guard conversions.allSatisfy({ "sdib".contains($0.first ?? " ") }) else { return nil }
        var arguments = words.dropFirst()
        var printed = ""
        repeat {
            let argumentsBefore = arguments.count
            let texts = sections.map { pieces in
                pieces.dropFirst().reduce(unescaped(pieces[0])) { text, conversion in
                    text + (arguments.popFirst() ?? "") + unescaped(conversion.dropFirst())
                }
            }
            printed += texts.joined(separator: "%")
            guard arguments.count < argumentsBefore else { break }
        } while !arguments.isEmpty && printed.utf8.count <= maxOutputBytes
        return printed.utf8.count <= maxOutputBytes ? printed : nil
    }

    private static func unescaped(_ text: some StringProtocol) -> String {
        guard text.contains("\\") else { return String(text) }
        var result = ""
        var rest = text[...]
        while let first = rest.popFirst() {
            guard first == "\\", let escaped = rest.popFirst() else {
                result.append(first)
                continue
            }
            switch escaped {
            case "n": result.append("\n")
            case "t": result.append("\t")
            case "r": result.append("\r")
            case "\\", "\"", "'": result.append(escaped)
            default: result += [first, escaped]
            }
        }
        return result
    }
}
