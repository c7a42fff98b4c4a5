package import Kubernetes

/// The way in which a spot or preemptible worker ends.
///
/// The sources are "Simplify node lifecycle with managed node groups" and the Spot Instance Advisor for EKS, "Use
/// preemptible VMs to run fault-tolerant workloads" for GKE, and spot-node-pool and node-auto-drain in azure-aks-docs.
package struct SpotInterruption: Sendable, Equatable {
    package enum Warning: Sendable {
        /// Its pods are evicted as far as PodDisruptionBudgets allow.
        case drain
        /// The kubelet stops all its pods at once.
        case nodeShutdown
    }

    package var warning = Warning.drain
    /// The time that pods get, ns.
    package var notice: Int64 = 120_000_000_000

    /// Of several kinds of spot workers, the one with the shortest notice counts.
    package init(_ model: SystemModel) {
        if case .kubernetes(let kubernetes) = model.deployment {
            let workers = kubernetes.eligibleWorkers
            let spot = workers.filter(\.isSpot)
            let hasHandler = kubernetes.objects.pods.contains { pod in
                pod.ready && pod.spec.containers.contains { $0.image.contains("node-termination-handler") }
            }
            let kinds = (spot.isEmpty ? workers : spot).map { Self($0, hasHandler: hasHandler) }
            if let shortest = kinds.min(by: { $0.notice < $1.notice }) { self = shortest }
        }
        notice = model.environment.operations.spotNotice ?? notice
    }

    private init(_ worker: KubernetesNode, hasHandler: Bool) {
        switch worker.cloud {
        // The worker runs for another 15 s, but the kubelet stops the system's pods in that time.
        case .gke:
            warning = .nodeShutdown
            notice = 15_000_000_000
        case .aks: notice = 30_000_000_000
        case .eks, .karpenter, nil: break
        }
        let isManaged = WorkerService.allCases.contains(where: worker.hasLabel(of:))
        // Nothing in the input would act on the cloud's notice.
        if worker.isSpot, !isManaged, !hasHandler {
            warning = .drain
            notice = 0
        }
    }
}

extension SystemModel {
    private var spotNodes: [KubernetesNode] {
        guard case .kubernetes(let kubernetes) = deployment else { return [] }
        return kubernetes.eligibleWorkers.filter(\.isSpot)
    }

    /// The workers that are labelled as spot or preemptible, and may run a server.
    package var spotWorkers: [String] { spotNodes.map(\.name) }

    /// The default number of interruptions per spot worker and year. If the workers differ, the highest rate is used.
    var spotRate: EventRate {
        let workers = spotNodes
        if workers.isEmpty { return EventRate(0, low: 0, high: 0, .estimate, source: "no worker is labelled as spot") }
        if workers.contains(where: \.isPreemptible) {
            return EventRate(
                365.25, low: 365.25, high: 730.5, .published,
                source: "a preemptible worker of GKE lasts 24 hours at most; high: an estimate")
        }
        let source = "AWS Spot Instance Advisor: 5 % to 20 % a month"
        guard workers.contains(where: { $0.cloud == .gke || $0.cloud == .aks }) else {
            return EventRate(1.2, low: 0.6, high: 2.4, .published, source: source)
        }
        return EventRate(1.2, low: 0.6, high: 52, .estimate, source: "\(source); this cloud states none; high: weekly")
    }
}

extension KubernetesNode {
    private static let spotLabels: [String: String] = [
        "karpenter.sh/capacity-type": "spot", "eks.amazonaws.com/capacityType": "SPOT",
        "cloud.google.com/gke-spot": "true", "cloud.google.com/gke-provisioning": "spot",
        "kubernetes.azure.com/scalesetpriority": "spot", "kubernetes.azure.com/priority": "spot",
        "node.kubernetes.io/lifecycle": "spot",
    ]

    package var isSpot: Bool { isPreemptible || Self.spotLabels.contains { labels[$0.key] == $0.value } }

    fileprivate var isPreemptible: Bool {
        labels["cloud.google.com/gke-preemptible"] == "true"
            || labels["cloud.google.com/gke-provisioning"] == "preemptible"
    }
}
