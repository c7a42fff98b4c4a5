import Documents
import Wording

/// The result of `what-if` or `diff` on a terminal: an answer for each cluster, and the verdict of `--fail-on`.
struct ComparisonScreen {
    let result: DiffResult

    var sections: [Report.Section] {
        let answers: [Report.Section] = result.clusters.byName.map {
            WhatIfAnswer(result: result, notes: ComparisonNotes($0)).answer.section
        }
        let unmatched: [String] =
            result.gone.map { "\($0): WORSE: it is only in the old files, so the change deletes it." }
            + result.added.map { "\($0): only in the new files." }
        let closing: [Report.Block] = unmatched.map { .statement($0, .strong) } + [gate].compactMap(\.self)
        return answers.dropLast() + [Report.Section("", (answers.last?.blocks ?? []) + closing)]
    }

    private var gate: Report.Block? {
        guard let conditions = result.gate?.conditions else { return nil }
        let failed: Int = conditions.count { $0.verdict == .failed }
        if failed > 0 { return .statement("The gate failed: \(Phrase.count(failed, "regression")).", .bad) }
        if conditions.contains(where: { $0.verdict == .undecided }) {
            return .statement("The gate is undecided.", .unknown)
        }
        let scope: String = result.isWhatIf ? " It judges the end state, and neither the rollout nor the costs." : ""
        return .statement("The gate passed.\(scope)", .good)
    }
}
