/// Runs simple commands. `run` expands a command's words into a `Call`. `call` then tries, in this order: a shell
/// function, a builtin, a wrapper such as `env`, a launcher such as `sh -c`, and an ordinary program.
extension ShellRun {
    /// A command with its words expanded.
    struct Call {
        var words: ArraySlice<String>
        var redirections: [Command.Redirection] = []
        /// Its output is discarded.
        var isSilent = false
        /// It is the script's last command, so the shell may exec it.
        var isLast = false
        /// It replaces the shell.
        var isExec = false
        /// Its words have the value of a doubtful variable.
        var isDoubtful = false
        /// Variables that are set for this command only.
        var variables: [(name: String, value: String)] = []

        var arguments: ArraySlice<String> { words.dropFirst() }
    }

    private static let maxCallDepth: Int = 60
    /// The steps that a call of a shell function takes from the budget.
    private static let functionCallCost: Int = 20
    private static let maxCapturedBytes: Int = 200_000
    private static let maxOriginBytes: Int = 2000

    // MARK: Commands

    mutating func run(_ command: ShellScript.Command) -> ExitStatus {
        var call = Call(words: [], isLast: !context.isInner && command.number == process.last)
        var isDeclaration = false
        let earlierReads = doubtfulReads
        substitutionStatus = .success
        for word in command.words {
            if call.words.isEmpty, let (name, value) = assignment(word.text) {
                call.variables.append((name, value))
            } else if isDeclaration, ShellScript.isAssignment(word.text) {
                // In `export A=$B` the value is not split into words.
                call.words.append(value(of: word.text))
            } else {
                call.words += fields(of: word)
                isDeclaration = call.words.first.map(Self.declarations.contains) ?? false
            }
        }
        call.isDoubtful = doubtfulReads > earlierReads
        call.redirections = command.redirections.map { expanded($0) }
        call.isSilent = command.redirections.contains(.elsewhere)
        for case .output(let file, _) in call.redirections where refuses([.file(file)], of: "a redirection") {
            return .failure
        }
        guard call.words.isEmpty else { return self.call(call) }
        // Without a program, the assignments apply to the shell itself.
        for (name, value) in call.variables { assign(name, value) }
        if call.isDoubtful { process.doubtfulVariables.formUnion(call.variables.map(\.name)) }
        if !call.redirections.isEmpty { record(call) }
        if sandbox != nil, substitutionStatus == .failure { return .failure }
        // The exit status is that of a command substitution, if one could not be evaluated.
        return call.variables.contains { $0.value.contains("$(") } ? .other : .success
    }

    /// Expands `NAME=VALUE`, `NAME+=VALUE` or `NAME=(WORDS)`, and leaves the assignment to the caller. Nil for another
    /// word. An array is kept as one text, with spaces between its elements.
    mutating func assignment(_ text: String) -> (name: String, value: String)? {
        guard let equals = text.utf8.firstIndex(of: UInt8(ascii: "=")) else { return nil }
        let appendsToValue = text[..<equals].last == "+"
        let name = String(appendsToValue ? text[..<equals].dropLast() : text[..<equals])
        guard ShellScript.isName(name) else { return nil }
        let unexpandedValue = String(text[text.index(after: equals)...])
        var value: String
        if unexpandedValue.first == "(", unexpandedValue.last == ")" {
            value = ShellScript(String(unexpandedValue.dropFirst().dropLast())).statements.flatMap { statement in
                guard case .command(let list) = statement else { return [String]() }
                return list.words.flatMap { fields(of: $0) }
            }.joined(separator: " ")
        } else {
            // In `HOSTS="$HOSTS $host"` an unset variable starts out empty.
            let isNew = isSet(name) == false && process.variables[name] == nil
            if isNew { process.variables[name] = "" }
            value = self.value(of: unexpandedValue)
            if isNew { process.variables[name] = nil }
        }
        if appendsToValue {
            let separator = unexpandedValue.first == "(" ? " " : ""
            value = (knownValue(name) ?? "") + separator + value
        }
        return (name, value)
    }

    mutating func expanded(_ redirection: ShellScript.Redirection) -> Command.Redirection {
        switch redirection {
        case .output(let file, let appends): return .output(file: value(of: file), appends: appends)
        case .input(let file): return .input(file: value(of: file))
        case .text(let text): return .text([WrittenFile.Line(value(of: text))])
        case .document(let index):
            guard process.documents.indices.contains(index) else { return .other }
            let document = process.documents[index]
            return .text(
                document.lines.map { line in
                    document.isLiteral
                        ? WrittenFile.Line(text: line, isKnown: true)
                        : WrittenFile.Line(value(of: ShellLexer.quoted(line)))
                })
        case .elsewhere, .other: return .other
        }
    }

    /// Runs a command of any kind.
    mutating func call(_ call: Call) -> ExitStatus {
        depth += 1
        defer { depth -= 1 }
        guard depth < Self.maxCallDepth, canContinue() else { return .other }
        var call = call
        guard call.variables.isEmpty else {
            // `NAME=VALUE command`: export the variables for this call only.
            let saved = (process.variables, process.exported)
            for (name, value) in call.variables {
                assign(name, value)
                process.exported.insert(name)
            }
            call.variables = []
            let exitStatus = self.call(call)
            (process.variables, process.exported) = saved
            return exitStatus
        }
        guard let first = call.words.first else { return .success }
        if let function = process.functions[first] { return run(function, call) }
        if let exitStatus = runControlBuiltin(first, call) ?? runStateBuiltin(first, call) { return exitStatus }
        if let rest = WrapperPrograms.rest(of: call.words) {
            if WrapperPrograms.userSwitches.contains(Self.name(of: first)) { switchesUser = true }
            call.words = rest.words
            call.variables = rest.variables
            call.isExec = call.isExec || first == "exec"
            let exitStatus = call.words.isEmpty ? ExitStatus.success : self.call(call)
            if first == "exec", !call.words.isEmpty { leave(.process) }
            return exitStatus
        }
        return runLauncher(first, call) ?? runProgram(call)
    }

    mutating func run(
        _ function: (body: ShellScript.Statement, documents: [ShellScript.HereDocument]), _ call: Call
    ) -> ExitStatus {
        guard canContinue(Self.functionCallCost) else { return .other }
        let saved = (context, process.arguments, process.documents)
        context = inner(context)
        context.uncertain.function = false
        redirectAll(call)
        process.arguments = Array(call.arguments)
        process.documents = function.documents
        defer { (context, process.arguments, process.documents) = saved }
        let earlierExits = earlyExits.count
        let exitStatus = run(function.body)
        closeEarlyExits(after: earlierExits, from: [.function])
        if exit == .function { exit = nil }
        return exitStatus
    }

    /// Applies a call's redirections to everything that it runs.
    mutating func redirectAll(_ call: Call) {
        context.input?.isCommandOutput = false
        if call.isSilent { context.isSilent = true }
        for redirection in call.redirections {
            switch redirection {
            case .output(let file, _): context.output = file
            case .text(let lines): context.input = Input(text: lines.map { $0.text + "\n" }.joined())
            case .input(let file): context.input = Input(origin: "cat \(file)")
            case .other: continue
            }
        }
    }

    /// Takes an unconditional exit. A conditional exit only marks the following commands as `mayNotRun`.
    mutating func leave(_ scope: Exit) {
        let mayNotRun =
            switch scope {
            case .process: context.uncertain.process
            case .function: context.uncertain.function
            case .loop, .iteration: context.uncertain.loop
            }
        if !mayNotRun {
            exit = scope
        } else if scope == .process || scope == .function {
            process.mayHaveExited = true
            earlyExits.append(
                EarlyExit(branches: context.branches, skipped: (commands.count + 1)..<Int.max, scope: scope))
        }
    }

    /// Runs `exit`, `return`, `break` or `continue`; nil for any other command.
    mutating func runControlBuiltin(_ name: String, _ call: Call) -> ExitStatus? {
        switch name {
        case "exit" where call.arguments.first != "0": exitWithError(isCertain: !call.arguments.isEmpty)
        case "exit": leave(.process)
        case "return": leave(.function)
        case "break": leave(.loop)
        case "continue": leave(.iteration)
        default: return nil
        }
        let status = call.arguments.first ?? "0"
        return status == "0" ? .success : .failure
    }

    // MARK: The shell's own state

    static let declarations = ["export", "declare", "typeset", "local", "readonly"]

    /// Runs a builtin that changes the shell's variables, options or directory; nil for any other command.
    /// Also nil for `source` of an unknown file, so that the caller records it as an unknown program.
    mutating func runStateBuiltin(_ name: String, _ call: Call) -> ExitStatus? {
        switch name {
        case _ where Self.declarations.contains(name):
            for word in call.arguments where !word.hasPrefix("-") {
                let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
                if parts.count > 1 { assign(parts[0], parts[1]) }
                if name == "export" { process.exported.insert(parts[0]) }
            }
        case "unset": for word in call.arguments { process.variables[word] = "" }
        case "shift":
            let count = call.arguments.first.flatMap { Int($0) } ?? 1
            process.arguments = Array(process.arguments.dropFirst(max(0, count)))
        case "set":
            process.apply(ShellCall(Array(call.words)))
            guard let end = call.arguments.firstIndex(of: "--") else { return .success }
            process.arguments = Array(call.words[(end + 1)...])
        case "read":
            for name in call.arguments where ShellScript.isName(name) { assign(name, "$\(name)") }
            return .undecided
        case "let":
            for word in call.arguments { _ = evaluateArithmetic(word) }
        case "cd": process.directory = call.arguments.first.map(path) ?? ""
        case "eval":
            return runInCurrentShell(ShellText.plain(call.arguments.joined(separator: " ")))
        case ".", "source":
            guard let file = call.arguments.first.map(path), ShellText.isKnown(file),
                let sourcedScript = script(ShellText.plain(file))
            else {
                process.readsUnseenScripts = true
                return nil
            }
            return runInCurrentShell(sourcedScript.text)
        default: return nil
        }
        return .success
    }

    /// Runs a text in the current shell.
    mutating func runInCurrentShell(_ text: String) -> ExitStatus {
        guard canContinue(Self.parsingCost(of: text)) else { return .other }
        let script = ShellScript(text)
        let saved = (context, process.documents)
        context = inner(context)
        process.documents = script.documents
        defer { (context, process.documents) = saved }
        return run(script.statements)
    }

    /// Resolves a relative path against the directory of the last `cd`.
    func path(_ word: String) -> String {
        if word.hasPrefix("/") || process.directory.isEmpty { return word }
        let relativePath = word.hasPrefix("./") ? String(word.dropFirst(2)) : word
        return process.directory + (process.directory.hasSuffix("/") ? "" : "/") + relativePath
    }

    // MARK: Programs

    /// The standard input of a call.
    func input(of call: Call) -> Input? {
        for redirection in call.redirections.reversed() {
            switch redirection {
            case .text(let lines): return Input(text: lines.map { $0.text + "\n" }.joined())
            case .input(let file): return Input(text: text(ofFile: file), origin: "cat \(file)")
            case .output, .other: continue
            }
        }
        return context.input
    }

    /// Records a program that runs no other, and predicts its exit status.
    mutating func runProgram(_ call: Call) -> ExitStatus {
        let name = Self.name(of: call.words.first ?? "")
        let absentFiles = name == "cat" ? call.arguments.filter { exists($0) == false }.map(ShellText.plain) : []
        record(call, absentFiles: absentFiles)
        captureOutput(call)
        if let command = commands.last, let status = sandbox?.status(of: command) { return status }
        if refusals.obstacle != nil, refuses(FileWrite.all(by: name, Array(call.arguments)), of: name) {
            return .failure
        }
        if matchesNonMasterRole(name, call) { lastConditionExcludesMaster = true }
        if name != "echo", name != "printf" { (refusals.testedVariable, refusals.hasTestedForRestart) = (nil, false) }
        switch name {
        case "true", "false", "test", "[", "[[": return evaluateCondition(call)
        case ":": return .success
        case "cat" where !absentFiles.isEmpty:
            refuse("cat can't read \(absentFiles[0]) (no volume provides it)", path: nil, isCertain: false)
            return .failure
        case "redis-cli", "valkey-cli", "redis-trib.rb":
            return ClientCall(call.words, input: nil).changesCluster ? .likelySuccess : .undecided
        case _ where ShellPrograms.seldomFails(name): return .likelySuccess
        default: return ShellPrograms.isTest(name) ? .undecided : .other
        }
    }

    /// Appends the call to `commands`, with the context in which it runs.
    mutating func record(_ call: Call, absentFiles: [String] = []) {
        var command = Command(words: Array(call.words), redirections: call.redirections)
        if let output = context.output, command.output == nil, !call.isSilent, !context.isSilent {
            command.redirections.append(.output(file: output, appends: true))
        }
        command.branches = context.branches
        command.absentFiles = absentFiles
        command.mayNotRun = context.isConditional || process.mayHaveExited
        command.mustSucceed = process.exitsOnError && !context.isTested
        command.loops = context.loops
        command.isReplicaOnly = context.isReplicaOnly
        command.isInBackground = context.isInBackground
        command.isSubstituted = context.isSubstituted
        command.readsPipe = context.input?.isCommandOutput ?? false
        command.input = input(of: call)?.text
        command.pid1Shell = pid1Shell(of: call)
        command.pod = process.pod
        command.directory = process.directory
        if ClientCall.names.contains(command.name) { command.password = password(of: command) }
        add(command)
    }

    /// A password in the options overrides one in the environment.
    func password(of command: Command) -> String? {
        if let passwordOption = ClientCall(command.words[...], input: nil).password {
            return isEmpty(passwordOption) == true ? nil : passwordOption
        }
        let names = command.name == "valkey-cli" ? ["VALKEYCLI_AUTH", "REDISCLI_AUTH"] : ["REDISCLI_AUTH"]
        return names.lazy.compactMap { password($0) }.first
    }

    /// The value of a variable, if a child program can see it.
    func password(_ name: String) -> String? {
        guard process.variables[name] == nil || process.exported.contains(name) || environment.isSet(name) else {
            return nil
        }
        guard let value = process.variables[name] ?? environment[name].map(ShellText.literal) else {
            return environment.isSet(name) ? "$\(name)" : nil
        }
        return isEmpty(value) == true ? nil : value
    }

    /// Adds a call's output to the text that a pipe or `$(...)` is capturing. If the output is unknown or too long,
    /// adds a shortened command line to the capture's `origin` instead.
    mutating func captureOutput(_ call: Call) {
        guard output != nil, !call.isSilent, !context.isSilent, context.output == nil,
            !call.redirections.contains(where: { if case .output = $0 { true } else { false } })
        else { return }
        let input = input(of: call)
        let text =
            commands.last.flatMap { sandbox?.output(of: $0) }
            ?? ShellPrograms.output(
                of: call.words, input: input?.text, hostname: hostname, file: text(ofFile:), process.shell ?? .bash)
        guard let text, (output?.text.utf8.count ?? 0) + text.utf8.count < Self.maxCapturedBytes else {
            output?.isKnown = false
            let earlierOrigin = output?.origin ?? ""
            guard earlierOrigin.utf8.count < Self.maxOriginBytes else { return }
            let pipedInput = input.map { ($0.text ?? $0.origin).prefix(500) + " | " } ?? ""
            let commandText = ShellText.plain(call.words.prefix(100).joined(separator: " ")).prefix(1000)
            output?.origin = earlierOrigin + (earlierOrigin.isEmpty ? "" : "; ") + pipedInput + commandText
            return
        }
        output?.text += text
    }
}
