/// Programs that launch scripts or other commands: shells, mounted scripts, `su`, `kubectl exec` and `xargs`.
extension ShellRun {
    /// Traces the script or command that the program `program` launches; nil if it launches nothing that can be traced.
    mutating func runLauncher(_ program: String, _ call: Call) -> ExitStatus? {
        if !context.isConditional, process.pod == nil, let denial = denial(of: program) {
            self.denial = self.denial ?? denial
            refuse("\(denial.program) can't be run (\(denial.why))", path: nil, isCertain: true)
            return .failure
        }
        if let shell = Shell(program, image: image) {
            let shellCall = ShellCall(Array(call.words))
            let scriptPath = ShellText.plain(shellCall.file.map(path) ?? "")
            if let text = shellCall.script ?? (shellCall.file == nil ? input(of: call)?.text : nil) {
                return start(ShellText.plain(text), shell, shellCall.arguments, call, isFile: false, options: shellCall)
            }
            guard shellCall.file != nil, let mountedScript = script(scriptPath) else { return nil }
            return start(mountedScript.text, shell, shellCall.arguments, call, isFile: true, options: shellCall)
        }
        if program.contains("/"), ShellText.isKnown(program), let mountedScript = script(ShellText.plain(path(program)))
        {
            let shell = Shell(interpreterOf: mountedScript.text, image: image)
            let options = ShellCall(shebangOf: mountedScript.text)
            return start(mountedScript.text, shell, Array(call.arguments), call, isFile: true, options: options)
        }
        switch Self.name(of: program) {
        case "kubectl", "oc": return runInPod(call)
        case "xargs": return runWithInput(call)
        case "su":
            switchesUser = true
            guard let option = call.words.firstIndex(of: "-c"), option + 1 < call.words.endIndex else { return nil }
            return start(ShellText.plain(call.words[option + 1]), .dash, [], call, isFile: false)
        default: return nil
        }
    }

    /// Why the program can't be run: bash is missing, or the mounted script is not executable. Nil otherwise.
    private func denial(of program: String) -> Denial? {
        if Self.name(of: program) == "bash", lacksBash {
            return Denial(program: program, why: "\(image) has no bash")
        }
        guard program.contains("/"), ShellText.isKnown(program),
            let mountedScript = script(ShellText.plain(path(program))),
            !mountedScript.isExecutable || needsMissingBash(mountedScript.text)
        else { return nil }
        return Denial(
            program: program,
            why: mountedScript.isExecutable
                ? "\(image) has no bash" : "it is \(mountedScript.name), whose mode is not executable")
    }

    /// The image has no bash, and no earlier `apk` command may have installed it.
    private var lacksBash: Bool { Shell.lacksBash(image) && !commands.contains { $0.name == "apk" } }

    private func needsMissingBash(_ script: String) -> Bool {
        script.hasPrefix("#!") && script.prefix { $0 != "\n" }.contains("bash") && lacksBash
    }

    /// The name of the shell that is PID 1 while the call runs, and so keeps SIGTERM from the program. Nil if there is
    /// none, or if the shell execs the program or traps the signal.
    func pid1Shell(of call: Call) -> String? {
        guard let shell = process.shell else { return process.pid1Shell }
        if process.pid1Shell != nil || call.isExec || process.handlesTermination { return process.pid1Shell }
        return call.isLast && process.execsLastCommand ? nil : shell.name
    }

    /// Runs a script in a child shell, which inherits the working directory and the exported variables.
    mutating func start(
        _ text: String, _ shell: Shell, _ arguments: [String], _ call: Call, isFile: Bool, options: ShellCall? = nil
    ) -> ExitStatus {
        let pid1Shell = pid1Shell(of: call)
        guard depth < Self.maxScriptDepth else {
            cycle = (pid1Shell, true)
            return .other
        }
        guard canContinue(Self.parsingCost(of: text)) else { return .other }
        let script = ShellScript(text)
        var child = Process(shell: shell, pid1Shell: pid1Shell)
        child.last = script.last?.command.number
        child.execsLastCommand = !isFile && shell.execsLastCommand(forLastOf: script)
        child.handlesTermination = script.handlesTermination
        child.documents = script.documents
        if let options { child.apply(options) }
        child.arguments = arguments
        child.exported = process.exported
        child.variables = process.variables.filter { process.exported.contains($0.key) }
        child.doubtfulVariables = process.doubtfulVariables.intersection(process.exported)
        child.directory = process.directory
        child.pod = process.pod
        child.readsUnseenScripts = process.readsUnseenScripts
        child.mayHaveExited = process.mayHaveExited
        let parentState = (process, context)
        process = child
        context.isInner = false
        context.isTested = false
        context.uncertain = (process: false, function: false, loop: false)
        redirectAll(call)
        let earlierExits = earlyExits.count
        let exitStatus = run(script.statements)
        closeEarlyExits(after: earlierExits, from: [.process, .function])
        defer { (process, context) = parentState }
        exit = nil
        return process.hasFailed ? .failure : exitStatus
    }

    /// `kubectl exec POD -- COMMAND`
    mutating func runInPod(_ call: Call) -> ExitStatus? {
        guard let subcommand = call.words.firstIndex(of: "exec") else { return nil }
        let optionsWithValue = ["-n", "--namespace", "-c", "--container", "--context", "--kubeconfig"]
        var rest = call.words[(subcommand + 1)...]
        var pod: String?
        while let word = rest.first, word != "--" {
            // Without dashes the command follows the pod's name.
            if pod != nil, !word.hasPrefix("-") { break }
            rest = rest.dropFirst(optionsWithValue.contains(word) ? 2 : 1)
            if !word.hasPrefix("-") { pod = word.split(separator: "/").last.map(String.init) }
        }
        if rest.first == "--" { rest = rest.dropFirst() }
        guard let pod, !rest.isEmpty else { return nil }
        let saved = (process, context)
        context = inner(context)
        process.pod = pod
        process.shell = nil
        defer { (process, context) = saved }
        return self.call(Call(words: rest, redirections: call.redirections, isSilent: call.isSilent))
    }

    /// `xargs COMMAND`, with its input appended as arguments.
    mutating func runWithInput(_ call: Call) -> ExitStatus? {
        var rest = call.arguments
        var placeholder: String?
        var wordsPerCall = Int.max
        while let word = rest.first, word.hasPrefix("-") {
            rest = rest.dropFirst()
            let option = word.prefix(2)
            guard ["-I", "-n", "-L", "-P", "-d", "-s"].contains(option) else { continue }
            let value = word.count > 2 ? String(word.dropFirst(2)) : rest.popFirst() ?? ""
            if option == "-I" { placeholder = value }
            if option == "-n" || option == "-L" { wordsPerCall = max(1, Int(value) ?? 1) }
        }
        guard !rest.isEmpty else { return nil }
        let input = input(of: call)
        let text = input?.text ?? ShellText.unknown("$(\(input?.origin ?? "cat"))")
        var launchedCall = call
        launchedCall.redirections = call.redirections.filter { if case .output = $0 { true } else { false } }
        let saved = context
        context = inner(context)
        context.input = nil
        defer { context = saved }
        if let placeholder {
            for line in text.split(separator: "\n") {
                launchedCall.words = rest.map { $0.replacing(placeholder, with: line) }[...]
                _ = self.call(launchedCall)
            }
            return .other
        }
        var words = ShellText.split(text)[...]
        repeat {
            launchedCall.words = rest + words.prefix(wordsPerCall)
            words = words.dropFirst(wordsPerCall)
            _ = self.call(launchedCall)
        } while !words.isEmpty && canContinue()
        return .other
    }
}
