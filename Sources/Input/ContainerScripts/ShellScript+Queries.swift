/// Searches of the syntax tree, which tell `ShellRun` whether it can count the iterations of a loop.
extension ShellScript {
    /// Whether a statement may end its enclosing loop.
    static func mayLeaveLoop(_ statements: [Statement]) -> Bool {
        contains(statements) { ["break", "exit", "return", "exec"].contains($0.words.first?.text) }
    }

    static func isExitStatement(_ statement: Statement) -> Bool {
        contains([statement]) { ["break", "continue", "exit", "return"].contains($0.words.first?.text) }
    }

    static func hasVariables(_ statements: [Statement]) -> Bool {
        contains(statements) { $0.words.contains { !ShellText.isKnown($0.text) } }
    }

    /// Whether any command in the statements satisfies the predicate. Function bodies and loop conditions are not
    /// searched.
    static func contains(_ statements: [Statement], _ predicate: (Command) -> Bool) -> Bool {
        statements.contains { statement in
            switch statement {
            case .command(let command): predicate(command)
            case .pipeline(let parts): contains(parts, predicate)
            case .chain(let first, let rest): contains([first] + rest.map(\.statement), predicate)
            case .negation(let inner), .background(let inner), .redirected(let inner, _): contains([inner], predicate)
            case .group(let body, _), .whileLoop(_, _, let body), .forIn(_, _, let body), .countingFor(_, let body):
                contains(body, predicate)
            case .ifElse(let arms, let otherwise):
                contains(otherwise, predicate) || arms.contains { contains($0.condition + $0.body, predicate) }
            case .caseIn(_, let arms): arms.contains { contains($0.body, predicate) }
            case .function: false
            // Arithmetic is presented as a command with an unknown word, so that `hasVariables` is true for it.
            case .arithmetic: predicate(Command(number: 0, words: [Word(text: "$")]))
            }
        }
    }
}
