package import SavedText

/// A chart whose keys and hooks are known.
package enum KnownChart: Sendable {
    case bitnami(product: String)
    case cloudPirates

    /// The chart that rendered a workload. It is recognized by the pod template, because anyone may name a chart redis
    /// or redis-cluster.
    package static func rendering(_ workload: YAMLNode) -> KnownChart? {
        let pod = workload.value(at: WorkloadPath.podSpec)
        let variables = (pod?["containers"]?.elements ?? []).flatMap { $0["env"]?.elements ?? [] }.map {
            $0["name"]?.text
        }
        if variables.contains("REDIS_NODES") { return .bitnami(product: "redis") }
        if variables.contains("VALKEY_NODES") { return .bitnami(product: "valkey") }
        let preparesRedis = (pod?["initContainers"]?.elements ?? []).contains { $0["name"]?.text == "redis-init" }
        let chart = workload["metadata"]?["labels"]?["helm.sh/chart"]?.text ?? ""
        return preparesRedis && chart.hasPrefix("redis-0.") ? .cloudPirates : nil
    }

    /// A Job with the servers' labels that runs after each upgrade. The chart's own PodDisruptionBudget selects it too.
    package var hookJob: (suffix: String, component: String)? {
        if case .cloudPirates = self { ("-init-cluster", "cluster-init") } else { nil }
    }
}
