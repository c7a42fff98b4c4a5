/// A change that a command makes to a file system.
package struct FileWrite {
    package enum Kind {
        /// It creates or changes the file.
        case file
        /// `mkdir` and `rm`, which may have nothing to do.
        case directory, removal
        /// `chown`
        case owner
    }

    package let kind: Kind
    package let path: String

    package static func file(_ path: String) -> FileWrite { FileWrite(kind: .file, path: path) }

    /// The writes that a common file utility makes with these arguments; empty for other programs.
    static func all(by program: String, _ arguments: [String]) -> [FileWrite] {
        let operands = arguments.filter { !$0.hasPrefix("-") }
        func writes(_ kind: Kind, _ paths: some Sequence<String>) -> [FileWrite] {
            paths.map { FileWrite(kind: kind, path: $0) }
        }
        switch program {
        case "sed":
            let sed = SedCall(arguments.map { $0.hasPrefix("--in-place") ? "-i" : $0 })
            return sed.isInPlace ? sed.files.map(file) : []
        case "tee", "touch": return operands.map(file)
        case "cp", "ln", "install":
            let target = arguments.contains("-t") ? operands.prefix(1) : operands.dropFirst().suffix(1)
            return writes(.file, target)
        case "mv": return writes(.file, operands.suffix(1)) + writes(.removal, operands.dropLast())
        case "chmod", "chgrp": return operands.dropFirst().map(file)
        case "chown": return writes(.owner, operands.dropFirst())
        // A numeric operand is the mode in `mkdir -m 755`.
        case "mkdir": return writes(.directory, operands.filter { Int($0) == nil })
        case "rm": return writes(.removal, operands)
        case "sysctl": return operands.contains { $0.contains("=") } ? [file("/proc/sys")] : []
        default: return []
        }
    }
}

/// The reason why a path can't be written.
package struct WriteObstacle {
    /// The reason, worded as part of a sentence.
    package let clause: String
    package let isCertain: Bool

    package init(_ clause: String, isCertain: Bool = true) {
        self.clause = clause
        self.isCertain = isCertain
    }
}

/// Refused commands, and their effect on the script. A command is refused if it fails because of how the container is
/// set up: a path is not writable, a program is missing, or a required variable is not set.
extension ShellRun {
    package struct Refusal {
        /// The failure, worded as part of a sentence.
        package let clause: String
        /// The path that can't be written; nil if the cause is another.
        package let path: String?
        package var isCertain: Bool
    }

    struct Refusals {
        /// Returns the reason why a write fails, or nil if it succeeds. Without this closure, refusals are not tracked:
        /// every write succeeds, and `set -e` has no effect.
        var obstacle: ((FileWrite) -> WriteObstacle?)?
        var all: [Refusal] = []
        /// The exits with an error that the trace has reached, including conditional ones.
        var errorExits = 0
        /// The variable that the last test found unset, as long as only messages have followed that test.
        var testedVariable: String?
        /// The last test looked for nodes.conf, which tells a restart from the first start.
        var hasTestedForRestart: Bool = false
        /// The first variable without which the script exits with an error, at every start or at every restart.
        var neededVariable: String?
    }

    /// Whether one of the writes fails. Records the first that does.
    mutating func refuses(_ writes: [FileWrite], of program: String) -> Bool {
        guard let obstacle = refusals.obstacle, process.pod == nil else { return false }
        for write in writes {
            let path = ShellText.plain(path(write.path))
            guard let cause = obstacle(FileWrite(kind: write.kind, path: path)) else { continue }
            // Some versions of sysctl ignore the error.
            let isCertain = cause.isCertain && ShellText.isKnown(path) && program != "sysctl"
            refuse("\(program) can't write \(path) (\(cause.clause))", path: path, isCertain: isCertain)
            return true
        }
        return false
    }

    mutating func refuse(_ clause: String, path: String?, isCertain: Bool) {
        guard refusals.obstacle != nil else { return }
        let isCertainlyReached = !context.isConditional && !process.mayHaveExited && context.loops == 0
        refusals.all.append(Refusal(clause: clause, path: path, isCertain: isCertain && isCertainlyReached))
    }

    /// Prefixes of the variables that the shell sets itself.
    private static let shellVariables = ["BASH", "IFS", "SECONDS", "UID", "EUID", "PPID", "LINENO", "OPT", "REPLY"]

    /// Records a refusal if a variable that `set -u` or `${NAME?}` requires is not set. The refusal is never certain,
    /// because the image may set the variable.
    mutating func require(_ name: String) {
        guard refusals.obstacle != nil, !context.isConditional, ShellScript.isName(name), knownValue(name) == nil,
            isSet(name) == false, !Self.shellVariables.contains(where: name.hasPrefix)
        else { return }
        refuse("its script needs the variable \(name), which is not set", path: nil, isCertain: false)
        refusals.errorExits += 1
    }

    /// Remembers a variable that a test has found unset, in case the script exits because of it.
    mutating func noteTest(_ words: ArraySlice<String>, _ status: ExitStatus) {
        let names: [String] = words.filter { $0.hasPrefix("$") && isEmpty($0) == true }.map(ShellText.name)
        refusals.hasTestedForRestart = words.contains { $0.hasSuffix("nodes.conf") }
        let isDecided: Bool = status == .success || status == .failure
        refusals.testedVariable = names.first { name in
            isDecided && knownValue(name) == nil && !Self.shellVariables.contains(where: name.hasPrefix)
        }
    }

    /// Applies `set -e` to a command that fails because it was refused.
    mutating func exitingOnError(_ body: (inout Self) -> ExitStatus) -> ExitStatus {
        let earlierRefusals = refusals.all.count
        let exitStatus = body(&self)
        if exitStatus == .failure, refusals.all.count > earlierRefusals, process.exitsOnError, !context.isTested {
            exitWithError()
        }
        return exitStatus
    }

    /// - Parameter isCertain: false if the exit status may be 0, as for `exit` without an argument.
    mutating func exitWithError(isCertain: Bool = true) {
        refusals.errorExits += 1
        if isCertain, !context.mayBeUnused, refusals.neededVariable == nil {
            refusals.neededVariable = refusals.testedVariable
        }
        leave(.process)
        if isCertain, exit == .process, !refusals.all.isEmpty { process.hasFailed = true }
    }

    /// Runs `body` as a condition, whose failure does not trigger `set -e`.
    mutating func testing(if isTested: Bool = true, _ body: (inout Self) -> ExitStatus) -> ExitStatus {
        let wasTested = context.isTested
        context.isTested = wasTested || isTested
        defer { context.isTested = wasTested }
        return body(&self)
    }
}

extension ShellRun.Process {
    mutating func apply(_ options: ShellCall) {
        exitsOnError = options.exitsOnError ?? exitsOnError
        exitsOnUnset = options.exitsOnUnset ?? exitsOnUnset
    }
}
