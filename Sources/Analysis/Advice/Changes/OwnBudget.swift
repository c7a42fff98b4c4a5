package import Kubernetes
import SystemModel

extension KubernetesDeployment {
    /// A budget for all pods together that lets one go at a time.
    package var oneAtATime: PodDisruptionBudget {
        PodDisruptionBudget(
            namespace: roster.namespace, name: roster.sets.count == 1 ? roster.sets[0].name : "redis-cluster",
            selector: roster.selector,
            rule: .maxUnavailable(.count(1)))
    }
}
