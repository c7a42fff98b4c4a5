import RedisCluster
package import SavedText

/// The output of `redis-cli CONFIG GET '*'`: each directive on a line and its value on the next. On a terminal both are
/// numbered and quoted. With RESP3 they share a line: `1# "name" => "value"`.
package enum ConfigGetOutput {
    /// Converts it to a redis.conf, keeping each directive's line number; nil for any other text.
    package static func configuration(_ file: SourceFile) -> SourceFile? {
        // A server's full configuration is about 400 lines.
        guard file.lines.count <= 5000 else { return nil }
        if let first = file.text.first(where: { !$0.isWhitespace }), first == "{" || first == "[" {
            return ofJSON(file)
        }
        guard !file.lines.contains(where: { $0.utf8.starts(with: "apiVersion:".utf8) }) else { return nil }
        return ofLines(file)
    }

    private static func ofLines(_ file: SourceFile) -> SourceFile? {
        var lines = Array(repeating: "", count: file.lines.count)
        var directiveCount = 0
        var otherLineCount = 0
        // The index of the last line that was read as a value, and so is not a name.
        var valueLine: Int?
        for index in file.lines.indices where index != valueLine {
            let text = withoutNumbering(file.lines[index]).text
            let nameAndValue = text.split(separator: " => ", maxSplits: 1, omittingEmptySubsequences: false)
            let name = unquoted(nameAndValue[0]).lowercased()
            if name.isEmpty || PastedLines.isPrompt(file.lines[index]) { continue }
            guard let directive = RedisDirective.named(name) else {
                otherLineCount += 1
                continue
            }
            var value = ""
            if nameAndValue.count == 2 {
                value = unquoted(nameAndValue[1])
            } else if let next = Self.value(onLine: index + 1, of: file) {
                value = next
                valueLine = index + 1
            }
            directiveCount += 1
            lines[index] = line(directive, name, value)
        }
        // At least three quarters of the entries must be directives.
        guard directiveCount > 0, directiveCount >= otherLineCount * 3 else { return nil }
        return file.replacing(lines)
    }

    /// Nil if the line has the next name already: an editor may have removed blank lines, and with them empty values.
    private static func value(onLine index: Int, of file: SourceFile) -> String? {
        guard index < file.lines.count else { return nil }
        let (text, isQuoted) = withoutNumbering(file.lines[index])
        return isQuoted || !isName(text) ? unquoted(text) : nil
    }

    /// Parses the output of `redis-cli --json`: alternating names and values, all of them strings.
    private static func ofJSON(_ file: SourceFile) -> SourceFile? {
        let parts = file.text.utf8.split(separator: UInt8(ascii: "\""), omittingEmptySubsequences: false)
        // Every second part is between quotes.
        let texts = parts.enumerated().filter { $0.offset % 2 == 1 }.map { String(Substring($0.element)) }
        guard texts.count >= 2, texts.count % 2 == 0 else { return nil }
        var lines: [String] = []
        for pair in stride(from: 0, to: texts.count, by: 2) {
            let name = texts[pair].lowercased()
            if let directive = RedisDirective.named(name) { lines.append(line(directive, name, texts[pair + 1])) }
        }
        // At least three quarters of the pairs must be directives.
        guard lines.count * 4 >= texts.count / 2 * 3, !file.text.contains("\\\"") else { return nil }
        return SourceFile(path: file.path, text: lines.joined(separator: "\n"))
    }

    /// Strips the number that redis-cli shows on a terminal: `12) `, or `12# ` with RESP3.
    private static func withoutNumbering(_ line: Substring) -> (text: String, isQuoted: Bool) {
        var text = line.trimmed[...]
        let digits = text.prefix { $0.isNumber }
        if !digits.isEmpty, let sign = text.dropFirst(digits.count).first, sign == ")" || sign == "#" {
            text = text.dropFirst(digits.count + 1).trimmed[...]
            return (String(text), text.hasPrefix("\""))
        }
        return (String(text), false)
    }

    private static func unquoted(_ text: some StringProtocol) -> String {
        let text = text.trimmed
        guard text.hasPrefix("\""), let words = RedisConfText.words(of: text), words.count == 1 else { return text }
        return words[0].text
    }

    private static func isName(_ text: String) -> Bool {
        RedisDirective.named(text.lowercased()) != nil
    }

    /// The output does not name its server, and some values exist in only one product or version.
    private static func isValid(_ words: [String], for directive: RedisDirective) -> Bool {
        EngineVersion.all.contains { (try? directive.value(of: words, for: $0.version)) != nil }
    }

    /// The directive as a redis.conf line; empty if the value means unset, or if no redis.conf may have it.
    private static func line(_ directive: RedisDirective, _ name: String, _ value: String) -> String {
        let words = RedisConfText.words(of: value)?.map(\.text) ?? [value]
        if !words.isEmpty, isValid(words, for: directive) { return "\(name) \(value)" }
        // An empty value means unset, except that `save ""` turns the default snapshots off.
        guard isValid([value], for: directive), !value.isEmpty || name == "save" else { return "" }
        let quoted = value.flatMap { $0 == "\"" || $0 == "\\" ? "\\\($0)" : String($0) }
        return "\(name) \"\(String(quoted))\""
    }
}
