import Wording

/// The one change that helps most, as results name it.
struct BestChangeWords {
    let sentence: String
    /// The sentence, and what is typed for it where no other command has that.
    let blocks: [Report.Block]

    /// Nil if the result has none.
    init?(in root: ResultValue) {
        let change = root.advisedChange
        guard let title = change?["title"]?.text, let measure = change?["measure"]?.text else { return nil }
        func figure(_ name: String) -> String {
            guard let value = change?[name]?["value"]?.number else { return "without end" }
            switch change?["unit"]?.text {
            case "ms": return Amounts.duration(value)
            case "share": return Phrase.percent(value)
            default: return Phrase.small(value)
            }
        }
        let command = change?["command"]?.text
        let condition = change?["onlyIf"]?.text.map { " if \($0)" } ?? ""
        sentence =
            "What helps most\(condition): \(title). "
            + "\(MeasureWords.of(measure).capitalizedFirst): \(figure("before")) before, "
            + "\(figure("after")) after." + (command.map { " More: \($0)" } ?? "")
        let code = command == nil ? change?["apply"]?.texts ?? [] : []
        blocks = [.paragraph(sentence)] + (code.isEmpty ? [] : [.code(code)])
    }
}

extension ResultValue {
    /// The change that helps most, possibly under an unverified condition.
    var advisedChange: ResultValue? {
        self["bestChange"]?["title"] == nil ? self["conditionalChange"] : self["bestChange"]
    }
}
