package import Kubernetes
package import SystemModel

extension KubernetesDeployment {
    /// The `apiVersion` of a PodDisruptionBudget. API servers support `policy/v1` since 1.21, and `policy/v1beta1`
    /// before 1.25.
    package var budgetVersion: String {
        guard let knownRelease = release ?? KubernetesVersion.release(of: objects.nodes) else {
            // Only the simulated version is known, where `v117` is Kubernetes 1.17.
            return version == .v117 ? "policy/v1beta1" : "policy/v1"
        }
        return knownRelease < KubernetesRelease(major: 1, minor: 21) ? "policy/v1beta1" : "policy/v1"
    }

    /// A PDB that covers all pods and allows one disruption at a time.
    package var oneAtATime: PodDisruptionBudget {
        PodDisruptionBudget(
            namespace: roster.namespace, name: roster.sets.count == 1 ? roster.sets[0].name : "redis-cluster",
            selector: serverSelector,
            rule: .maxUnavailable(.count(1)))
    }
}
