/// The known behavior of common programs: their output, and whether they test or change something.
enum ShellPrograms {
    /// Programs that print nothing and don't change the contents of files.
    private static let silent: Set<String> = [
        "", ":", "true", "false", "test", "[", "[[", "export", "local", "set", "cd", "sleep", "chown", "chmod", "chgrp",
        "mkdir", "touch", "sync", "trap", "wait", "kill", "unset",
    ]
    /// Programs that change files and print nothing.
    private static let fileCommands: Set<String> = ["cp", "mv", "ln", "rm"]
    /// Programs that print their arguments, their input, or a value such as the date.
    private static let printCommands: Set<String> = [
        "echo", "printf", "cat", "tee", "sed", "date", "seq", "umask", "ulimit",
    ]
    /// Programs whose exit status is a test result, and whose output depends on the files that they read.
    private static let searchCommands: Set<String> = ["grep", "egrep", "fgrep", "cmp", "diff", "awk"]
    /// Programs that read files and succeed unless the files are missing.
    private static let readCommands: Set<String> = [
        "ls", "head", "tail", "wc", "stat", "find", "cut", "sort", "md5sum", "sha256sum",
    ]
    /// Programs whose exit status is a test result, and that read no files.
    private static let testCommands: Set<String> = [
        "pgrep", "pidof", "which", "command", "type", "nc", "ping", "getent", "dig", "nslookup", "host", "curl", "wget",
        "kubectl", "hash", "is_boolean_yes",
    ]

    /// Programs that only print.
    private static let filters: Set<String> = [
        "tr", "rev", "uniq", "paste", "hostname", "basename", "dirname", "expr", "id", "whoami", "base64", "nproc",
        "df",
        "du", "pwd", "env", "getent", "dig", "nslookup", "host", "nc", "ping", "pgrep", "pidof", "which", "type", "ip",
        "command", "uname", "free", "ps", "sysctl", "jq", "mktemp",
    ]

    /// Whether `FileWrite.all` has all files that a call writes, apart from new temporary ones.
    static func hasKnownWrites(_ name: String, _ arguments: [String]) -> Bool {
        switch name {
        case "awk": !arguments.contains { $0.hasSuffix("inplace") || $0.contains(/print[^;}]*>|system *\(/) }
        case "find": !arguments.contains { $0.hasPrefix("-exec") || $0 == "-delete" }
        case "sort": !arguments.contains("-o")
        default: seldomFails(name) || reads(name) || filters.contains(name)
        }
    }

    /// Whether the program prints nothing.
    static func isSilent(_ name: String) -> Bool { silent.contains(name) || fileCommands.contains(name) }

    /// Whether the program prints something from the given files without changing them.
    static func reads(_ name: String) -> Bool { searchCommands.contains(name) || readCommands.contains(name) }

    /// Whether a call can be assumed to succeed. The caller must first handle the built-ins whose exit status it can
    /// evaluate, such as `test`: they are in `silent` too.
    static func seldomFails(_ name: String) -> Bool {
        silent.contains(name) || fileCommands.contains(name) || printCommands.contains(name)
    }

    /// Whether the program's exit status answers a question, so that it may well fail. The shell's own `test` and `[`
    /// are not included, because `ShellTest` evaluates them.
    static func isTest(_ name: String) -> Bool { searchCommands.contains(name) || testCommands.contains(name) }

    /// The output of a program; nil if it is unknown. Texts are in `ShellText` representation.
    ///
    /// - Parameter file: returns the text of the file at a path; nil if it is unknown.
    static func output(
        of words: ArraySlice<String>, input: String?, hostname: String?, file: (String) -> String?, _ shell: Shell
    ) -> String? {
        let arguments = Array(words.dropFirst())
        switch ShellRun.name(of: words.first ?? "") {
        case "echo": return PrintedText.echo(arguments, shell)
        case "printf": return PrintedText.printf(arguments)
        case "seq": return seqOutput(arguments)
        case "hostname": return arguments.isEmpty || arguments == ["-s"] ? hostname.map { $0 + "\n" } : nil
        case "cat":
            if arguments.isEmpty || arguments == ["-"] { return input }
            let texts = arguments.map(file)
            return texts.contains(nil) ? nil : texts.compactMap(\.self).joined()
        case "basename":
            return arguments.first.flatMap { name in
                ShellText.isKnown(name) ? ShellRun.name(of: name) + "\n" : nil
            }
        case "tee": return input
        case let name where isSilent(name): return ""
        case let name: return input.flatMap { filtered($0, name, arguments) }
        }
    }

    /// `seq LAST`, `seq FIRST LAST`, `seq FIRST STEP LAST`, with `-s` and `-f`.
    private static func seqOutput(_ arguments: [String]) -> String? {
        var separator = "\n"
        var format = "%g"
        var numbers: [Int] = []
        var rest = arguments[...]
        while let word = rest.popFirst() {
            switch word {
            case "-s": separator = rest.popFirst() ?? ""
            case "-f": format = rest.popFirst() ?? ""
            case "-w": continue
            default:
                if let number = Int(word) {
                    numbers.append(number)
                } else if word.hasPrefix("-f") {
                    format = String(word.dropFirst(2))
                } else if word.hasPrefix("-s") {
                    separator = String(word.dropFirst(2))
                } else {
                    return nil
                }
            }
        }
        guard (1...3).contains(numbers.count), let last = numbers.last else { return nil }
        let first = numbers.count > 1 ? numbers[0] : 1
        let step = numbers.count > 2 ? numbers[1] : 1
        let maxSteps = 5000
        let supportedRange = -1_000_000...1_000_000
        guard [first, step, last].allSatisfy(supportedRange.contains), step != 0,
            abs(last - first) / abs(step) < maxSteps
        else {
            return nil
        }
        let parts = format.split(separator: "%g", omittingEmptySubsequences: false)
        guard parts.count == 2 else { return nil }
        let values = stride(from: first, through: last, by: step).map { "\(parts[0])\($0)\(parts[1])" }
        return values.isEmpty ? "" : values.joined(separator: separator) + "\n"
    }

    // MARK: Filters

    /// The output of the filter program `name` for an input; nil if the program or its options are not supported.
    private static func filtered(_ input: String, _ name: String, _ arguments: [String]) -> String? {
        let lines = input.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        let rows = lines.last == "" ? lines.dropLast() : lines[...]
        func text(_ rows: some Collection<String>) -> String { rows.map { $0 + "\n" }.joined() }
        switch name {
        case "tr": return trOutput(input, arguments)
        case "head", "tail":
            // The line count is written as `-5`, `-n5` or `-n 5`.
            let option = arguments.last?.drop { $0 == "-" || $0 == "n" }
            guard let count = arguments.isEmpty ? 10 : option.flatMap({ Int($0) }), count >= 0 else { return nil }
            // `tail -n +2` begins at the second line.
            if name == "tail", option?.first == "+" { return text(rows.dropFirst(max(0, count - 1))) }
            return text(name == "head" ? rows.prefix(count) : rows.suffix(count))
        case "paste":
            guard let option = arguments.first(where: { $0.hasPrefix("-") && $0.contains("d") }) else { return nil }
            // The delimiter is attached to the option (`-sd,`) or is the next argument (`-sd ,`).
            let attached = option.drop { $0 != "d" }.dropFirst()
            let next = arguments.firstIndex(of: option).map { arguments.dropFirst($0 + 1).first ?? "" } ?? ""
            return rows.joined(separator: attached.isEmpty ? next : String(attached)) + "\n"
        case "xargs": return ShellText.split(input).joined(separator: " ") + "\n"
        default: break
        }
        // The filters above pass unevaluated expansions such as `$POD_IP` through. Those below depend on the exact
        // text, so the input must have none.
        guard ShellText.isKnown(input) else { return nil }
        switch name {
        case "sort" where arguments.isEmpty: return text(rows.sorted())
        case "wc" where arguments == ["-l"]: return "\(rows.count)\n"
        case "wc" where arguments == ["-w"]: return "\(ShellText.split(input).count)\n"
        case "rev" where arguments.isEmpty: return text(rows.map { String($0.reversed()) })
        case "cut": return cutOutput(rows, arguments).map(text)
        case "awk": return awkOutput(rows, arguments).map(text)
        case "sed":
            let call = SedCall(arguments)
            guard let edits = call.edits, call.files.isEmpty else { return nil }
            let edited = edits.applied(to: rows).compactMap { $0 }
            return edited.allSatisfy(\.isKnown) ? text(edited.map(\.text)) : nil
        default: return nil
        }
    }

    /// `grep TEXT`, `grep -F TEXT` and `grep -v TEXT`, for a text whose only special character is the dot.
    static func grepOutput(_ input: String, _ arguments: [String]) -> String? {
        guard let text = arguments.last, text.wholeMatch(of: /[\w ,.:@=][\w ,.:@=-]*/) != nil,
            arguments.dropLast().allSatisfy(["-F", "-v"].contains), ShellText.isKnown(input)
        else { return nil }
        return input.split(separator: "\n").filter { $0.contains(text) != arguments.contains("-v") }
            .map { $0 + "\n" }.joined()
    }

    /// `tr ',' ' '` and `tr -d '\r'`
    private static func trOutput(_ input: String, _ arguments: [String]) -> String? {
        func set(_ word: String) -> [Character] {
            Array(word.replacing("\\n", with: "\n").replacing("\\r", with: "\r").replacing("\\t", with: "\t"))
        }
        // Ranges such as `a-z` and classes such as `[:upper:]` are not supported, so their result is unknown.
        let hasPattern = arguments.contains { $0.dropFirst().dropLast().contains("-") || $0.contains("[:") }
        if hasPattern { return nil }
        if arguments.count == 2, arguments[0] == "-d" {
            let set = set(arguments[1])
            return String(input.filter { !set.contains($0) })
        }
        guard arguments.count == 2, !arguments[0].hasPrefix("-") else { return nil }
        let sourceCharacters = set(arguments[0])
        let replacements = set(arguments[1])
        guard let last = replacements.last else { return nil }
        return String(
            input.map { character in
                guard let position = sourceCharacters.firstIndex(of: character) else { return character }
                return position < replacements.count ? replacements[position] : last
            })
    }

    /// `cut -d: -f1`
    private static func cutOutput(_ rows: some Collection<String>, _ arguments: [String]) -> [String]? {
        // The arguments are joined by U+0001, so that one pattern matches both `-d:` and `-d :`.
        // Group 1 is the separator, and group 2 the field number.
        let line = arguments.filter { $0 != "-s" }.joined(separator: "\u{1}")
        guard let match = line.wholeMatch(of: /-d\x01?(.)\x01-f\x01?(\d{1,3})/), let column = Int(match.2),
            let separator = match.1.first, column > 0
        else { return nil }
        return rows.compactMap { row in
            let parts = row.split(separator: separator, omittingEmptySubsequences: false)
            if parts.count == 1 { return arguments.contains("-s") ? nil : row }
            return parts.indices.contains(column - 1) ? String(parts[column - 1]) : ""
        }
    }

    /// `awk -F- '{print $1}'`
    private static func awkOutput(_ rows: some Collection<String>, _ arguments: [String]) -> [String]? {
        // The arguments are joined as in `cutOutput`. Group 1 is the optional separator, and group 2 the field number.
        let line = ShellText.plain(arguments.joined(separator: "\u{1}"))
        // `awk -v a=TEXT '{$2 = a; print}'` replaces a field.
        if let match = line.wholeMatch(of: /-v\x01(\w+)=([^\x01\\]*)\x01\{ *\$([1-9]) *= *(\w+) *; *print *;? *\}/),
            match.1 == match.4, let column = Int(match.3)
        {
            return rows.map { row in
                ShellText.split(row).enumerated().map { $0 == column - 1 ? String(match.2) : $1 }.joined(separator: " ")
            }
        }
        guard let match = line.wholeMatch(of: /(?:-F\x01?([^\x01 ])\x01)?\{ *print +\$(\d{1,3}) *(; *exit *)?;? *\}/),
            let column = Int(match.2), column > 0
        else { return nil }
        return rows.prefix(match.3 == nil ? .max : 1).map { row in
            let parts: [String]
            if let separator = match.1?.first {
                parts = row.split(separator: separator, omittingEmptySubsequences: false).map(String.init)
            } else {
                parts = ShellText.split(row)
            }
            return parts.indices.contains(column - 1) ? parts[column - 1] : ""
        }
    }
}
