/// A parsed shell script, which `ShellRun` traces.
struct ShellScript {
    /// A word without its quotes, in `ShellText` representation.
    struct Word: Equatable {
        var text: String
        /// The word was not quoted.
        var isBare = true
    }

    /// A program or a function with its arguments.
    struct Command {
        /// Unique within the script.
        var number: Int
        var words: [Word] = []
        var redirections: [Redirection] = []
    }

    enum Redirection: Equatable {
        /// `> FILE` or `>> FILE`
        case output(file: String, appends: Bool)
        /// `< FILE`
        case input(file: String)
        /// `<< END`, by its index among the script's here-documents.
        case document(Int)
        /// `<<< TEXT`
        case text(String)
        /// The output goes to another descriptor: `>&2`.
        case elsewhere
        case other
    }

    /// The lines between `<< END` and `END`.
    struct HereDocument: Equatable {
        var end: String
        /// Nothing in it is expanded: `<< 'END'`.
        var isLiteral: Bool
        /// Leading tabs are stripped from each line: `<<- END`.
        var stripsTabs: Bool
        var lines: [String] = []
    }

    indirect enum Statement {
        case command(Command)
        case pipeline([Statement])
        /// `a && b || c`: the first statement, then each further one and whether it runs on success.
        case chain(Statement, [(onSuccess: Bool, statement: Statement)])
        case negation(Statement)
        case background(Statement)
        case group([Statement], isSubshell: Bool)
        /// `if`, with an arm for each `elif`.
        case ifElse([(condition: [Statement], body: [Statement])], otherwise: [Statement])
        /// `while`, or `until`.
        case whileLoop([Statement], isUntil: Bool, body: [Statement])
        /// `for NAME in WORDS`; without words it iterates over the script's arguments.
        case forIn(name: String, words: [Word]?, body: [Statement])
        /// `for ((i = 0; i < 6; i++))`
        case countingFor(String, body: [Statement])
        /// `case WORD in`
        case caseIn(Word, [(patterns: [Word], body: [Statement])])
        case function(name: String, body: Statement)
        case redirected(Statement, [Redirection])
        case arithmetic(String)
    }

    let statements: [Statement]
    let documents: [HereDocument]
    /// The number of line breaks after the last command.
    let linesAfterLast: Int
    /// The words of each `trap`.
    let traps: [[String]]

    init(_ text: String) {
        var parser = ShellParser(text)
        statements = parser.script()
        documents = parser.documents
        linesAfterLast = parser.linesAfterLast
        traps = parser.traps
    }

    /// Whether it traps SIGTERM or EXIT. Such a trap is assumed to stop the server.
    var handlesTermination: Bool {
        traps.contains { words in
            // `trap '' TERM` ignores the signal, and `trap - TERM` removes its handler.
            guard let action = words.dropFirst().first, !action.isEmpty, action != "-" else { return false }
            return words.contains(where: ["TERM", "SIGTERM", "15", "EXIT", "0"].contains)
        }
    }

    /// The command at the end of a script, with the facts that decide whether the shell execs it instead of forking.
    struct Last {
        var command: Command
        /// It is inside an `if`, a loop or a group.
        var isNested = false
        var isRedirected = false
        /// It is neither part of a pipeline nor in the background.
        var isAlone = true
    }

    var last: Last? { Self.last(of: statements) }

    private static func last(of statements: [Statement]) -> Last? {
        guard let statement = statements.last else { return nil }
        var last: Last?
        switch statement {
        case .command(let command): return Last(command: command, isRedirected: !command.redirections.isEmpty)
        case .chain(let first, let rest): return Self.last(of: [rest.last?.statement ?? first])
        case .negation(let inner): return Self.last(of: [inner])
        case .pipeline(let parts):
            last = Self.last(of: parts)
            last?.isAlone = false
        case .background(let inner):
            last = Self.last(of: [inner])
            last?.isAlone = false
        case .redirected(let inner, _):
            last = Self.last(of: [inner])
            last?.isRedirected = true
        case .group(let body, _), .whileLoop(_, _, let body), .forIn(_, _, let body), .countingFor(_, let body):
            last = Self.last(of: body)
            last?.isNested = true
        case .ifElse(let arms, let otherwise):
            last = Self.last(of: otherwise.isEmpty ? arms.last?.body ?? [] : otherwise)
            last?.isNested = true
        case .caseIn(_, let arms):
            last = Self.last(of: arms.last?.body ?? [])
            last?.isNested = true
        case .function, .arithmetic: return nil
        }
        return last
    }

    // MARK: Words

    /// `NAME=VALUE`
    static func isAssignment(_ word: String) -> Bool {
        guard let equals = word.utf8.firstIndex(of: UInt8(ascii: "=")), equals > word.startIndex else { return false }
        return isName(word[..<equals])
    }

    static func isName(_ word: some StringProtocol) -> Bool {
        guard let first = word.utf8.first else { return false }
        let startsWithDigit = (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(first)
        return !startsWithDigit && word.utf8.allSatisfy(isNameByte)
    }

    static func isNameByte(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "0"..."9", "A"..."Z", "a"..."z", "_": true
        default: false
        }
    }
}
