import SavedText

/// Interprets a container's shell scripts without running anything, and lists the commands that they reach in
/// `commands`. Variables are expanded as far as the manifests give their values.
///
/// Some values exist only at run time ("in the pod"). If a condition depends on one, all its branches are traced, and
/// their commands are marked as conditional. Budgets bound the time and memory for any script.
///
/// This file has the state and the dispatch of statements. Extensions handle simple commands (+Programs), child shells
/// (+Runners), pipes (+Streams), conditions and loops (+Conditions, +Branches), expansion (+Words) and failing commands
/// (+Refusals).
package struct ShellRun {
    /// A program invocation.
    package struct Command: Sendable {
        enum Redirection: Equatable {
            case output(file: String, appends: Bool)
            case input(file: String)
            case text([WrittenFile.Line])
            case other
        }

        /// Its position in execution order.
        fileprivate(set) var number = 0
        /// The program name and arguments, in `ShellText` representation.
        package var words: [String]
        var redirections: [Redirection] = []
        /// The enclosing branches whose conditions only the pod can evaluate, the outermost first.
        var branches: [Int] = []
        package var isConditional: Bool { !branches.isEmpty }
        /// The operands of `cat` that are known not to exist.
        var absentFiles: [String] = []
        /// It is conditional, or an earlier command may have ended the script.
        package var mayNotRun = false
        /// Its failure ends the script (`set -e`), unless its output is piped.
        var mustSucceed: Bool = false
        /// It runs only if the pod's server is not a master.
        package var isReplicaOnly = false
        /// The number of enclosing loops whose iteration count is unknown.
        package var loops = 0
        /// The shell does not wait for it (`&`).
        package var isInBackground = false
        /// Its input is the output of the previous command.
        var readsPipe = false
        /// Its standard input, if that is known.
        package var input: String?
        /// Its output becomes a part of another command: `$(...)`.
        package var isSubstituted = false
        /// The shell that stays the container's first process while it runs, if one does.
        var pid1Shell: String?
        /// The directory in which it starts; empty for the container's working directory.
        var directory = ""
        /// The pod in which `kubectl exec` runs it; nil if it runs in this container.
        package var pod: String?
        /// The password that redis-cli sends, as far as it is known; nil if it has none.
        package var password: String?

        /// The redirection of its output; nil if that does not go to a file.
        var output: Redirection? { redirections.last { if case .output = $0 { true } else { false } } }

        /// Its program without the path.
        package var name: String { ShellRun.name(of: words.first ?? "") }
    }

    /// How a command ends. `if` and `while` treat the last three cases alike, as unknown. `chain` tells them apart.
    enum ExitStatus {
        case success, failure
        /// The command seldom fails, so the command after `&&` runs, and the one after `||` is skipped.
        case likelySuccess
        /// An unknown program, or one beyond a budget. The command after `&&` runs, and the one after `||` may run.
        case other
        /// The command tests something that is known only inside the pod. A command after `&&` or `||` may run.
        case undecided
    }

    /// A program that can't be run, and why.
    package struct Denial: Sendable, Equatable {
        package var program: String
        package var why: String
    }

    /// The scope that an exit leaves.
    enum Exit { case process, function, loop, iteration }

    /// The state of a shell, or of the container before any shell starts.
    struct Process {
        var shell: Shell?
        /// The shell that already is the container's first process.
        var pid1Shell: String?
        /// The number of its last command, which may replace the shell.
        var last: Int?
        var execsLastCommand = false
        var handlesTermination = false
        var documents: [ShellScript.HereDocument] = []
        var arguments: [String] = []
        var variables: [String: String] = [:]
        /// The variables that have their value only if some branch has run, so that a test of them is undecided.
        var doubtfulVariables: Set<String> = []
        /// The variables that child programs see.
        var exported: Set<String> = []
        var functions: [String: (body: ShellScript.Statement, documents: [ShellScript.HereDocument])] = [:]
        var directory = ""
        /// An earlier conditional exit may have been taken.
        var mayHaveExited = false
        /// It has sourced scripts that the manifests don't show, which may set any variable.
        var readsUnseenScripts = false
        /// `set -e`
        var exitsOnError = false
        /// `set -u`
        var exitsOnUnset = false
        /// It has exited with an error after a refused command.
        var hasFailed = false
        var pod: String?
    }

    /// The constructs that enclose the statement being traced.
    struct Context {
        var branches: [Int] = []
        var isConditional: Bool { !branches.isEmpty }
        /// Whether an unknown condition was entered since the process, the function or the loop began.
        /// `leave` uses this instead of `isConditional`: a `return` can be certain within a call that is not.
        var uncertain: (process: Bool, function: Bool, loop: Bool) = (false, false, false)
        /// Inside an unknown condition that may never hold, unlike the test for a restart.
        var mayBeUnused: Bool = false
        var loops = 0
        /// Inside a condition that is never true on a master.
        var isReplicaOnly = false
        var isInBackground = false
        /// Not at the script's top level, where the last command may replace the shell.
        var isInner = false
        /// The script tests the exit status, so `set -e` does not apply.
        var isTested = false
        var isSubstituted = false
        var input: Input?
        /// The file that all output goes to.
        var output: String?
        /// Output is discarded.
        var isSilent = false
    }

    /// The standard input of a command.
    struct Input {
        /// As far as it is known.
        var text: String?
        /// The commands that it comes from.
        var origin = ""
        /// It is the output of the previous command alone.
        var isCommandOutput = false
    }

    /// Output that is being captured.
    struct Output {
        var text = ""
        var isKnown = true
        /// The command lines whose output is unknown.
        var origin = ""
    }

    let image: String
    package let environment: ContainerVariables
    /// The script that is mounted at a path; nil if that is not known.
    let script: (String) -> MountedScript?
    /// The pod's name, if a specific pod is traced.
    package var hostname: String?

    package var commands: [Command] = []
    /// The last condition is never true on a master.
    var lastConditionExcludesMaster = false
    /// The first program that can't be run in any pod.
    package var denial: Denial?
    /// Whether tracing stopped at scripts that call each other in a cycle, and which shell was then the first process.
    var cycle: (pid1Shell: String?, isFound: Bool) = (nil, false)
    /// The last values of `settingNames`, even conditional ones. Bitnami's images create the cluster from them.
    package var settings: [String: String] = [:]
    static let settingNames: Set<String> = [
        "REDIS_CLUSTER_REPLICAS", "VALKEY_CLUSTER_REPLICAS", "REDIS_NODES", "VALKEY_NODES",
    ]
    /// The variables for an image's scripts that the traced scripts set. A conditional value counts as unknown.
    var assignedVariables: [String: String] = [:]
    var refusals = Refusals()
    var sandbox: ScriptSandbox?
    /// The exit status of the last command substitution.
    var substitutionStatus = ExitStatus.success
    /// A program such as gosu runs a command as another user.
    var switchesUser = false
    /// Some statements may or may not run in the pod.
    var hasUndecidedBranch: Bool { branchCount > 0 }
    var branchCount = 0
    var earlyExits: [EarlyExit] = []
    /// The last of those branches has ended the process.
    var lastBranchExits = false
    /// The number of times that a doubtful variable was expanded.
    var doubtfulReads = 0
    var process = Process()
    var context = Context()
    /// Set while `exit`, `return`, `break` or `continue` skips the rest of its scope.
    var exit: Exit?
    /// The output that a pipe or `$(...)` is capturing; nil outside of those.
    var output: Output?
    /// The remaining budget of statements. If a budget runs out, `commands` ends early, and no error is recorded.
    var remainingSteps = 120_000
    /// The remaining budget of bytes for words.
    var remainingBytes = 64 << 20
    /// The nesting of statements, calls and substitutions together, limited to protect the stack.
    var depth = 0
    private static let maxDepth = 40
    /// The depth from which no further child shell or command substitution is traced.
    static let maxScriptDepth = 30
    /// The most iterations that a loop is traced for.
    static let maxIterations = 2000

    package init(
        image: String, variables: ContainerVariables, hostname: String? = nil,
        script: @escaping (String) -> MountedScript?
    ) {
        self.image = image
        environment = variables
        self.hostname = hostname
        self.script = script
        for name in Self.settingNames { settings[name] = variables[name] }
    }

    static func name(of path: String) -> String {
        guard TextBytes.has("/", in: path) else { return path }
        return path.split(separator: "/").last.map(String.init) ?? path
    }

    /// Runs a container's command.
    package mutating func run(container words: [String]) { _ = call(Call(words: words[...])) }

    /// The number of steps that parsing a script takes from the budget.
    static func parsingCost(of script: String) -> Int { 20 + script.utf8.count / 100 }

    /// Appends a command if the memory budget allows. The overhead counts as 100 bytes a command and 40 a line.
    mutating func add(_ command: Command) {
        remainingBytes -= command.words.reduce(100) { $0 + $1.utf8.count }
        for case .text(let lines) in command.redirections {
            remainingBytes -= lines.reduce(0) { $0 + $1.text.utf8.count + 40 }
        }
        guard remainingBytes > 0 else { return }
        commands.append(command)
        commands[commands.count - 1].number = commands.count
        sandbox?.run(command)
        if sandbox?.isFinished == true { remainingSteps = 0 }
    }

    /// The commands that ran before `end`, or all commands if it is nil.
    func commands(before end: Command?) -> ArraySlice<Command> {
        guard let end, let index = commands.lastIndex(where: { $0.number == end.number }) else { return commands[...] }
        return commands[..<index]
    }

    /// Takes `cost` steps from the budget. False once a budget is used up, or while an exit is in progress.
    mutating func canContinue(_ cost: Int = 1) -> Bool {
        remainingSteps -= cost
        return remainingSteps > 0 && remainingBytes > 0 && exit == nil
    }

    // MARK: Statements

    mutating func run(_ statements: [ShellScript.Statement]) -> ExitStatus {
        var exitStatus = ExitStatus.success
        for statement in statements {
            guard canContinue() else { break }
            exitStatus = run(statement)
        }
        return exitStatus
    }

    mutating func run(_ statement: ShellScript.Statement) -> ExitStatus {
        depth += 1
        defer { depth -= 1 }
        guard depth <= Self.maxDepth else { return .other }
        switch statement {
        case .command(let command): return exitingOnError { $0.run(command) }
        case .pipeline(let parts): return pipe(parts)
        case .chain(let first, let rest): return chain(first, rest)
        case .negation(let inner): return testing { $0.run(inner) }.inverted
        case .background(let inner):
            let saved = context.isInBackground
            context.isInBackground = true
            defer { context.isInBackground = saved }
            return testing { $0.run(inner) }
        case .group(let body, isSubshell: true): return exitingOnError { $0.inSubshell { $0.run(body) } }
        case .group(let body, isSubshell: false): return belowTopLevel { $0.run(body) }
        case .ifElse(let arms, let otherwise): return runIf(arms, otherwise)
        case .whileLoop(let condition, let isUntil, let body): return runWhile(condition, isUntil, body)
        case .forIn(let name, let words, let body): return runForIn(name, words, body)
        case .countingFor(let header, let body): return runCountingFor(header, body)
        case .caseIn(let subject, let arms): return runCase(subject, arms)
        case .function(let name, let body):
            process.functions[name] = (body, process.documents)
            return .success
        case .redirected(let inner, let redirections): return redirect(inner, redirections)
        case .arithmetic(let text):
            let earlierReads = doubtfulReads
            guard let value = evaluateArithmetic(text), doubtfulReads == earlierReads else { return .undecided }
            return value == 0 ? .failure : .success
        }
    }

    /// The context for statements below the script's top level.
    func inner(_ context: Context) -> Context {
        var inner = context
        inner.isInner = true
        return inner
    }

    mutating func belowTopLevel(_ body: (inout Self) -> ExitStatus) -> ExitStatus {
        let saved = context
        context = inner(context)
        defer { context = saved }
        return body(&self)
    }

    /// Runs in a subshell, whose state is discarded.
    mutating func inSubshell(_ body: (inout Self) -> ExitStatus) -> ExitStatus {
        let saved = (process, context)
        context = inner(context)
        context.uncertain.process = false
        let earlierExits = earlyExits.count
        defer {
            closeEarlyExits(after: earlierExits, from: [.process, .function])
            (process, context) = saved
            exit = nil
        }
        return body(&self)
    }

    /// Runs `a && b || c`.
    mutating func chain(
        _ first: ShellScript.Statement, _ rest: [(onSuccess: Bool, statement: ShellScript.Statement)]
    ) -> ExitStatus {
        var exitStatus = testing(if: !rest.isEmpty) { $0.run(first) }
        for (index, (onSuccess, statement)) in rest.enumerated() {
            let runStatement = { (run: inout Self) in run.testing(if: index < rest.count - 1) { $0.run(statement) } }
            guard canContinue() else { break }
            // `redis-cli ... && break` implies that the command may fail.
            if onSuccess, exitStatus == .likelySuccess || exitStatus == .other, ShellScript.isExitStatement(statement) {
                exitStatus = .undecided
            }
            switch (exitStatus, onSuccess) {
            case (.success, true), (.likelySuccess, true), (.other, true), (.failure, false):
                exitStatus = runStatement(&self)
            case (.success, false), (.likelySuccess, false), (.failure, true): continue
            case (.undecided, _), (.other, false):
                _ = conditionally(runStatement)
                exitStatus = .undecided
            }
        }
        return exitStatus
    }
}
