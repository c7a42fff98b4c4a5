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
        return self == .v117 ? shares : 1 + (shares - 2) * 9999 / 262_142
    }
}

extension PodSpec {
    /// ComputePodQOS: uses the pod-level resources if there are any, else those of the containers.
    package var qualityOfService: QualityOfService {
        let whole = podLevel.flatMap { $0 == PodLevelResources() ? nil : $0 }
        let parts = whole.map { [(requests: $0.requests, limits: $0.limits)] }
        let asked = parts ?? (initContainers + containers).map { (requests: $0.requests, limits: $0.limits) }
        let measures = [\ContainerResources.cpuMilli, \.memoryBytes]
        let amounts = asked.flatMap { part in
            // An omitted request defaults to the limit (API defaulting).
            measures.map { measure in
                let limit = part.limits[keyPath: measure]
                return (request: part.requests[keyPath: measure] ?? limit ?? 0, limit: limit ?? 0)
            }
        }
        if amounts.allSatisfy({ $0.request == 0 && $0.limit == 0 }) { return .bestEffort }
        return amounts.allSatisfy { $0.limit > 0 && $0.request == $0.limit } ? .guaranteed : .burstable
    }
}
