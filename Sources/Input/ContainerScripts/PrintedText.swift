/// The output of `echo` and `printf`. Expansions stay as written.
enum PrintedText {
    /// The limit in characters: `printf '%s\n'` repeats its format for every argument.
    private static let longest = 100_000

    /// - Parameter shell: Debian's dash expands `\n` even without `-e`.
    static func echo(_ arguments: [String], _ shell: Shell) -> String {
        let options = arguments.prefix { $0.first == "-" && $0.count > 1 && $0.dropFirst().allSatisfy("neE".contains) }
        let text = arguments[options.count...].joined(separator: " ")
        let interprets = options.contains { $0.contains("e") } || shell == .dash
        return (interprets ? unescaped(text) : text) + (options.contains { $0.contains("n") } ? "" : "\n")
    }

    /// Nil if the format needs more than plain strings and integers.
    static func printf(_ words: [String]) -> String? {
        let words = words.first == "--" ? words.dropFirst() : words[...]
        guard let format = words.first else { return nil }
        // `%%` is not a conversion: `50%% of %s`.
        let parts = format.split(separator: "%%", omittingEmptySubsequences: false).map {
            $0.split(separator: "%", omittingEmptySubsequences: false)
        }
        guard parts.allSatisfy({ $0.dropFirst().allSatisfy { "sdib".contains($0.first ?? " ") } }) else { return nil }
        var arguments = words.dropFirst()
        var printed = ""
        repeat {
            let count = arguments.count
            let texts = parts.map { part in
                part.dropFirst().reduce(unescaped(part[0])) { text, conversion in
                    text + (arguments.popFirst() ?? "") + unescaped(conversion.dropFirst())
                }
            }
            printed += texts.joined(separator: "%")
            guard arguments.count < count else { break }
        } while !arguments.isEmpty && printed.utf8.count <= longest
        return printed.utf8.count <= longest ? printed : nil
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
