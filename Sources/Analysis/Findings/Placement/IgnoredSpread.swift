import InputFields
import Kubernetes
import Manifests
import SystemModel

extension PossiblePlacements {
    /// Kubernetes 1.17 accepts topologySpreadConstraints but ignores them, because the feature gate EvenPodsSpread is
    /// off by default.
    var ignoredSpread: [Finding] {
        guard deployment.version == .v117 else { return [] }
        return roster.sets.filter { !$0.template.spec.topologySpreadConstraints.isEmpty }.map { set in
            Finding(
                .ignoredSpread, .warning, set.reference,
                "topologySpreadConstraints are ignored: Kubernetes v1.17 is simulated, which has their feature gate "
                    + "off",
                advice: "use anti-affinity, or simulate a newer version with --set kubernetes=current")
        }
    }
}
