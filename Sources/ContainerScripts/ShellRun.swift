import Glibc
import Kubernetes

/// Follows what a container runs: the commands that its scripts come to, in order, with what can be known of their
/// words. Comments, strings and what is printed are no commands; functions run where they are called.
///
/// Where a condition is known in the pods only, all of its ways are gone, and what stands there is marked. Work and
/// memory are bounded, whatever the scripts do.
package struct ShellRun {
    /// A program that is run.
    package struct Command {
        enum Redirection: Equatable {
            case output(file: String, appends: Bool)
            case input(file: String)
            case text([WrittenFile.Line])
            case other
        }

        /// In the order of running.
        fileprivate(set) var number = 0
        /// Its name and its arguments, as `ShellText` has them.
        package var words: [String]
        var redirections: [Redirection] = []
        /// It stands behind a condition that only the pod knows.
        var isConditional = false
        /// So does it, or something before it may have ended the script.
        package var isDoubtful = false
        /// It runs only where the pod's server is no master.
        package var isOfReplica = false
        /// How many loops it stands in whose rounds only the pod knows.
        package var loops = 0
        /// The shell does not wait for it (`&`).
        var isInBackground = false
        /// What the command before it prints is its input.
        var readsCommand = false
        /// What it reads, where that is known.
        package var input: String?
        /// Its output becomes a part of another command: `$(...)`.
        var isSubstituted = false
        /// The shell that stays the container's first process while it runs, if one does.
        var keeper: String?
        /// The directory in which it starts; empty for the container's own.
        var directory = ""
        /// Where `kubectl exec` runs it; nil in the container itself.
        package var pod: String?
        /// The password that redis-cli sends, as far as it is known; nil where it has none.
        package var password: String?

        /// Where what it prints goes to; nil where that is no file.
        var output: Redirection? { redirections.last { if case .output = $0 { true } else { false } } }

        /// Its program without the path.
        package var name: String { ShellRun.name(of: words.first ?? "") }
    }

    /// How a command ends.
    enum ExitStatus {
        case success, failure
        /// It does something, and seldom fails.
        case done
        /// A program that nobody knows.
        case other
        /// It asks for something that only the pod knows.
        case question
    }

    /// A program that can't be run, and why.
    package struct Denial: Equatable {
        package var program: String
        package var why: String
    }

    /// Ways out of what runs.
    enum Exit { case process, function, loop, round }

    /// A shell, or what is there before one.
    struct Process {
        var shell: Shell?
        /// The shell that is the container's first process already.
        var keeper: String?
        /// Of its last command, which may take its place.
        var last: Int?
        var makesRoom = false
        var handlesTermination = false
        var documents: [ShellScript.HereDocument] = []
        var arguments: [String] = []
        var variables: [String: String] = [:]
        /// Variables that programs see.
        var exported: Set<String> = []
        var functions: [String: (body: ShellScript.Statement, documents: [ShellScript.HereDocument])] = [:]
        var directory = ""
        /// A way out before here may have been taken.
        var mayBeOver = false
        /// It has read scripts that nobody shows: they may set any variable.
        var readsUnseenScripts = false
        var pod: String?
    }

    struct Context {
        var isConditional = false
        /// Behind a condition since the process, the function, the loop began.
        var doubts: (process: Bool, function: Bool, loop: Bool) = (false, false, false)
        var loops = 0
        /// Behind a question that no master answers with yes.
        var isOfReplica = false
        var isInBackground = false
        /// Not on the script's own level, whose last command may take the shell's place.
        var isInner = false
        var isSubstituted = false
        var input: Input?
        /// The file that all output goes to.
        var output: String?
        /// Output goes to no file, and to nobody who reads it.
        var isSilent = false
    }

    /// What is to be read.
    struct Input {
        /// As far as it is known.
        var text: String?
        /// The commands that it comes from.
        var origin = ""
        /// One command prints it, which is the one before.
        var isOfCommand = false
    }

    /// What is printed while somebody reads it.
    struct Output {
        var text = ""
        var isKnown = true
        var origin = ""
    }

    let image: String
    package let environment: ContainerVariables
    /// The script that is mounted at a path; nil where that is not known.
    let script: (String) -> MountedScript?
    /// The pod's own name, where one pod is followed.
    package var hostname: String?

    package var commands: [Command] = []
    /// The last question was one that no master answers with yes.
    var asksForReplica = false
    /// The first program that can't be run, whatever the pod is like.
    package var denial: Denial?
    /// Scripts that call each other in circles were left, while this shell was the first process.
    var circle: (keeper: String?, isFound: Bool) = (nil, false)
    /// What the scripts of Bitnami's images are told, whoever tells it last.
    package var settings: [String: String] = [:]
    static let settingNames: Set<String> = [
        "REDIS_CLUSTER_REPLICAS", "VALKEY_CLUSTER_REPLICAS", "REDIS_NODES", "VALKEY_NODES",
    ]
    var process = Process()
    var context = Context()
    var exit: Exit?
    var output: Output?
    /// Statements that may still be run.
    var steps = 120_000
    /// Bytes that words may still take.
    var room = 64 << 20
    /// Each level takes a part of the stack.
    var depth = 0
    private static let deepest = 40
    /// More rounds than these say nothing new.
    static let mostRounds = 2000

    package init(
        image: String, variables: ContainerVariables, hostname: String? = nil,
        script: @escaping (String) -> MountedScript?
    ) {
        (self.image, environment, self.hostname, self.script) = (image, variables, hostname, script)
        for name in Self.settingNames { settings[name] = variables[name] }
    }

    static func name(of path: String) -> String { path.split(separator: "/").last.map(String.init) ?? path }

    /// Runs what a container is told to run.
    package mutating func run(container words: [String]) { _ = call(Call(words: words[...])) }

    mutating func add(_ command: Command) {
        room -= command.words.reduce(100) { $0 + $1.utf8.count }
        for case .text(let lines) in command.redirections { room -= lines.reduce(0) { $0 + $1.text.utf8.count + 40 } }
        guard room > 0 else { return }
        commands.append(command)
        commands[commands.count - 1].number = commands.count
    }

    /// All that ran before one of the commands; all where it is nil.
    func commands(before end: Command?) -> ArraySlice<Command> {
        guard let end, let index = commands.lastIndex(where: { $0.number == end.number }) else { return commands[...] }
        return commands[..<index]
    }

    /// False where there has been enough.
    mutating func goesOn(_ cost: Int = 1) -> Bool {
        steps -= cost
        return steps > 0 && room > 0 && exit == nil
    }

    // MARK: Statements

    mutating func run(_ statements: [ShellScript.Statement]) -> ExitStatus {
        var exitStatus = ExitStatus.success
        for statement in statements {
            guard goesOn() else { break }
            exitStatus = run(statement)
        }
        return exitStatus
    }

    mutating func run(_ statement: ShellScript.Statement) -> ExitStatus {
        depth += 1
        defer { depth -= 1 }
        guard depth <= Self.deepest else { return .other }
        switch statement {
        case .command(let command): return run(command)
        case .pipeline(let parts): return pipe(parts)
        case .chain(let first, let rest): return chain(first, rest)
        case .negation(let inner): return run(inner).inverted
        case .background(let inner):
            let before = context.isInBackground
            context.isInBackground = true
            defer { context.isInBackground = before }
            return run(inner)
        case .group(let body, let isSubshell): return isSubshell ? apart { $0.run(body) } : inside { $0.run(body) }
        case .branch(let arms, let otherwise): return branch(arms, otherwise)
        case .loop(let condition, let isUntil, let body): return loop(condition, isUntil, body)
        case .list(let name, let words, let body): return list(name, words, body)
        case .count(let header, let body): return count(header, body)
        case .choice(let subject, let arms): return choice(subject, arms)
        case .function(let name, let body):
            process.functions[name] = (body, process.documents)
            return .success
        case .redirected(let inner, let redirections): return redirect(inner, redirections)
        case .arithmetic(let text):
            guard let value = number(text) else { return .question }
            return value == 0 ? .failure : .success
        }
    }

    /// Not on the script's own level.
    func inner(_ context: Context) -> Context {
        var inner = context
        inner.isInner = true
        return inner
    }

    mutating func inside(_ body: (inout Self) -> ExitStatus) -> ExitStatus {
        let before = context
        context = inner(context)
        defer { context = before }
        return body(&self)
    }

    /// In a process of its own, which leaves nothing behind.
    mutating func apart(_ body: (inout Self) -> ExitStatus) -> ExitStatus {
        let before = (process, context)
        context = inner(context)
        context.doubts.process = false
        defer {
            (process, context) = before
            exit = nil
        }
        return body(&self)
    }

    mutating func conditionally(_ body: (inout Self) -> ExitStatus) -> ExitStatus {
        let before = context
        context.isConditional = true
        context.doubts = (true, true, true)
        defer { context = before }
        return body(&self)
    }

    mutating func chain(
        _ first: ShellScript.Statement, _ rest: [(onSuccess: Bool, statement: ShellScript.Statement)]
    ) -> ExitStatus {
        var exitStatus = run(first)
        for (onSuccess, statement) in rest {
            guard goesOn() else { break }
            // `redis-cli ... && break` is there because it may fail.
            if onSuccess, exitStatus == .done || exitStatus == .other, ShellScript.isWayOut(statement) {
                exitStatus = .question
            }
            switch (exitStatus, onSuccess) {
            case (.success, true), (.done, true), (.other, true), (.failure, false): exitStatus = run(statement)
            case (.success, false), (.done, false), (.failure, true): continue
            case (.question, _), (.other, false):
                _ = conditionally { $0.run(statement) }
                exitStatus = .question
            }
        }
        return exitStatus
    }

    /// Each command reads what the one before it prints.
    mutating func pipe(_ parts: [ShellScript.Statement]) -> ExitStatus {
        let before = context
        defer { context = before }
        for part in parts.dropLast() {
            let first = commands.count
            let printed = captured { $0.apart { $0.run(part) } }
            var isOfCommand = false
            if case .command = part { isOfCommand = commands[first...].count { !$0.isSubstituted } == 1 }
            context.input = Input(
                text: printed.isKnown ? printed.text : nil, origin: printed.isKnown ? printed.text : printed.origin,
                isOfCommand: isOfCommand)
        }
        return parts.last.map { last in inside { $0.run(last) } } ?? .success
    }

    mutating func captured(_ body: (inout Self) -> ExitStatus) -> Output {
        let before = (output, context.output, context.isSilent)
        (output, context.output, context.isSilent) = (Output(), nil, false)
        defer { (output, context.output, context.isSilent) = before }
        _ = body(&self)
        return output ?? Output()
    }

    /// `{ echo a; echo b; } >> FILE`
    mutating func redirect(
        _ statement: ShellScript.Statement, _ redirections: [ShellScript.Redirection]
    ) -> ExitStatus {
        let before = context
        defer { context = before }
        for redirection in redirections.map({ expanded($0) }) {
            switch redirection {
            case .output(let file, let appends):
                // What follows adds to the file.
                if !appends { add(Command(words: [":"], redirections: [redirection])) }
                context.output = file
            case .text(let lines): context.input = Input(text: lines.map { $0.text + "\n" }.joined())
            case .input(let file): context.input = Input(origin: "cat \(file)")
            case .other: continue
            }
        }
        if redirections.contains(.elsewhere) { context.isSilent = true }
        return inside { $0.run(statement) }
    }
}

extension ShellRun.ExitStatus {
    var inverted: ShellRun.ExitStatus {
        switch self {
        case .success: .failure
        case .failure: .success
        default: .question
        }
    }
}

extension ShellScript {
    /// Whether a statement may end the loop that it stands in.
    static func leaves(_ statements: [Statement]) -> Bool {
        contains(statements) { ["break", "exit", "return", "exec"].contains($0.words.first?.text) }
    }

    static func isWayOut(_ statement: Statement) -> Bool {
        contains([statement]) { ["break", "continue", "exit", "return"].contains($0.words.first?.text) }
    }

    static func hasVariables(_ statements: [Statement]) -> Bool {
        contains(statements) { $0.words.contains { !ShellText.isKnown($0.text) } }
    }

    static func contains(_ statements: [Statement], _ holds: (Command) -> Bool) -> Bool {
        statements.contains { statement in
            switch statement {
            case .command(let command): holds(command)
            case .pipeline(let parts): contains(parts, holds)
            case .chain(let first, let rest): contains([first] + rest.map(\.statement), holds)
            case .negation(let inner), .background(let inner), .redirected(let inner, _): contains([inner], holds)
            case .group(let body, _), .loop(_, _, let body), .list(_, _, let body), .count(_, let body):
                contains(body, holds)
            case .branch(let arms, let otherwise):
                contains(otherwise, holds) || arms.contains { contains($0.condition + $0.body, holds) }
            case .choice(_, let arms): arms.contains { contains($0.body, holds) }
            case .function: false
            case .arithmetic: holds(Command(number: 0, words: [Word(text: "$")]))
            }
        }
    }
}

/// Patterns of `case`, of `${NAME%PATTERN}` and of files.
package enum ShellPattern {
    /// Whether a text is one, and not only itself.
    package static func isOne(_ text: String) -> Bool { text.contains { "*?[".contains($0) } }

    /// Nil where only the pod knows.
    static func matches(_ text: String, _ pattern: String) -> Bool? {
        guard ShellText.isKnown(text), ShellText.isKnown(pattern) else { return nil }
        let (text, pattern) = (ShellText.plain(text), ShellText.plain(pattern))
        guard ShellPattern.isOne(pattern) else { return text == pattern }
        return text.utf8.count <= 1000 && pattern.utf8.count <= 100 ? fnmatch(pattern, text, 0) == 0 : nil
    }
}
