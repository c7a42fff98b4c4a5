import RedisText

/// Finds the places in one line of a script or a configuration file where a password may be written.
///
/// `all` combines three searches: ACL rules, URLs, and values that follow a word such as `requirepass` or `-a`.
/// Positions are indices of Unicode scalars. Reading outside the line is safe, and gives a line feed.
struct PasswordLocator {
    private let line: QuotedLine
    /// The variables that are known to hold a password, whatever their names.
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
            let isEscape = line[end] == "\\" && "nrt".unicodeScalars.contains(line[end + 1])
            position = end + (isEscape ? 2 : 1)
        }
        return ranges.filter { !$0.isEmpty }.sorted { $0.lowerBound < $1.lowerBound }
    }

    /// Whether the line seems to run a program such as redis-cli or valkey-benchmark.
    private var callsClient: Bool { ["cli", "-benchmark"].contains(where: lowercased.contains) }

    /// The passwords that a word introduces, if it is a directive, a login option or the name of a secret.
    private func values(after word: Range<Int>) -> [Range<Int>] {
        let name = line.text(word)
        let before = line[word.lowerBound - 1]
        // `$NAME` reads a variable, and `^NAME` is a search pattern. Neither sets a value.
        guard before != "$", before != "^" else { return [] }
        if before == "{", line[word.lowerBound - 2] == "$" { return defaultValue(after: word) }
        if SecretNames.isDirective(String(name.drop { $0 == "-" })), line[word.upperBound] != "=" {
            if let value = directiveValue(after: word) { return [value] }
        }
        if !isComment, let values = loginValues(of: name, after: word) { return values }
        guard secretVariables.contains(name) || SecretNames.isSecret(name), let value = settingValue(after: word)
        else { return [] }
        return isSecret(name, value: value) ? [value] : []
    }

    private func isSecret(_ name: String, value: Range<Int>) -> Bool {
        if secretVariables.contains(name) { return true }
        let text = line.text(value)
        return SecretNames.isSecret(name, value: text) && !SecretNames.isBoolean(text)
    }

    /// The next argument, also in `"--requirepass" "VALUE"` and `["--requirepass", "VALUE"]`.
    private func argument(after word: Range<Int>) -> Range<Int>? {
        var end = word.upperBound
        if line.isQuote(end), line.isQuote(word.lowerBound - 1) { end = line.skip(",", from: end + 1) }
        let start = line.skipBlanks(from: end)
        let isSeparated = start > end || line[end - 1] == ","
        return isSeparated ? line.word(at: start) : nil
    }

    /// `requirepass VALUE`, as a line of a file or as a part of a command.
    private func directiveValue(after word: Range<Int>) -> Range<Int>? {
        let start = line.skipBlanks(from: word.upperBound)
        let isConfigurationLine = word.lowerBound == firstWord && line[firstWord] != "-" && start > word.upperBound
        if isConfigurationLine {
            let value = line.configurationValue(at: start)
            // The stock redis.conf has examples and explanations in its comments.
            let isExample = ["foobared", "<"].contains(where: line.text(value).hasPrefix)
            return isComment && isExample ? nil : value
        }
        // The part of the current shell command that precedes the word.
        let command = line.text(0..<word.lowerBound).lowercased().split { "|;&(".contains($0) }.last ?? ""
        let isSearch = command.split(separator: " ").contains { ["grep", "awk", "get"].contains($0) }
        let isProse = isComment && line[word.lowerBound] != "-" && !callsClient
        guard !isSearch, !isProse, let value = argument(after: word) else { return nil }
        // A script may edit the stock example, as in `sed 's/# requirepass foobared/.../'`.
        let isStockExample = line.text(value) == "foobared" && command.contains("#")
        return isStockExample ? nil : value
    }

    /// `redis-cli -a VALUE`, `AUTH [USER] VALUE`, `curl -u VALUE` and `Authorization: Bearer VALUE`.
    private func loginValues(of name: String, after word: Range<Int>) -> [Range<Int>]? {
        if isCredentialOption(name, at: word.lowerBound) { return argument(after: word).map { [$0] } }
        let isAuthCommand = name == "AUTH" || (name == "auth" && callsClient)
        guard isAuthCommand, let first = argument(after: word) else { return nil }
        // `2>` begins a redirection, not a second argument.
        guard let second = argument(after: first), !line.text(second).hasPrefix("2>") else { return [first] }
        return [first, second]
    }

    /// Whether the argument after this word is a password or a token.
    private func isCredentialOption(_ name: String, at position: Int) -> Bool {
        switch name {
        // A quoted "-a" may be in a list of arguments whose command is on another line.
        case "-a": (callsClient && !line.isInTest(position)) || line.isQuote(position - 1)
        case "-u": lowercased.contains("curl ") && lowercased.contains(":")
        case "--user": lowercased.contains("curl ")
        case "Bearer", "Basic": lowercased.contains("authorization")
        default: false
        }
    }

    /// `NAME=VALUE`, `--name VALUE`, `name: VALUE`, `"name": "VALUE"` and `name = VALUE`.
    private func settingValue(after word: Range<Int>) -> Range<Int>? {
        let nameEnd = word.upperBound
        if line[nameEnd] == "=" {
            let isComparison = line[nameEnd + 1] == "=" && line[nameEnd + 2] == " "
            return isComparison ? nil : line.word(at: nameEnd + 1)
        }
        if line[word.lowerBound] == "-" { return argument(after: word) }
        let separator = line.skipBlanks(from: line.isQuote(nameEnd) ? nameEnd + 1 : nameEnd)
        let valueStart = line.skipBlanks(from: separator + 1)
        let hasGapAfterName = separator > nameEnd
        let hasGapAfterSeparator = valueStart > separator + 1
        let isColonPair = line[separator] == ":" && (hasGapAfterSeparator || hasGapAfterName)
        let isPair = isColonPair || (line[separator] == "=" && hasGapAfterName)
        guard word.lowerBound == firstWord else { return isPair ? line.word(at: valueStart) : nil }
        // If the name begins the line, as in YAML, an unquoted value extends to the end of the line.
        if isPair {
            return line.isQuote(valueStart) ? line.word(at: valueStart) : valueStart..<max(valueStart, line.count)
        }
        // `name VALUE` in a configuration file, but not the definition of a function, `name ()`.
        guard hasGapAfterName, !isComment, line[separator] != "(" else { return nil }
        return line.configurationValue(at: separator)
    }

    /// `${NAME:-VALUE}`.
    private func defaultValue(after word: Range<Int>) -> [Range<Int>] {
        var nameEnd = word.lowerBound
        while ShellNames.isOfName(line[nameEnd]) { nameEnd += 1 }
        let name = line.text(word.lowerBound..<nameEnd)
        let operatorPosition = line.skip(":", from: nameEnd)
        guard line[operatorPosition] == "-" || line[operatorPosition] == "=",
            let closingBrace = line.closing(of: word.lowerBound - 1)
        else {
            return []
        }
        let value = operatorPosition + 1..<closingBrace
        return isSecret(name, value: value) ? [value] : []
    }

    /// The passwords in an ACL rule, such as `user NAME on >VALUE`. `#` adds a hash, and `<` and `!` remove them.
    private var aclPasswords: [Range<Int>] {
        // A rule follows SETUSER, `user` at the start of a line, or `user NAME` with a later `on` or `off`.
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
            // Unless it is escaped or quoted, the character is shell syntax, such as a redirection.
            let isLiteral = before == "\\" || line.enclosingQuote(at: position) != nil
            return isLiteral ? line.word(at: position + 1) : nil
        }
    }

    /// `redis://USER:VALUE@HOST` and `redis://VALUE@HOST`.
    private var urlPasswords: [Range<Int>] {
        guard lowercased.contains("://") else { return [] }
        let separators = (0..<line.count).filter { line[$0] == ":" && line[$0 + 1] == "/" && line[$0 + 2] == "/" }
        return separators.compactMap { separator in
            let url = (separator + 3..<line.count).prefix { !line[$0].properties.isWhitespace }
            guard let end = url.last(where: { line[$0] == "@" }) else { return nil }
            let colon = (url.lowerBound..<end).first { line[$0] == ":" }
            return (colon.map { $0 + 1 } ?? url.lowerBound)..<end
        }
    }
}
