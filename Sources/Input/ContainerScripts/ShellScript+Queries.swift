extension ShellScript {
    /// Whether a statement may end its enclosing loop.
    static func leaves(_ statements: [Statement]) -> Bool {
        contains(statements) { ["break", "exit", "return", "exec"].contains($0.words.first?.text) }
    }

    static func isExitStatement(_ statement: Statement) -> Bool {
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
