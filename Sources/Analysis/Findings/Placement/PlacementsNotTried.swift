import InputFields
import Kubernetes
import SystemModel

extension PossiblePlacements {
    /// Says that placements were not tried, because silence would read as "nothing can go wrong".
    var placementsNotTried: [Finding] {
        guard distribution.trials == 0 else { return [] }
        return [
            Finding(
                .placementsNotTried, .warning, "statefulset/\(roster.sets[0].name)",
                "\(roster.count) pods on \(deployment.objects.nodes.count) nodes are too many to simulate scheduling: "
                    + "Rehearse did not check whether the pods fit, or whether a master can share a worker with its "
                    + "replicas",
                advice: "try one placement with rehearse place --trials 1; it can take minutes")
        ]
    }
}
