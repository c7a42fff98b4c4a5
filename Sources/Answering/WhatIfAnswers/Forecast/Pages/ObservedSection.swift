import Documents
import Wording

/// The observations of a real incident (`observed` of a forecast), beside the forecast.
struct ObservedSection {
    let observed: ObservedIncident
    /// True if `--set` has changed the model.
    let isChanged: Bool

    private var values: [ObservedIncident.Value] { observed.values }

    var summary: Report.Section { section(notes: []) }

    var section: Report.Section {
        section(notes: values.filter { !$0.note.isEmpty }.map { .paragraph("\(name(of: $0)): \($0.note)") })
    }

    /// Empty if the scenario observed nothing.
    private func section(notes: [Report.Block]) -> Report.Section {
        guard !values.isEmpty else { return Report.Section("", []) }
        let table = Report.Table(
            header: ["", "observed", "range", "p5", "p50", "p95", "middle 98 %", "fits the forecast"],
            rows: values.map(cells), left: [0, 7])
        let changed = Report.Block.line(
            "The incident happened with the settings in the files. This forecast changes them with --set.")
        var blocks: [Report.Block] = [
            .line("Observed (\(observed.source)), compared with the forecast"), .table(table),
        ]
        blocks += notes
        if isChanged { blocks.append(changed) }
        return Report.Section("Observed in a real incident", blocks, isPlain: true)
    }

    private func name(of value: ObservedIncident.Value) -> String { value.quantity ?? value.frequency?.event ?? "?" }

    private func cells(_ value: ObservedIncident.Value) -> [String] {
        let answer = value.possible ? "[+] yes" : "[x] no"
        if let frequency = value.frequency { return cells(frequency) + [answer] }
        let measured = value.measurement
        let unit = measured?.unit ?? .count
        // Results have times in ms, and `phrase` takes ns.
        let scale = unit == .ms ? 1e6 : 1
        func range(_ ends: Bounds?) -> String {
            unit.phrase(low: (ends?.low ?? -.infinity) * scale, high: (ends?.high ?? .infinity) * scale)
        }
        func number(_ value: Double?) -> String { unit.phrase((value ?? .infinity) * scale) }
        let trials = measured?.trials ?? 1
        return [
            trials == 1 ? name(of: value) : "\(name(of: value)), median of \(trials)", number(measured?.seen),
            range(measured?.range), number(measured?.p5), number(measured?.p50), number(measured?.p95),
            range(measured?.band), answer,
        ]
    }

    private func cells(_ frequency: ObservedIncident.Frequency) -> [String] {
        let once = frequency.times == 1 ? "yes" : "no"
        return [
            frequency.event, frequency.trials == 1 ? once : "\(frequency.times) of \(frequency.trials)", "", "",
            frequency.value.map(Phrase.percent) ?? "-", "", Amounts.percents(frequency.interval),
        ]
    }
}
