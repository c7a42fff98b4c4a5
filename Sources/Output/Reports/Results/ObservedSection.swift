import Wording

/// What was seen of a real case (`observed` of a forecast), beside what is forecast.
struct ObservedSection {
    let root: ResultValue
    let room: Report.Room

    private var values: [ResultValue] { root.list("observed.values") }

    /// Empty if the scenario observed nothing.
    var section: Report.Section {
        guard !values.isEmpty else { return Report.Section("", []) }
        let source = root[path: "observed.source"]?.text.map { " (\($0))" } ?? ""
        let table = Report.Table(
            header: ["", "observed", "range", "p5", "p50", "p95", "middle 98 %", "fits the forecast"],
            rows: values.map(cells), left: [0, 7])
        let notes = values.compactMap { value in
            value["note"]?.text.flatMap { $0.isEmpty ? nil : Report.Block.paragraph("\(name(of: value)): \($0)") }
        }
        let changed = Report.Block.line("It was seen under the files' own settings, which --set has changed here.")
        return Report.Section(
            "Observed in a real incident",
            [.line("Observed\(source), beside the forecast"), .table(table)] + (room == .narrow ? [] : notes)
                + (root["set"]?.elements.isEmpty == false ? [changed] : []), isPlain: true)
    }

    private func name(of value: ResultValue) -> String { (value["quantity"] ?? value["event"])?.text ?? "?" }

    private func cells(_ value: ResultValue) -> [String] {
        let trials = value["trials"]?.integer ?? 1
        let answer = value["possible"]?.boolean == true ? "[+] yes" : "[x] no"
        guard value["quantity"] != nil else {
            let times = value["times"]?.integer ?? 0
            return [
                name(of: value), trials == 1 ? (times == 1 ? "yes" : "no") : "\(times) of \(trials)", "", "",
                value["value"]?.number.map(Phrase.percent) ?? "-", "",
                value["interval"]?.interval.map(Amounts.percents) ?? "-", answer,
            ]
        }
        let unit = value["unit"]?.text.flatMap(StatisticUnit.init) ?? .count
        let scale = unit == .ms ? 1e6 : 1
        func range(_ name: String) -> String {
            let ends = value[name]?.interval
            return unit.phrase(low: (ends?.low ?? -.infinity) * scale, high: (ends?.high ?? .infinity) * scale)
        }
        func number(_ name: String) -> String { unit.phrase((value[name]?.number ?? .infinity) * scale) }
        return [
            trials == 1 ? name(of: value) : "\(name(of: value)), median of \(trials)", number("seen"), range("range"),
        ]
            + ["p5", "p50", "p95"].map(number) + [range("band"), answer]
    }
}
