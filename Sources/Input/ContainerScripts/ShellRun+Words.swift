/// Word expansion: variables, command substitution, arithmetic, braces.
///
/// An expansion whose value the manifests don't show stays in the word as source text, such as `$POD_IP`.
/// `ShellText.isKnown` tells whether a text is free of such expansions.
///
/// Expansion has side effects, so expand each word only once: `$(...)` adds to `commands`, `${A:=B}` and `$((i++))`
/// assign variables, and an unset variable may be recorded as a refusal.
extension ShellRun {
    /// The most bytes that expansion may add to a word: `a=$a$a` forty times would exhaust memory.
    private static let maxGrowthBytes = 65_536

    /// The value of an expansion.
    private enum Expansion {
        case text(String)
        /// Separate words, even in quotes: `"$@"`.
        case list([String])
    }

    /// Expands a word and splits it into fields.
    mutating func fields(of word: ShellScript.Word) -> [String] {
        if word.isBare, word.text.utf8.contains(UInt8(ascii: "{")), let words = ShellBraces.expanded(word.text) {
            return words.flatMap { expand($0, splits: true, keepsEmpty: false) }
        }
        return expand(word.text, splits: true, keepsEmpty: !word.isBare)
    }

    /// Expands a word without splitting it.
    mutating func value(of text: String) -> String { expand(text, splits: false, keepsEmpty: true).first ?? "" }

    /// - Parameters:
    ///   - splits: whether the results of unquoted expansions are split at `IFS`.
    ///   - keepsEmpty: whether an empty result is an empty word, as for `""`, rather than no word.
    private mutating func expand(_ text: String, splits: Bool, keepsEmpty: Bool) -> [String] {
        if ShellText.isKnown(text) { return text.isEmpty && !keepsEmpty ? [] : [text] }
        let scalars = Array(text.unicodeScalars)
        let separators = splits ? self.separators : ""
        // `"$@"` expands to no word if there are no arguments.
        var words = Words(hasCurrentWord: keepsEmpty && text != "\(ShellText.quoted)$@")
        var isQuoted = false
        var addedBytes = 0
        var index = 0
        while index < scalars.count {
            let scalar = scalars[index]
            if scalar == ShellText.quoted {
                isQuoted = true
                index += 1
            } else if scalar == "$" || scalar == "`" {
                switch expansion(scalars, &index) {
                case .text(let value):
                    addedBytes += value.utf8.count
                    words.add(value, splitAt: splits && !isQuoted ? separators : "")
                case .list(let values):
                    addedBytes += values.reduce(0) { $0 + $1.utf8.count }
                    words.add(values, isQuoted: isQuoted && splits, separators)
                }
                guard addedBytes <= Self.maxGrowthBytes else { return [ShellText.unknown(text)] }
                isQuoted = false
            } else {
                words.add(scalar)
                index += 1
            }
        }
        return words.finished
    }

    /// The field separators (`IFS`).
    private var separators: String {
        guard let ifs = process.variables["IFS"], ShellText.isKnown(ifs) else { return " \t\n" }
        return ifs
    }

    /// Accumulates the words of an expansion.
    private struct Words {
        private var words: [String] = []
        private var current = ""
        private var hasCurrentWord: Bool

        init(hasCurrentWord: Bool) { self.hasCurrentWord = hasCurrentWord }

        mutating func add(_ scalar: Unicode.Scalar) {
            current.unicodeScalars.append(scalar)
            hasCurrentWord = true
        }

        mutating func add(_ text: String, splitAt separators: String) {
            guard !separators.isEmpty else {
                current += text
                hasCurrentWord = true
                return
            }
            for scalar in text.unicodeScalars {
                if separators.unicodeScalars.contains(scalar) { end() } else { add(scalar) }
            }
        }

        mutating func add(_ values: [String], isQuoted: Bool, _ separators: String) {
            for (index, value) in values.enumerated() {
                if index > 0 { if separators.isEmpty { add(" ") } else { end() } }
                add(value, splitAt: isQuoted ? "" : separators)
            }
        }

        private mutating func end() {
            guard hasCurrentWord else { return }
            words.append(current)
            current = ""
            hasCurrentWord = false
        }

        var finished: [String] {
            var copy = self
            copy.end()
            return copy.words
        }
    }

    // MARK: Expansions

    /// Evaluates the expansion that begins with the `$` or backtick at `index`, and advances `index` past it.
    private mutating func expansion(_ text: [Unicode.Scalar], _ index: inout Int) -> Expansion {
        let start = index
        index += 1
        func part(_ range: Range<Int>) -> String { String(String.UnicodeScalarView(text[range])) }
        if text[start] == "`" {
            let end = text[index...].firstIndex(of: "`") ?? text.count
            index = min(end + 1, text.count)
            return .text(substitution(ShellText.plain(part((start + 1)..<end))))
        }
        guard index < text.count else { return .text("$") }
        switch text[index] {
        case "(", "{":
            let isBrace = text[index] == "{"
            let end = ShellLexer.endOfGroup(in: text, from: index)
            let isClosed = end > index + 1 && text[end - 1] == (isBrace ? "}" : ")")
            let inner = part((index + 1)..<max(index + 1, isClosed ? end - 1 : end))
            index = end
            if isBrace { return parameter(inner) }
            if inner.hasPrefix("("), inner.hasSuffix(")") {
                let expression = String(inner.dropFirst().dropLast())
                return .text(evaluateArithmetic(expression).map(String.init) ?? ShellText.unknown("$((\(expression)))"))
            }
            return .text(substitution(inner))
        default:
            // A name runs to its last letter or digit, but a positional parameter has one digit: `$12` is `${1}2`.
            while index < text.count, text[index].isASCII, ShellScript.isNameByte(UInt8(text[index].value)),
                index == start + 1 || !("0"..."9").contains(text[start + 1])
            {
                index += 1
            }
            // `$?`, `$@`
            if index == start + 1 { index += 1 }
            let name = part((start + 1)..<index)
            if process.exitsOnUnset { require(name) }
            return variable(name) ?? .text(ShellText.unknown(part(start..<index)))
        }
    }

    /// Nil if only the pod knows its value.
    private mutating func variable(_ name: String) -> Expansion? {
        if process.doubtfulVariables.contains(name) { doubtfulReads += 1 }
        switch name {
        case "@": return .list(process.arguments)
        case "*": return .text(process.arguments.joined(separator: " "))
        case "#": return .text(String(process.arguments.count))
        default:
            if let position = Int(name) {
                guard position > 0 else { return nil }
                return .text(process.arguments.indices.contains(position - 1) ? process.arguments[position - 1] : "")
            }
            return knownValue(name).map { .text($0) }
        }
    }

    /// The value from the script or the manifests. Despite the name, a script's value may contain unknown expansions.
    func knownValue(_ name: String) -> String? {
        if let value = process.variables[name] { return value }
        if let hostname, name == "HOSTNAME" || environment.isPodName(name) { return hostname }
        return environment[name].map(ShellText.literal)
    }

    /// Whether a variable has a value, known or not; nil if that can't be determined.
    func isSet(_ name: String) -> Bool? {
        if let value = process.variables[name] {
            return ShellText.isKnown(value) ? !value.isEmpty : isEmpty(value).map { !$0 }
        }
        if let value = environment[name] { return !value.isEmpty }
        if environment.isSet(name) { return true }
        let mayBeSetElsewhere = process.readsUnseenScripts || !environment.isComplete || Self.isSystemVariable(name)
        return mayBeSetElsewhere ? nil : false
    }

    /// Whether the variable is set by the image, the container runtime, or the kubelet, which sets some for each
    /// Service.
    private static func isSystemVariable(_ name: String) -> Bool {
        ["HOSTNAME", "HOME", "PATH", "PWD", "USER", "SHELL", "LANG", "RANDOM"].contains(name)
            || ["_HOST", "_PORT", "_VERSION"].contains(where: name.hasSuffix) || name.contains("_PORT_")
    }

    /// Whether a text with unknown variables is empty in the pod; nil if that can't be determined.
    func isEmpty(_ text: String) -> Bool? {
        guard !ShellText.isKnown(text) else { return text.isEmpty }
        let name = text.drop { $0 == "$" }.drop { $0 == "{" }.prefix { $0 != "}" }
        guard ShellScript.isName(name), text == "$\(name)" || text == "${\(name)}" else { return nil }
        // A variable whose value is its own name was set differently in several branches.
        if process.variables[String(name)] == text { return nil }
        return isSet(String(name)).map { !$0 }
    }

    mutating func assign(_ name: String, _ value: String) {
        process.variables[name] = value
        process.doubtfulVariables.remove(name)
        refusals.testedVariable = nil
        if Self.settingNames.contains(name) { settings[name] = value }
        if name.hasPrefix("REDIS_") || name.hasPrefix("VALKEY_") {
            assignedVariables[name] = context.isConditional ? "$\(name)" : value
        }
    }

    /// The output of a command substitution, or its source text if the output is unknown.
    mutating func substitution(_ text: String) -> String {
        guard depth < Self.maxScriptDepth, canContinue(Self.parsingCost(of: text)) else {
            return ShellText.unknown("$(\(text))")
        }
        depth += 1
        defer { depth -= 1 }
        let script = ShellScript(text)
        let printed = captured { run in
            run.inSubshell { run in
                run.context.isSubstituted = true
                run.context.input = nil
                run.process.documents = script.documents
                run.substitutionStatus = run.run(script.statements)
                return run.substitutionStatus
            }
        }
        guard printed.isKnown else { return ShellText.unknown("$(\(printed.origin))") }
        // The shell removes trailing line feeds.
        let end = printed.text.utf8.lastIndex { $0 != UInt8(ascii: "\n") }
        return end.map { String(printed.text[...$0]) } ?? ""
    }

    // MARK: `${...}`

    /// Expands the text between the braces: a length (`#NAME`), an indirection (`!NAME`), an array element (`NAME[1]`),
    /// or a name with an optional operator.
    private mutating func parameter(_ text: String) -> Expansion {
        let unexpanded = Expansion.text(ShellText.unknown("${\(text)}"))
        if text.first == "#", text.count > 1 {
            guard case .text(let value) = variable(String(text.dropFirst())), ShellText.isKnown(value) else {
                return unexpanded
            }
            return .text(String(ShellText.plain(value).count))
        }
        if text.first == "!" {
            guard let name = knownValue(String(text.dropFirst())) else { return unexpanded }
            return variable(ShellText.plain(name)) ?? unexpanded
        }
        var rest = text[...]
        let isSpecial = rest.first.map { "@*?$-".contains($0) } ?? false
        let name = String(isSpecial ? rest.prefix(1) : rest.prefix { $0.utf8.allSatisfy(ShellScript.isNameByte) })
        rest = rest.dropFirst(name.count)
        if rest.first == "[", let end = rest.firstIndex(of: "]") {
            let key = rest[rest.index(after: rest.startIndex)..<end]
            guard let elements = knownValue(name).map({ ShellText.split($0) }) else { return unexpanded }
            if key == "@" || key == "*" { return .list(elements) }
            // An unknown element may expand to any number of them, and operators on elements are not followed.
            guard let index = evaluateArithmetic(String(key)), rest.index(after: end) == rest.endIndex,
                elements.indices.contains(index) || elements.allSatisfy(ShellText.isKnown)
            else { return unexpanded }
            let position = index < 0 ? elements.count + index : index
            return .text(elements.indices.contains(position) ? elements[position] : "")
        }
        if rest.isEmpty, process.exitsOnUnset { require(name) }
        guard let operation = rest.popFirst() else { return variable(name) ?? unexpanded }
        let currentValue: String? = if case .text(let value) = variable(name) { value } else { nil }
        return applyingOperator(operation, String(rest), name, currentValue).map { .text($0) } ?? unexpanded
    }

    /// Applies the operator of `${NAME:1:2}`, `${NAME:-WORD}`, `${NAME%PATTERN}`, `${NAME/OLD/NEW}` or `${NAME^^}`.
    /// `rest` is the text after its first character. Nil if the result is not known.
    private mutating func applyingOperator(
        _ operation: Character, _ rest: String, _ name: String, _ value: String?
    ) -> String? {
        switch operation {
        case ":":
            if let next = rest.first, "-=+?".contains(next) {
                return alternative(next, String(rest.dropFirst()), name, value?.isEmpty == true ? nil : value)
            }
            guard let value, ShellText.isKnown(value) else { return value }
            let bounds = rest.split(separator: ":").map { evaluateArithmetic(String($0)) }
            guard let start = bounds.first ?? nil, start >= 0 else { return nil }
            let tail = value.dropFirst(start)
            guard bounds.count > 1 else { return String(tail) }
            guard let length = bounds[1], length >= 0 else { return nil }
            return String(tail.prefix(length))
        case "-", "=", "+", "?": return alternative(operation, rest, name, value)
        case "%", "#":
            let isLongest = rest.first == operation
            let patternText = (isLongest ? rest.dropFirst() : rest[...]).filter { $0 != "\"" && $0 != "'" }
            let pattern = self.value(of: ShellLexer.quoted(patternText))
            return value.map { Self.removingPattern($0, pattern, fromEnd: operation == "%", isLongest) }
        case "/":
            let isEverywhere = rest.first == "/"
            let parts = rest.drop { $0 == "/" }.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
            guard let value, let old = parts.first, !old.isEmpty, !ShellPattern.isOne(String(old)) else {
                return value.flatMap { ShellText.isKnown($0) ? nil : $0 }
            }
            let from = self.value(of: ShellLexer.quoted(String(old)))
            let to = self.value(of: ShellLexer.quoted(String(parts.count > 1 ? parts[1] : "")))
            let pieces = value.split(
                separator: from, maxSplits: isEverywhere ? .max : 1, omittingEmptySubsequences: false)
            return pieces.joined(separator: to)
        case "^", ",":
            guard let value, ShellText.isKnown(value), rest.first == operation else { return value }
            return operation == "^" ? value.uppercased() : value.lowercased()
        default: return nil
        }
    }

    /// Expands `${NAME-WORD}`, or the same with `=`, `+` or `?` as `kind`.
    ///
    /// - Parameter value: nil if the variable is unset or unknown, or if it is empty and the operator has a colon.
    private mutating func alternative(_ kind: Character, _ rest: String, _ name: String, _ value: String?) -> String? {
        let isVariableSet = value != nil ? true : isSet(name)
        let text = ShellLexer.quoted(rest.filter { $0 != "\"" && $0 != "'" })
        switch kind {
        case "+": return isVariableSet == true ? self.value(of: text) : ""
        case "?":
            require(name)
            return value
        default:
            if value != nil || isVariableSet == true { return value }
            let defaultValue = self.value(of: text)
            if kind == "=" { assign(name, defaultValue) }
            return defaultValue
        }
    }

    /// Removes the shortest or longest suffix (`%`, `%%`) or prefix (`#`, `##`) that matches the pattern. An unknown or
    /// very long value is left unchanged.
    private static func removingPattern(_ value: String, _ pattern: String, fromEnd: Bool, _ isLongest: Bool) -> String
    {
        guard ShellText.isKnown(value), value.utf8.count <= 1000 else { return value }
        let characters = Array(value)
        let lengths = isLongest ? Array((0...characters.count).reversed()) : Array(0...characters.count)
        for length in lengths {
            let part = String(fromEnd ? characters.suffix(length) : characters.prefix(length))
            guard ShellPattern.matches(part, pattern) == true else { continue }
            return String(fromEnd ? characters.dropLast(length) : characters.dropFirst(length))
        }
        return value
    }

    // MARK: Numbers

    /// The value of an arithmetic expression; nil if only the pod knows it.
    mutating func evaluateArithmetic(_ expression: String) -> Int? {
        let text = value(of: ShellLexer.quoted(expression))
        guard ShellText.isKnown(text) else { return nil }
        let names = process.doubtfulVariables.isEmpty ? [] : text.utf8.split { !ShellScript.isNameByte($0) }
        doubtfulReads += names.count { process.doubtfulVariables.contains(String(decoding: $0, as: UTF8.self)) }
        var arithmetic = ShellArithmetic(text) { [process, environment] name in
            guard let value = process.variables[name] ?? environment[name] else {
                return environment.isSet(name) ? nil : 0
            }
            return value.isEmpty ? 0 : Int(value)
        }
        let value = arithmetic.value()
        for (name, value) in arithmetic.assigned { assign(name, value.map(String.init) ?? "$\(name)") }
        return value
    }
}
