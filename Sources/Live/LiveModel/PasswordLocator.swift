/// Finds the places in one line of a script or a configuration file where a password may be written.
struct PasswordLocator {
    private let line: QuotedLine
    private let secretVariables: Set<String>
    private let lowercased: String
    private let isComment: Bool
    /// The position of the first word, after any indentation and comment signs.
    private let firstWord: Int

    init(_ scalars: [Unicode.Scalar], secretVariables: Set<String>) {
        line = QuotedLine(scalars)
        self.secretVariables = secretVariables
        lowercased = line.text(0..<scalars.count).lowercased()
        isComment = line[line.skip(" \t", from: 0)] == "#"
        firstWord = line.skip(" \t#", from: 0)
    }

    /// The ranges, sorted by their start. They may overlap.
    var all: [Range<Int>] {
        var ranges = aclPasswords + urlPasswords
        var position = 0
        while position < line.count {
            var end = position
            while ShellNames.isOfName(line[end]) || line[end] == "-" || line[end] == "." { end += 1 }
            if end > position { ranges += values(after: position..<end) }
            // The `n` of `\n` does not begin the next word.
            position = end + (line[end] == "\\" && "nrt".unicodeScalars.contains(line[end + 1]) ? 2 : 1)
        }
        return ranges.filter { !$0.isEmpty }.sorted { $0.lowerBound < $1.lowerBound }
    }

    private var callsClient: Bool { ["cli", "-benchmark"].contains(where: lowercased.contains) }

    private func values(after word: Range<Int>) -> [Range<Int>] {
        let name = line.text(word)
        let before = line[word.lowerBound - 1]
        guard before != "$", before != "^" else { return [] }
        if before == "{", line[word.lowerBound - 2] == "$" { return defaultValue(after: word) }
        if SecretNames.isDirective(String(name.drop { $0 == "-" })), line[word.upperBound] != "=" {
            if let value = directiveValue(after: word) { return [value] }
        }
        if !isComment, let values = loginValues(of: name, after: word) { return values }
        guard secretVariables.contains(name) || SecretNames.isSecret(name), let value = settingValue(after: word)
        else { return [] }
        let text = line.text(value)
        let isSecret = SecretNames.isSecret(name, value: text) && !SecretNames.isBoolean(text)
        return isSecret || secretVariables.contains(name) ? [value] : []
    }

    /// The next argument, also in `"--requirepass" "VALUE"` and `["--requirepass", "VALUE"]`.
    private func argument(after word: Range<Int>) -> Range<Int>? {
        var end = word.upperBound
        if line.isQuote(end), line.isQuote(word.lowerBound - 1) { end = line.skip(",", from: end + 1) }
        let start = line.skipBlanks(from: end)
        return start > end || line[end - 1] == "," ? line.word(at: start) : nil
    }

    /// `requirepass VALUE`, as a line of a file or as a part of a command.
    private func directiveValue(after word: Range<Int>) -> Range<Int>? {
        let start = line.skipBlanks(from: word.upperBound)
        if word.lowerBound == firstWord, line[firstWord] != "-", start > word.upperBound {
            let value = line.configurationValue(at: start)
            // The stock redis.conf has examples and explanations in its comments.
            let isExample = ["foobared", "<"].contains(where: line.text(value).hasPrefix)
            return isComment && isExample ? nil : value
        }
        let command = line.text(0..<word.lowerBound).lowercased().split { "|;&(".contains($0) }.last ?? ""
        let isSearch = command.split(separator: " ").contains { ["grep", "awk", "get"].contains($0) }
        guard !isSearch, !isComment || line[word.lowerBound] == "-" || callsClient, let value = argument(after: word)
        else { return nil }
        return line.text(value) == "foobared" && command.contains("#") ? nil : value
    }

    /// `redis-cli -a VALUE`, `AUTH [USER] VALUE`, `curl -u VALUE` and `Authorization: Bearer VALUE`.
    private func loginValues(of name: String, after word: Range<Int>) -> [Range<Int>]? {
        switch name {
        case "-a" where callsClient && !line.isInTest(word.lowerBound) || line.isQuote(word.lowerBound - 1),
            "-u" where lowercased.contains("curl ") && lowercased.contains(":"),
            "--user" where lowercased.contains("curl "),
            "Bearer" where lowercased.contains("authorization"), "Basic" where lowercased.contains("authorization"):
            return argument(after: word).map { [$0] }
        case "AUTH",
            "auth" where callsClient:
            guard let first = argument(after: word) else { return nil }
            guard let second = argument(after: first), !line.text(second).hasPrefix("2>") else { return [first] }
            return [first, second]
        default: return nil
        }
    }

    /// `NAME=VALUE`, `--name VALUE`, `name: VALUE`, `"name": "VALUE"` and `name = VALUE`.
    private func settingValue(after word: Range<Int>) -> Range<Int>? {
        let end = word.upperBound
        if line[end] == "=" { return line[end + 1] == "=" && line[end + 2] == " " ? nil : line.word(at: end + 1) }
        if line[word.lowerBound] == "-" { return argument(after: word) }
        let sign = line.skipBlanks(from: line.isQuote(end) ? end + 1 : end)
        let start = line.skipBlanks(from: sign + 1)
        let isPair = line[sign] == ":" && (start > sign + 1 || sign > end) || line[sign] == "=" && sign > end
        guard word.lowerBound == firstWord else { return isPair ? line.word(at: start) : nil }
        if isPair { return line.isQuote(start) ? line.word(at: start) : start..<max(start, line.count) }
        let value = line.configurationValue(at: sign)
        return sign > end && !isComment && line[sign] != "(" ? value : nil
    }

    /// `${NAME:-VALUE}`.
    private func defaultValue(after word: Range<Int>) -> [Range<Int>] {
        var end = word.lowerBound
        while ShellNames.isOfName(line[end]) { end += 1 }
        let name = line.text(word.lowerBound..<end)
        let sign = line.skip(":", from: end)
        guard line[sign] == "-" || line[sign] == "=", let close = line.closing(of: word.lowerBound - 1) else {
            return []
        }
        let value = sign + 1..<close
        let isSecret = SecretNames.isSecret(name, value: line.text(value)) && !SecretNames.isBoolean(line.text(value))
        return isSecret || secretVariables.contains(name) ? [value] : []
    }

    /// `user NAME on >VALUE`, and `#VALUE` for a hash.
    private var aclPasswords: [Range<Int>] {
        guard lowercased.contains("user"), !isComment || lowercased.contains(" >"),
            let rule = lowercased.firstMatch(of: /setuser\s|^[\s#]*user\s|user\s+\S+\s(?=(.*\s)?(on|off)\b)/)
        else { return [] }
        let start = lowercased[..<rule.range.upperBound].unicodeScalars.count
        let isFileLine = line.text(firstWord..<firstWord + 4).lowercased() == "user"
        return (min(start, line.count)..<line.count).compactMap { position in
            let before = line[position - 1]
            guard "><#!".unicodeScalars.contains(line[position]) else { return nil }
            if line.isQuote(position - 1), line.enclosingQuote(at: position) == before {
                return line.closing(of: position - 1).map { position + 1..<$0 }
            }
            guard before == " " || before == "\t" || before == "\\" else { return nil }
            if isFileLine { return line.configurationValue(at: position + 1) }
            // Outside quotes, the shell treats it as a redirection.
            return before == "\\" || line.enclosingQuote(at: position) != nil ? line.word(at: position + 1) : nil
        }
    }

    /// `redis://USER:VALUE@HOST` and `redis://VALUE@HOST`.
    private var urlPasswords: [Range<Int>] {
        guard lowercased.contains("://") else { return [] }
        return (0..<line.count).filter { line[$0] == ":" && line[$0 + 1] == "/" && line[$0 + 2] == "/" }.compactMap {
            scheme in
            let url = (scheme + 3..<line.count).prefix { !line[$0].properties.isWhitespace }
            guard let end = url.last(where: { line[$0] == "@" }) else { return nil }
            let colon = (url.lowerBound..<end).first { line[$0] == ":" }
            return (colon.map { $0 + 1 } ?? url.lowerBound)..<end
        }
    }
}
