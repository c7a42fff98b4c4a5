import PodAnalysis

/// Replaces the passwords in commands, scripts and configuration files, and keeps their syntax intact. References such
/// as `$REDIS_PASSWORD` stay, because they tell the model how to log in.
///
/// It learns as it reads. A finding is a password, or a variable that holds one, and applies to all later texts.
struct Redactor {
    /// `$name` is a reference if this set contains the name. Otherwise it may be a password that begins with a dollar
    /// sign.
    var definedVariables: Set<String> = []
    /// Variables that were found in the place of a password, whatever their names.
    private var secretVariables: Set<String> = []
    /// Passwords that are removed wherever they appear.
    private var passwords: Set<String> = []
    /// The results since the last finding. All pods of a workload have the same texts.
    private var cache: [String: String] = [:]

    init(passwords: [String]) { for password in passwords { remember(password) } }

    /// Increases when a text reveals something that may change the result for other texts.
    var findingCount: Int { secretVariables.count + passwords.count }

    func isSecret(name: String, value: String) -> Bool {
        secretVariables.contains(name) || SecretNames.isSecret(name, value: value)
    }

    /// Redacts the value of a variable or an option that `isSecret`.
    mutating func redact(value: String, of name: String) -> String {
        if SecretNames.isBoolean(value), !secretVariables.contains(name) { return value }
        guard isLiteral(value) else { return redact(value) }
        if name.lowercased().contains("pass") { remember(value) }
        return ImportedText.placeholder
    }

    /// Redacts a command whose words are already split.
    mutating func redact(arguments: [String]) -> [String] {
        let isClient = arguments.contains { $0.hasSuffix("-cli") || $0.hasSuffix("-benchmark") }
        let aclKeywordIndex =
            arguments.firstIndex { ["--user", "setuser"].contains($0.lowercased()) } ?? arguments.count
        let authIndex = isClient ? arguments.firstIndex { $0.lowercased() == "auth" } : nil
        return arguments.enumerated().map { index, word in
            let previous = index > 0 ? arguments[index - 1] : ""
            let followsOption = previous.hasPrefix("-") && !previous.contains { $0 == "=" || $0 == " " }
            let isAuthArgument = authIndex.map { index > $0 } ?? false
            if SecretNames.isDirective(previous) || (isClient && previous == "-a") || isAuthArgument {
                return isLiteral(word) ? ImportedText.placeholder : redact(word)
            }
            // The empty name keeps the value from being remembered as a password.
            if followsOption, SecretNames.isSecret(previous, value: word) { return redact(value: word, of: "") }
            // After the user's name in an ACL rule, these signs introduce a password or its hash.
            if index > aclKeywordIndex + 1, let sign = word.first, "><#!".contains(sign),
                isLiteral("\(word.dropFirst())")
            {
                return "\(sign)\(ImportedText.placeholder)"
            }
            guard let option = word.wholeMatch(of: /(?s)(?<name>-[\w.-]+)=(?<value>.*)/)?.output,
                SecretNames.isSecret(String(option.name), value: String(option.value))
            else { return redact(word) }
            return "\(option.name)=\(redact(value: String(option.value), of: ""))"
        }
    }

    /// Redacts a script or a configuration file.
    mutating func redact(_ text: String) -> String {
        if let known = cache[text] { return known }
        let earlierFindingCount = findingCount
        var result = Self.logicalLines(of: text).map { redact(line: $0) }.joined(separator: "\n")
        if result.contains("PRIVATE KEY-----") {
            result.replace(/(?s)(PRIVATE KEY-----\s*).+?(\s*-----END)/) { "\($0.1)\(ImportedText.placeholder)\($0.2)" }
        }
        // Longest first, in case one password contains another.
        for password in passwords.sorted(by: { ($0.count, $0) > ($1.count, $1) }) {
            result = result.replacing(password, with: ImportedText.placeholder)
        }
        if findingCount == earlierFindingCount { cache[text] = result }
        return result
    }

    /// A line that ends with a backslash continues on the next one.
    private static func logicalLines(of text: String) -> [[Unicode.Scalar]] {
        var lines: [[Unicode.Scalar]] = [[]]
        for scalar in text.unicodeScalars {
            if scalar == "\n", lines[lines.count - 1].last != "\\" {
                lines.append([])
            } else {
                lines[lines.count - 1].append(scalar)
            }
        }
        return lines
    }

    private mutating func redact(line: [Unicode.Scalar]) -> String {
        var result = String.UnicodeScalarView()
        var position = 0
        for range in PasswordLocator(line, secretVariables: secretVariables).all where range.lowerBound >= position {
            guard isLiteral(String(String.UnicodeScalarView(line[range]))) else { continue }
            result.append(contentsOf: line[position..<range.lowerBound])
            result.append(contentsOf: ImportedText.placeholder.unicodeScalars)
            position = range.upperBound
        }
        result.append(contentsOf: line[position...])
        return String(result)
    }

    /// Whether a value contains a literal password. If it only refers to variables, those are marked as secret.
    private mutating func isLiteral(_ value: String) -> Bool {
        // Not a password: the value is the next option, several options, or a regular expression.
        if value.prefixMatch(of: /--[a-z][a-z-]*(\s|=|$)|-a\s|\.\*|\\?\(\.\*/) != nil { return false }
        // A substitution that only prints a constant, such as `$(echo secret)`.
        if value.prefixMatch(of: /(\$\(|`) *(echo|printf) [^$]*$/) != nil { return true }
        // Remove `${NAME}`, `$(NAME)`, `$(command)` and `$NAME`. Any text that remains at the end is literal.
        var names: [Substring] = []
        let reference = /\\?\$+(?:\{(\w+)[^}]*\}|\((\w+)\)|\(.*\)|([A-Za-z_]\w*))/
        var rest = value.replacing(reference) { match -> Substring in
            let (whole, braced, parenthesised, bare) = match.output
            if let bare, !isVariable(String(bare)) { return whole }
            names += [braced, parenthesised, bare].compactMap(\.self)
            return ""
        }
        // Also remove quotes, commands, positional parameters, and the placeholders of printf and of templates.
        rest.replace(/^(\\?["'])*(`.*`|\$[0-9@*]|%s|%[A-Z_]+%|__[A-Z_]+__|\{\{.*\}\})?(\\?["'])*$/, with: "")
        guard rest.isEmpty else { return true }
        if !secretVariables.isSuperset(of: names.map(String.init)) {
            secretVariables.formUnion(names.map(String.init))
            cache = [:]
        }
        return false
    }

    /// Whether `$name` is a reference. A variable may come from a Secret, whose keys are unknown, so a name that looks
    /// like an environment variable counts too.
    private func isVariable(_ name: String) -> Bool {
        definedVariables.contains(name) || name == name.uppercased() && (name.contains("_") || name.contains("PASS"))
    }

    /// Adds a password to those that are removed everywhere, unless it is short or plain. A password such as "redis"
    /// may also be a harmless word of a script, so it is replaced only where a password is expected.
    private mutating func remember(_ password: String) {
        let isPlain = password.allSatisfy { $0.isLowercase || "-_".contains($0) }
        guard password.count >= (isPlain ? 16 : 8), !ImportedText.placeholder.contains(password) else { return }
        if passwords.insert(password).inserted { cache = [:] }
    }
}
