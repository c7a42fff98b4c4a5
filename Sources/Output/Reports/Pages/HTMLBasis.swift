/// The basis of a result, shown between the answer and its charts: a short summary, with the rest folded.
extension HTMLPage {
    func basis(of report: Report) -> String {
        [
            row("What repeats it", reproduction(report.reproduction)),
            row("What is assumed", assumptions(report.assumptions)),
            row("What is not modelled", folded(report.notModelled, "\(report.notModelled.count) things")),
            row("How far this was validated", validation(report.validation)),
        ].filter { !$0.isEmpty }.joined(separator: "\n")
    }

    private func row(_ heading: String, _ content: [String]) -> String {
        guard !content.isEmpty else { return "" }
        return "<section class=\"basis\">\n<h2>\(Markup.escaped(heading))</h2>\n<div>\n"
            + "\(content.joined(separator: "\n"))\n</div>\n</section>"
    }

    /// Longer facts, such as lists of files, are folded.
    private static let longestFact = 90

    private func reproduction(_ facts: [Report.Fact]) -> [String] {
        func isLong(_ fact: Report.Fact) -> Bool { !fact.isCode && fact.value.count > HTMLPage.longestFact }
        let short = facts.filter { !isLong($0) }.map { fact in
            let value = Markup.escaped(fact.value)
            let marked = fact.isCode ? "<code>\(value)</code>" : value
            return "<div><dt>\(Markup.escaped(fact.name))</dt><dd>\(marked)</dd></div>"
        }
        let long = facts.filter(isLong).map { fact in
            "<details><summary>\(Markup.escaped(fact.name))</summary>\n<p>\(Markup.escaped(fact.value))</p>\n</details>"
        }
        return (short.isEmpty ? [] : ["<dl>\n\(short.joined(separator: "\n"))\n</dl>"]) + long
    }

    /// More decisions than these are folded.
    private static let maxDecisions = 3

    private func assumptions(_ assumptions: [Report.Assumption]) -> [String] {
        guard !assumptions.isEmpty else { return [] }
        let decisions = assumptions.filter(\.isDecision)
        let guesses = assumptions.filter { $0.isGuess && !$0.isDecision }
        let others = assumptions.filter { !$0.isGuess && !$0.isDecision }
        var parts: [String] = []
        if decisions.count <= HTMLPage.maxDecisions {
            parts += decisions.map { "<p>Left open by the files, and so assumed: \(Markup.escaped($0.value)).</p>" }
        } else {
            parts += folded(decisions, "\(decisions.count) things that the files leave open")
        }
        let count = guesses.count == 1 ? "One number" : "\(guesses.count) numbers"
        let noun = guesses.count == 1 ? "is a guess: nobody measured it" : "are guesses: nobody measured them"
        parts +=
            guesses.isEmpty
            ? ["<p>No number behind this is a guess.</p>"] : folded(guesses, "\(count) behind this \(noun) here")
        return parts + folded(others, "\(others.count) more, with their sources")
    }

    private func folded(_ assumptions: [Report.Assumption], _ summary: String) -> [String] {
        guard !assumptions.isEmpty else { return [] }
        return ["<details><summary>\(summary)</summary>\n\(markup(AssumptionTable.of(assumptions)))\n</details>"]
    }

    private func folded(_ statements: [String], _ summary: String) -> [String] {
        statements.isEmpty ? [] : ["<details><summary>\(summary)</summary>\n\(list(statements))\n</details>"]
    }

    /// The status is one line. Its evidence, which is nearly the same in every report, is folded.
    private func validation(_ statements: [String]) -> [String] {
        guard let status = statements.first else { return [] }
        return ["<p>\(Markup.escaped(status))</p>"]
            + folded(Array(statements.dropFirst()), "What the simulator was held against")
    }
}
