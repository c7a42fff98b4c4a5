import Documents
import Wording

/// The commands for an operator during a fault that does not end by itself.
struct InterventionSection {
    /// Nil if there are no commands.
    let action: OperatorAction?
    /// The action ends the trouble of a network fault that goes on.
    var isDuringNetworkFault: Bool = false

    /// Empty if there are no commands.
    func section(_ heading: String) -> Report.Section {
        guard let action, let sentence else { return Report.Section("", []) }
        return Report.Section(heading, [.paragraph(sentence), .code(action.commands)])
    }

    /// The action, its effect and its risk.
    var sentence: String? {
        guard let action else { return nil }
        let recoveryTime = action.outage.p50.map { ", \(Amounts.duration($0)) after the fault" } ?? ""
        let recovered = action.recovered.value ?? 0
        let frequency = recovered > 0.995 ? "" : " in \(Phrase.percent(recovered)) of runs"
        let risk = action.risk.map { " \($0)" } ?? ""
        if isDuringNetworkFault {
            let downtime: String = action.outage.p50.map { ", after \(Amounts.duration($0)) of downtime" } ?? ""
            return "\(action.title). If you do that \(Amounts.setting(action.at)) into the fault, it ends the "
                + "trouble\(frequency)\(downtime).\(risk)"
        }
        return "\(action.title). If you do that one minute after the fault, all slots accept writes "
            + "again\(frequency)\(recoveryTime).\(risk)"
    }
}
