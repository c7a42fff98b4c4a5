import Wording

/// Describes the most helpful change of a result.
package struct BestChangeText {
    package let summary: String
    /// The summary, and the command that has the details.
    package let sentence: String
    /// The sentence, and the commands that apply the change unless another command shows them.
    package let blocks: [Report.Block]

    package init(_ change: AdvisedChange) {
        let condition = change.onlyIf.map { " if \($0)" } ?? ""
        summary =
            "Best fix\(condition): \(change.title). "
            + "\(MeasureNames.of(change.measure).capitalizedFirst): \(change.text(of: change.before)) before, "
            + "\(change.text(of: change.after)) after."
        sentence = summary + (change.command.map { " Details: \($0)" } ?? "")
        let code = change.command == nil ? change.apply : []
        blocks = [.paragraph(sentence)] + (code.isEmpty ? [] : [.code(code)])
    }
}

extension AdvisedChange {
    /// Formats `before` or `after` in the unit of the measure.
    package func text(of estimate: EstimateValue) -> String {
        guard let value = estimate.value else { return "indefinite" }
        return switch unit {
        case .ms: Amounts.duration(value)
        case .share: Phrase.percent(value)
        case .amount: Phrase.small(value)
        }
    }
}
