import SavedText
import SystemModel

extension Action {
    /// A fault's action as a step of a scenario file, such as `crash: {node: $node, for: $for}`.
    ///
    /// - Parameter fields: the target and the options, which built-in scenarios take from their parameters.
    func text(_ fields: String = "") -> String {
        switch self {
        case .deletePod: "delete: {\(fields)}"
        case .kill: "kill: {\(fields)}"
        case .outOfMemory: "outOfMemory: {\(fields)}"
        case .freeze: "freeze: {\(fields)}"
        case .crashNode: "crash: {\(fields)}"
        case .drain: "drain: {\(fields)}"
        case .shutDownNode: "shutdown: {\(fields)}"
        case .upgradeWorkers: "upgrade: {\(fields)}"
        case .rollingRestart(inTurn: false): "rollout: restart"
        case .nfs(.stall, _, _): "nfs: {kind: stall, \(fields)}"
        case .nfs(.restart, _, _): "nfs: {kind: restart, \(fields)}"
        default: preconditionFailure("add the verb of \(self) here, to use it in a built-in scenario")
        }
    }

    /// Its duration as the default of a parameter.
    var durationText: String { duration.map { DurationText.text(ofNanoseconds: Double($0)) } ?? "forever" }
}
