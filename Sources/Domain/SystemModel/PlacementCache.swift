import Kubernetes
import Synchronization

/// Computes a deployment's distribution of placements once, when it is first needed.
final class PlacementCache: Sendable {
    private let known = Mutex<PlacementDistribution?>(nil)

    func distribution(_ compute: () -> PlacementDistribution) -> PlacementDistribution {
        known.withLock { known in
            let distribution = known ?? compute()
            known = distribution
            return distribution
        }
    }
}
