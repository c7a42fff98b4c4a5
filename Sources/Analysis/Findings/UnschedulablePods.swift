import ModelFile
package import SavedText
package import SystemModel

/// Pods that fit on no worker. A simulation starts without them, so they would not show up as a failure.
package enum UnschedulablePods {
    /// One warning if pods stay Pending in the first drawn placement; none if the placement is pinned or the system is
    /// too large to check.
    package static func warnings(of model: SystemModel, path: String) -> [Diagnostic] {
        guard let pending = PendingPods(of: model) else { return [] }
        return [
            Diagnostic(
                at: .start(of: path),
                "\(pending.count) of \(model.shape.nodes) pods never start, beginning with \(pending.firstName)",
                pending.reason,
                instead: "add nodes and volumes for them, or use fewer masters or replicas")
        ]
    }
}
