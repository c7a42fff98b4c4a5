import PodAnalysis
import RedisText
import SavedText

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
    private(set) var passwords = KnownSecrets()
    /// The values that were found in the place of a password, and their numbers once `numberPasswords` has run.
    private var literals: [String: Int] = [:]
    /// The results since the last finding. All pods of a workload have the same texts.
    private var cache: [String: String] = [:]

    init(passwords: [String]) { for password in passwords { remember(password) } }

    /// Increases when a text reveals something that may change the result for other texts.
    var findingCount: Int { secretVariables.count + passwords.count }

    /// Gives different passwords different placeholders from now on, so that the model still sees a wrong one. That is
    /// not done if one has characters that could be written in several ways.
    mutating func numberPasswords() {
        guard literals.count > 1, !literals.keys.contains(where: { $0.contains(where: "\\\"'`$% ".contains) }) else {
            return
        }
        // The order of the digests reveals nothing about the passwords.
        let ordered: [String] = literals.keys.sorted {
            SHA256.digits(of: Array($0.utf8)) < SHA256.digits(of: Array($1.utf8))
        }
        for (index, value) in ordered.enumerated() { literals[value] = index + 1 }
        cache = [:]
    }

    private mutating func placeholder(for value: String) -> String {
        let number: Int = literals[value] ?? 0
        literals[value] = number
        return number == 0 ? ImportedText.placeholder : "\(ImportedText.placeholder)-\(number)"
    }

    func isSecret(name: String, value: String) -> Bool {
        secretVariables.contains(name) || SecretNames.isSecret(name, value: value)
    }

    /// Redacts the value of a variable or an option that `isSecret`.
    mutating func redact(value: String, of name: String) -> String {
        if SecretNames.isBoolean(value), !secretVariables.contains(name) { return value }
        guard isLiteral(value) else { return redact(value) }
        remember(value)
        return placeholder(for: value)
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
                guard isLiteral(word) else { return redact(word) }
                // AUTH may have a user's name first.
                if !isAuthArgument || index == arguments.count - 1 { remember(word) }
                return placeholder(for: word)
            }
            if followsOption, SecretNames.isSecret(previous, value: word) { return redact(value: word, of: "") }
            // After the user's name in an ACL rule, these signs introduce a password or its hash.
            if index > aclKeywordIndex + 1, let sign = word.first, "><#!".contains(sign),
                isLiteral("\(word.dropFirst())")
            {
                remember(String(word.dropFirst()))
                return "\(sign)\(placeholder(for: String(word.dropFirst())))"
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
        result = passwords.scrubbed(result, with: ImportedText.placeholder)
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
            let value = String(String.UnicodeScalarView(line[range]))
            guard isLiteral(value) else { continue }
            if Self.isCertain(value, after: String(String.UnicodeScalarView(line[..<range.lowerBound]))) {
                remember(value)
            }
            result.append(contentsOf: line[position..<range.lowerBound])
            result.append(contentsOf: placeholder(for: value).unicodeScalars)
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

    /// The locator also takes words of prose and of code, which must stay in other places. So a value that has only
    /// letters counts only after a directive or a login option, outside of comments.
    private static func isCertain(_ value: String, after start: String) -> Bool {
        guard !value.contains(where: \.isWhitespace) else { return false }
        if value.count >= 8, value.contains(where: \.isNumber), value.contains(where: \.isLetter) { return true }
        let words: [Substring] = start.split { $0.isWhitespace || "\"'".contains($0) }
        guard let last = words.last, words[0].first != "#" else { return false }
        if last == "-a" || last == ">" || SecretNames.isDirective(String(last.drop { $0 == "-" })) { return true }
        return last.hasSuffix("=") && last.lowercased().contains("pass")
    }

    /// Adds a password to those that are removed everywhere.
    private mutating func remember(_ password: String) {
        guard !password.contains(ImportedText.placeholder) else { return }
        let earlierCount: Int = passwords.count
        passwords.insert(password)
        if passwords.count != earlierCount { cache = [:] }
    }
}
