/// Builds a script's statements from its tokens. It accepts any input, in linear time.
///
/// The grammar, from the outside in: a list of chains (`a && b`) of pipelines (`a | b`) of statements. A statement is
/// compound, such as `if`, or a simple command. A missing keyword or bracket is ignored.
struct ShellParser {
    private var lexer: ShellLexer
    private var lookahead: ShellLexer.Token?
    private var commandCount = 0
    private var depth = 0
    /// The number of line breaks since the last word or redirection.
    private(set) var linesAfterLast = 0
    /// The words of each `trap` command.
    private(set) var traps: [[String]] = []

    /// Limits stack use; real scripts don't nest this deep.
    private static let maxDepth = 60

    var documents: [ShellScript.HereDocument] { lexer.documents }

    init(_ text: String) {
        lexer = ShellLexer(text)
        advance()
    }

    mutating func script() -> [ShellScript.Statement] {
        var statements: [ShellScript.Statement] = []
        while lookahead != nil {
            statements += list(until: [])
            // Skip an unmatched closing token.
            advance()
        }
        return statements
    }

    // MARK: Tokens

    private mutating func advance() {
        lookahead = lexer.next()
        switch lookahead {
        case .separator("\n"): linesAfterLast += 1
        case .word, .redirection: linesAfterLast = 0
        default: break
        }
    }

    /// The next token's text, if it is a separator.
    private var separator: String? {
        guard case .separator(let mark) = lookahead else { return nil }
        return mark
    }

    /// The next token's text, if it is an unquoted word.
    private var bareWord: String? {
        guard case .word(let word, isBare: true) = lookahead else { return nil }
        return word
    }

    private mutating func take(word: String) { if bareWord == word { advance() } }

    private mutating func take(mark: String) { if separator == mark { advance() } }

    private mutating func skipLines() { while separator == "\n" { advance() } }

    // MARK: Statements

    /// Parses statements up to one of the reserved words, or to the end of a group.
    private mutating func list(until terminators: [String]) -> [ShellScript.Statement] {
        var statements: [ShellScript.Statement] = []
        while let token = lookahead {
            switch token {
            case .separator(")"), .separator(";;"): return statements
            case .separator(let mark) where mark != "(": advance()
            case .word(let word, isBare: true) where terminators.contains(word): return statements
            default:
                let statement = chain()
                let isInBackground = separator == "&"
                statements.append(isInBackground ? .background(statement) : statement)
            }
        }
        return statements
    }

    private mutating func chain() -> ShellScript.Statement {
        let first = pipeline()
        var rest: [(onSuccess: Bool, statement: ShellScript.Statement)] = []
        while let mark = separator, mark == "&&" || mark == "||" {
            advance()
            skipLines()
            rest.append((mark == "&&", pipeline()))
        }
        return rest.isEmpty ? first : .chain(first, rest)
    }

    private mutating func pipeline() -> ShellScript.Statement {
        var isNegated = false
        while let word = bareWord, word == "!" || word == "time" {
            if word == "!" { isNegated.toggle() }
            advance()
        }
        var parts = [statement()]
        while separator == "|" {
            advance()
            skipLines()
            parts.append(statement())
        }
        let whole = parts.count == 1 ? parts[0] : .pipeline(parts)
        return isNegated ? .negation(whole) : whole
    }

    private mutating func statement() -> ShellScript.Statement {
        depth += 1
        defer { depth -= 1 }
        guard depth <= Self.maxDepth else {
            advance()
            return .group([], isSubshell: false)
        }
        guard let statement = compound() else { return command() }
        var redirections: [ShellScript.Redirection] = []
        while case .redirection(let redirection) = lookahead {
            redirections.append(redirection)
            advance()
        }
        return redirections.isEmpty ? statement : .redirected(statement, redirections)
    }

    /// Nil if a simple command begins here.
    private mutating func compound() -> ShellScript.Statement? {
        switch lookahead {
        case .separator("("):
            advance()
            let body = list(until: [])
            take(mark: ")")
            return .group(body, isSubshell: true)
        case nil, .separator: return .group([], isSubshell: false)
        case .arithmetic(let text):
            advance()
            return .arithmetic(text)
        case .word(let word, isBare: true):
            switch word {
            case "{":
                advance()
                return .group(body(to: "}"), isSubshell: false)
            case "if": return ifStatement()
            case "while", "until":
                advance()
                let condition = list(until: ["do"])
                take(word: "do")
                return .whileLoop(condition, isUntil: word == "until", body: body(to: "done"))
            case "for", "select": return forLoop()
            case "case": return caseStatement()
            case "function":
                advance()
                let name = bareWord ?? ""
                advance()
                take(mark: "(")
                take(mark: ")")
                skipLines()
                return .function(name: name, body: statement())
            default: return nil
            }
        default: return nil
        }
    }

    private mutating func body(to end: String) -> [ShellScript.Statement] {
        let body = list(until: [end])
        take(word: end)
        return body
    }

    private mutating func ifStatement() -> ShellScript.Statement {
        var arms: [(condition: [ShellScript.Statement], body: [ShellScript.Statement])] = []
        repeat {
            advance()
            let condition = list(until: ["then"])
            take(word: "then")
            arms.append((condition, list(until: ["elif", "else", "fi"])))
        } while bareWord == "elif"
        if bareWord == "else" {
            advance()
            return .ifElse(arms, otherwise: body(to: "fi"))
        }
        take(word: "fi")
        return .ifElse(arms, otherwise: [])
    }

    private mutating func forLoop() -> ShellScript.Statement {
        advance()
        if case .arithmetic(let header) = lookahead {
            advance()
            take(mark: ";")
            skipLines()
            take(word: "do")
            return .countingFor(header, body: body(to: "done"))
        }
        let name = bareWord ?? ""
        advance()
        skipLines()
        var words: [ShellScript.Word]?
        if bareWord == "in" {
            advance()
            words = []
            while case .word(let word, let isBare) = lookahead {
                words?.append(ShellScript.Word(text: word, isBare: isBare))
                advance()
            }
        }
        take(mark: ";")
        skipLines()
        take(word: "do")
        return .forIn(name: name, words: words, body: body(to: "done"))
    }

    private mutating func caseStatement() -> ShellScript.Statement {
        advance()
        var subject = ShellScript.Word(text: "")
        if case .word(let word, let isBare) = lookahead { subject = ShellScript.Word(text: word, isBare: isBare) }
        advance()
        skipLines()
        take(word: "in")
        var arms: [(patterns: [ShellScript.Word], body: [ShellScript.Statement])] = []
        while true {
            skipLines()
            take(mark: "(")
            var patterns: [ShellScript.Word] = []
            if bareWord == "esac" { break }
            while let token = lookahead, separator != ")" {
                if case .word(let word, let isBare) = token {
                    patterns.append(ShellScript.Word(text: word, isBare: isBare))
                }
                advance()
            }
            guard lookahead != nil else { break }
            advance()
            arms.append((patterns, list(until: ["esac"])))
            // Skip an unmatched closing bracket.
            take(mark: ")")
            take(mark: ";;")
        }
        advance()
        return .caseIn(subject, arms)
    }

    /// A command, or a function's definition: `name() { ...; }`.
    private mutating func command() -> ShellScript.Statement {
        var command = ShellScript.Command(number: commandCount)
        commandCount += 1
        while let token = lookahead {
            // Between `[[` and `]]`, operators such as `&&` and `(` are ordinary words.
            let isInDoubleBrackets = command.words.first?.text == "[[" && command.words.last?.text != "]]"
            switch token {
            case .word(let word, let isBare): command.words.append(ShellScript.Word(text: word, isBare: isBare))
            case .redirection(let redirection): command.redirections.append(redirection)
            case .separator("(") where command.words.count == 1 && !isInDoubleBrackets:
                advance()
                take(mark: ")")
                skipLines()
                return .function(name: command.words[0].text, body: statement())
            case .separator(let mark) where isInDoubleBrackets && mark != "\n" && mark != ";":
                command.words.append(ShellScript.Word(text: mark))
            default:
                if command.words.first?.text == "trap" { traps.append(command.words.map(\.text)) }
                return .command(command)
            }
            advance()
        }
        if command.words.first?.text == "trap" { traps.append(command.words.map(\.text)) }
        return .command(command)
    }
}
