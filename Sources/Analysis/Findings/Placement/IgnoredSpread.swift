import InputFields
import Kubernetes
import Manifests
import SystemModel

extension PossiblePlacements {
    /// v1.17 has the field but not the feature: EvenPodsSpread is an alpha gate there, and off. 1.18 shares its other
    /// rules.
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
