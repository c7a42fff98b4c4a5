package import Kubernetes
import SystemModel

extension KubernetesDeployment {
    /// Some budget covers pods of the cluster.
    package var isBudgeted: Bool {
        objects.podDisruptionBudgets.contains { roster.expected(under: $0, version: version) > 0 }
    }

    /// A budget for all pods together that lets one go at a time.
    package var oneAtATime: PodDisruptionBudget {
        PodDisruptionBudget(
            namespace: roster.namespace, name: roster.sets.count == 1 ? roster.sets[0].name : "redis-cluster",
            selector: roster.selector,
            rule: .maxUnavailable(.count(1)))
    }
}
