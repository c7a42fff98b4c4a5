import Kubernetes
import Randomness
package import SavedText
package import SystemModel

/// Pods that fit on no worker. A simulation starts without them, so they would not show up as a failure.
package enum UnschedulablePods {
    /// The check is skipped above this pods × pods × nodes, because it would take too long.
    private static let maxWork = 2_000_000

    /// One warning if pods stay Pending in the first drawn placement; none if the placement is pinned or the system is
    /// too large to check.
    package static func warnings(of model: SystemModel, path: String) -> [Diagnostic] {
        guard case .kubernetes(let deployment) = model.deployment, deployment.placement == nil,
            model.shape.nodes * model.shape.nodes * deployment.objects.nodes.count <= maxWork
        else { return [] }
        var drawing = PlacementSampler(deployment.placementStudy)
        var choice = RandomStream(seed: 1, runNumber: 0, purpose: .scheduler, entity: 0)
        var binding = RandomStream(seed: 1, runNumber: 0, purpose: .volumeBinding, entity: 0)
        let assignment = drawing.draw(choice: &choice, binding: &binding).assignment
        let waiting = assignment.indices.filter { assignment[$0].node == nil }
        guard let first = waiting.first, case .pending(let reason) = assignment[first] else { return [] }
        return [
            Diagnostic(
                at: .start(of: path),
                "\(waiting.count) of \(assignment.count) pods never start, beginning with "
                    + "\(deployment.roster.name(of: first))",
                reason,
                instead: "add nodes and volumes for them, or use fewer masters or replicas")
        ]
    }
}
