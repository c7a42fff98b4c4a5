import Results
import Wording

/// Describes the most helpful change of a result.
struct BestChangeText {
    let summary: String
    /// The summary, and the command that has the details.
    let sentence: String
    /// The sentence, and the commands that apply the change unless another command shows them.
    let blocks: [Report.Block]

    init(_ change: AdvisedChange) {
        func figure(_ estimate: EstimateValue) -> String {
            guard let value = estimate.value else { return "indefinite" }
            return switch change.unit {
            case .ms: Amounts.duration(value)
            case .share: Phrase.percent(value)
            case .amount: Phrase.small(value)
            }
        }
        let condition = change.onlyIf.map { " if \($0)" } ?? ""
        summary =
            "Best fix\(condition): \(change.title). "
            + "\(MeasureNames.of(change.measure).capitalizedFirst): \(figure(change.before)) before, "
            + "\(figure(change.after)) after."
        sentence = summary + (change.command.map { " Details: \($0)" } ?? "")
        let code = change.command == nil ? change.apply : []
        blocks = [.paragraph(sentence)] + (code.isEmpty ? [] : [.code(code)])
    }
}
