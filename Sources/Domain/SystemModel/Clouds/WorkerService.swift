package import Kubernetes

/// The service that upgrades and replaces workers. Its rules are the documented defaults, because Node objects don't
/// show a pool's settings. Times are ns.
///
/// The sources are "Understand each phase of node updates" for EKS, "Node upgrade strategies" (read only in part) for
/// GKE, upgrade-aks-cluster in azure-aks-docs and `maxSurge` in the AgentPool API for AKS, and "Disruption" for
/// Karpenter.
package enum WorkerService: String, Sendable, CaseIterable {
    case karpenter = "Karpenter"
    case eks = "EKS"
    case aks = "AKS"
    case gke = "GKE"

    /// The end of a drain that has not finished in time.
    package enum BlockedDrain: Sendable, Equatable {
        case waits
        case stopsUpgrade(after: Int64)
        case forced(after: Int64)
    }

    struct Rules {
        /// The label that names a worker's pool.
        let poolLabel: String
        /// The percentage of a pool that is drained at once, rounded up; nil for one worker in the whole cluster.
        let percentAtOnce: Int?
        /// The time until the next worker is Ready, and the pause after that; nil if the documentation has no figure.
        let betweenDrains: (time: Int64, pause: Int64)?
        let blockedDrain: BlockedDrain
    }

    var rules: Rules {
        let minute: Int64 = 60_000_000_000
        return switch self {
        // It starts no worker if the pods fit on the others, so the next drain can follow at once.
        case .karpenter:
            Rules(poolLabel: "karpenter.sh/nodepool", percentAtOnce: 10, betweenDrains: (0, 0), blockedDrain: .waits)
        case .eks:
            Rules(
                poolLabel: "eks.amazonaws.com/nodegroup", percentAtOnce: nil, betweenDrains: (0, minute),
                blockedDrain: .stopsUpgrade(after: 15 * minute))
        case .aks:
            Rules(
                poolLabel: "kubernetes.azure.com/agentpool", percentAtOnce: 10, betweenDrains: nil,
                blockedDrain: .stopsUpgrade(after: 30 * minute))
        case .gke:
            Rules(
                poolLabel: "cloud.google.com/gke-nodepool", percentAtOnce: nil, betweenDrains: nil,
                blockedDrain: .forced(after: 60 * minute))
        }
    }
}

extension KubernetesNode {
    /// Nil if the worker is in none of the known clouds.
    package var service: WorkerService? { hasLabel(of: .karpenter) ? .karpenter : cloud }

    /// The service of the worker's cloud, even if Karpenter manages the worker.
    var cloud: WorkerService? {
        let schemes: KeyValuePairs<WorkerService, String> = [.gke: "gce:", .aks: "azure:", .eks: "aws:"]
        return schemes.first { providerID?.hasPrefix($0.value) == true || hasLabel(of: $0.key) }?.key
    }

    /// All labels of a service have the same domain.
    func hasLabel(of service: WorkerService) -> Bool {
        let domain = service.rules.poolLabel.prefix { $0 != "/" } + "/"
        return labels.entries.contains { $0.key.hasPrefix(domain) }
    }
}

extension KubernetesDeployment {
    /// The workers that have a server, or match the servers' node selectors.
    package var eligibleWorkers: [KubernetesNode] {
        objects.nodes.filter { node in
            if placement?.contains(node.name) == true { return true }
            if node.isControlPlane { return false }
            return roster.sets.map(\.template.spec).contains { spec in
                guard LabelSelector(matchLabels: spec.nodeSelector).matches(node.labels) else { return false }
                guard let requiredTerms = spec.affinity.node.required else { return true }
                return requiredTerms.contains { $0.matches(node) }
            }
        }
    }
}
