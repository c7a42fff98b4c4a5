import Wording

/// The commands for an operator during a fault that does not end by itself.
struct InterventionSection {
    private let found: ResultValue?

    init(_ found: ResultValue?) { self.found = found }

    /// Empty if there is nothing to type.
    func section(_ heading: String) -> Report.Section {
        guard let found, let title = found["title"]?.text else { return Report.Section("", []) }
        let outage = found[path: "outage.p50"]?.number.map { ", \(Amounts.duration($0)) after the fault" } ?? ""
        let share = found[path: "recovered.value"]?.number ?? 0
        let often = share > 0.995 ? "" : " in \(Phrase.percent(share)) of the cases"
        let risk = found["risk"]?.text.map { " \($0)" } ?? ""
        return Report.Section(
            heading,
            [
                .paragraph(
                    "\(title). If you do that one minute after the fault, all slots take writes "
                        + "again\(often)\(outage).\(risk)"),
                .code(found["commands"]?.texts ?? []),
            ])
    }
}
