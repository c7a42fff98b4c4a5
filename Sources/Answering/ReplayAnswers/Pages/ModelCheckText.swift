import Documents
import Wording

/// The differences between a model and a real cluster, as a table and as sentences.
package struct ModelCheckText {
    private let check: ModelCheck

    private static let maxUnknownNames: Int = 3

    package init(_ check: ModelCheck) { self.check = check }

    var differs: Bool { !check.differences.isEmpty }

    var heading: String {
        let count = Set(check.differences.map(\.setting)).count
        return "The model differs from the cluster in \(Phrase.count(count, "setting"))"
    }

    var table: Report.Table {
        Report.Table(
            header: ["setting", "model", "cluster"],
            rows: check.differences.map { [$0.setting, $0.model, $0.cluster] },
            left: [0, 1, 2])
    }

    /// The suggested options, quoted for a shell; nil if there are none.
    var options: String? {
        guard !check.suggested.isEmpty else { return nil }
        return check.suggested.map { "--set \(Phrase.shellQuoted($0))" }.joined(separator: " ")
    }

    var advice: String {
        let advice = "Correct the model, or run rehearse import again."
        guard options != nil else { return advice }
        let amount = check.suggested.count < check.differences.count ? "some of " : ""
        return "\(advice) To try \(amount)the cluster's values, add:"
    }

    /// The settings with which the recording was replayed.
    var replayedSettings: String {
        let exception = check.overridden.isEmpty ? "" : " and your \(Phrase.list(check.overridden))"
        return "the cluster's settings\(exception)"
    }

    /// Says what was compared, and what was not.
    var scope: String {
        let neverCompared = "Placement, storage and network latencies are not compared with the model."
        guard check.unknown.isEmpty else {
            let others = check.unknown.count - Self.maxUnknownNames
            let names = Array(check.unknown.prefix(Self.maxUnknownNames)) + (others > 0 ? ["\(others) more"] : [])
            return "The model may differ in settings that not every server has confirmed: \(Phrase.list(names)). "
                + neverCompared
        }
        return differs
            ? neverCompared
            : "The model has the cluster's version, shards, replicas and simulated directives. \(neverCompared)"
    }

    /// - Parameter effect: sentences on what the differences do to the forecast.
    func blocks(effect: [String]) -> [Report.Block] {
        guard differs else { return [] }
        let sentences = (effect + [advice]).map(Report.Block.paragraph)
        return [.table(table)] + sentences + (options.map { [.code([$0])] } ?? [])
    }

    func card(effect: [String]) -> Report.Section {
        let status: Report.Block = check.unknown.isEmpty ? .note(scope) : .status(Tone.unknown, label: "UNKNOWN", scope)
        return Report.Section("Model against cluster", blocks(effect: effect) + [status])
    }

    /// For a terminal, before anything is recorded. Empty if the model matches.
    package func lines(width: Int) -> [String] {
        let unknown = check.unknown.isEmpty ? [] : [scope]
        guard differs else { return unknown }
        var lines = [heading] + table.lines(width: width) + [advice]
        if let options { lines.append("  \(options)") }
        return lines + unknown
    }
}
