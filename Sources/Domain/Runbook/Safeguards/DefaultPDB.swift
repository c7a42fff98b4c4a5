package import Kubernetes
package import SystemModel

extension KubernetesDeployment {
    /// API servers support `policy/v1` since 1.21, and `policy/v1beta1` before 1.25.
    package var budgetVersion: String {
        let release = release ?? KubernetesVersion.release(of: objects.nodes)
        let isOld = release.map { $0 < KubernetesRelease(major: 1, minor: 21) } ?? (version == .v117)
        return isOld ? "policy/v1beta1" : "policy/v1"
    }
}

extension KubernetesDeployment {
    /// A PDB that covers all pods and allows one disruption at a time.
    package var oneAtATime: PodDisruptionBudget {
        PodDisruptionBudget(
            namespace: roster.namespace, name: roster.sets.count == 1 ? roster.sets[0].name : "redis-cluster",
            selector: serverSelector,
            rule: .maxUnavailable(.count(1)))
    }
}
