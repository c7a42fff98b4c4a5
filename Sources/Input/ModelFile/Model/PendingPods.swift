import Kubernetes
import Randomness
package import SystemModel

/// The pods that find no worker or volume in one placement by the scheduler.
package struct PendingPods {
    /// Includes the pods that are never created, because an earlier one is Pending.
    package let count: Int
    package let firstName: String
    /// The scheduler's message for the first pod.
    package let reason: String
    package let lacksVolume: Bool

    /// The check is skipped above this pods × pods × nodes, because it would take too long.
    private static let maxWork: Int = 2_000_000

    /// Nil if all pods run, if the placement is pinned, or if the system is too large to check.
    package init?(of model: SystemModel, seed: UInt64 = 1) {
        guard case .kubernetes(let deployment) = model.deployment, deployment.placement == nil,
            model.shape.nodes * model.shape.nodes * deployment.objects.nodes.count <= Self.maxWork
        else { return nil }
        var drawing = PlacementSampler(deployment.placementStudy)
        var choice = RandomStream(seed: seed, runNumber: 0, purpose: .scheduler, entity: 0)
        var binding = RandomStream(seed: seed, runNumber: 0, purpose: .volumeBinding, entity: 0)
        let assignment = drawing.draw(choice: &choice, binding: &binding).assignment
        let waiting: [Int] = assignment.indices.filter { assignment[$0].node == nil }
        guard let first = waiting.first, case .pending(let reason) = assignment[first] else { return nil }
        count = waiting.count
        firstName = deployment.roster.name(of: first)
        self.reason = reason
        lacksVolume = assignment[first].lacksVolume
    }
}
