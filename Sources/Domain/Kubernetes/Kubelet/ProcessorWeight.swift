// How a kubelet weighs its pods against each other when they compete for a worker's CPU (pkg/kubelet/cm).

/// The QoS class, which determines the parent of a pod's cgroup (qos_container_manager_linux.go).
package enum QualityOfService: Sendable {
    /// A sibling of the two other classes' cgroups.
    case guaranteed
    /// Under a cgroup weighted by the total requests of all burstable pods.
    case burstable
    /// Under a cgroup with the minimum weight, however many pods it holds.
    case bestEffort
}

extension KubernetesVersion {
    /// The weight of a cgroup whose pods request `milli` millicores (MilliCPUToShares): 1,024 `cpu.shares` per core,
    /// and at least 2. cgroup v2, which 1.17 kubelets don't support, has its own weights of at least 1 (getCPUWeight).
    /// Newer runtimes (runc 1.3.2, crun 1.23) use a different formula, but only for the containers inside a pod.
    package func cpuShares(ofRequest milli: Int) -> Int {
        let shares = max(2, min(max(milli, 0), 256_000) * 1024 / 1000)
        if self == .v117 { return shares }
        // Maps the shares, 2 to 262,144, linearly to the weights of cgroup v2, 1 to 10,000.
        return 1 + (shares - 2) * 9999 / 262_142
    }
}

extension PodSpec {
    /// ComputePodQOS: uses the pod-level resources if there are any, else those of the containers.
    package var qualityOfService: QualityOfService {
        var parts = (initContainers + containers).map { (requests: $0.requests, limits: $0.limits) }
        if let podLevel, podLevel != PodLevelResources() { parts = [(podLevel.requests, podLevel.limits)] }
        let resources = [\ContainerResources.cpuMilli, \.memoryBytes]
        let amounts = parts.flatMap { part in
            // An omitted request defaults to the limit (API defaulting).
            resources.map { resource in
                let limit = part.limits[keyPath: resource]
                return (request: part.requests[keyPath: resource] ?? limit ?? 0, limit: limit ?? 0)
            }
        }
        if amounts.allSatisfy({ $0.request == 0 && $0.limit == 0 }) { return .bestEffort }
        return amounts.allSatisfy { $0.limit > 0 && $0.request == $0.limit } ? .guaranteed : .burstable
    }
}
