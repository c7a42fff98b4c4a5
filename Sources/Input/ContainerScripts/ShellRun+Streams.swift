/// Pipes, captured output and redirections.
extension ShellRun {
    /// Runs a pipeline: each command reads the output of the previous one.
    mutating func pipe(_ parts: [ShellScript.Statement]) -> ExitStatus {
        let saved = context
        defer { context = saved }
        for part in parts.dropLast() {
            let firstCommandIndex = commands.count
            let printed = captured { $0.inSubshell { $0.run(part) } }
            var isCommandOutput = false
            if case .command = part {
                isCommandOutput = commands[firstCommandIndex...].count { !$0.isSubstituted } == 1
            }
            context.input = Input(
                text: printed.isKnown ? printed.text : nil, origin: printed.isKnown ? printed.text : printed.origin,
                isCommandOutput: isCommandOutput)
        }
        return parts.last.map { last in belowTopLevel { $0.run(last) } } ?? .success
    }

    /// Runs `body`, and returns its standard output.
    mutating func captured(_ body: (inout Self) -> ExitStatus) -> Output {
        let saved = (output, context.output, context.isSilent)
        output = Output()
        context.output = nil
        context.isSilent = false
        defer { (output, context.output, context.isSilent) = saved }
        _ = body(&self)
        return output ?? Output()
    }

    /// `{ echo a; echo b; } >> FILE`
    mutating func redirect(
        _ statement: ShellScript.Statement, _ redirections: [ShellScript.Redirection]
    ) -> ExitStatus {
        let saved = context
        defer { context = saved }
        for redirection in redirections.map({ expanded($0) }) {
            switch redirection {
            case .output(let file, let appends):
                let openStatus = exitingOnError { $0.refuses([.file(file)], of: "a redirection") ? .failure : .success }
                if openStatus == .failure { return .failure }
                // Record the truncation as `: > FILE`. The commands inside the statement then append to the file.
                if !appends { add(Command(words: [":"], redirections: [redirection], directory: process.directory)) }
                context.output = file
            case .text(let lines): context.input = Input(text: lines.map { $0.text + "\n" }.joined())
            case .input(let file): context.input = Input(text: sandbox?[path(file)], origin: "cat \(file)")
            case .other: continue
            }
        }
        if redirections.contains(.elsewhere) { context.isSilent = true }
        return belowTopLevel { $0.run(statement) }
    }
}
