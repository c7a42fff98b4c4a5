package import InputFields
package import Kubernetes
package import SystemModel

/// A StatefulSet updates several pods at once only if a feature gate is enabled, as it is by default in some releases.
package enum UpdateGate {
    private static let gate = "MaxUnavailableStatefulSet"

    package static func resolve(
        _ deployment: inout KubernetesDeployment, _ release: KubernetesRelease?, _ notes: inout Notes
    ) {
        func isAffected(_ set: StatefulSet) -> Bool { set.controller == .statefulSet && set.maxUnavailable > 1 }
        guard let release, !release.updatesSeveralPods,
            deployment.roster.sets.contains(where: isAffected)
        else { return }
        deployment.changeRoster { roster in roster.changeSets { if isAffected($0) { $0.maxUnavailable = 1 } } }
        let patch = release.patch.map { ".\($0)" } ?? ""
        notes.assume(
            "maxUnavailable",
            "\(release)\(patch) updates one pod at a time, unless the feature gate \(gate) is enabled")
    }
}
