/// A pod's total resource requests, as kube-scheduler computes them.
///
/// Filters use `written`, in which a missing request is 0. Scores use the `nonZero` variants, which substitute
/// `defaults`. An "incoming" pod is being scheduled, and a "placed" pod is already on a node.
enum PodRequests {
    /// A container that omits a request counts this much in scores (pkg/scheduler/util, DefaultMilliCPURequest and
    /// DefaultMemoryRequest: 200 × 2^20 bytes).
    static let defaults = Resources(cpuMilli: 100, memoryBytes: 200 << 20)

    /// Which of a pod's requests count.
    enum Scope {
        /// The total of the regular containers.
        case containers
        /// The containers' total, or the largest init container if that is more. Init containers run first, one at a
        /// time.
        case withInit
        /// Also includes sidecars, pod-level resources and the pod's overhead.
        case everything

        /// v1.17 sums only the regular containers, for placed pods and in scores.
        static func placed(_ version: KubernetesVersion) -> Scope { version == .v117 ? .containers : .everything }

        /// The requests for which an incoming pod needs room.
        static func incoming(_ version: KubernetesVersion) -> Scope { version == .v117 ? .withInit : .everything }
    }

    /// The requests as the manifest states them. Without a request or a limit, a container counts as 0.
    static func written(_ spec: PodSpec, _ scope: Scope) -> Resources {
        total(spec, omitted: Resources(), scope)
    }

    /// The requests of an incoming pod for scoring, with `defaults` for every container that omits one
    /// (resource_allocation.go, calculatePodResourceRequest).
    static func nonZero(_ spec: PodSpec, _ scope: Scope) -> Resources {
        total(spec, omitted: defaults, scope)
    }

    /// The requests of a placed pod for scoring. If it has pod-level resources, `defaults` apply only to resources that
    /// none of its containers requests (framework/types.go, getNonMissingContainerRequests).
    static func nonZeroOfPlaced(_ spec: PodSpec, _ version: KubernetesVersion) -> Resources {
        var omitted = defaults
        if version == .current, let podLevel = spec.podLevel, podLevel != PodLevelResources() {
            for (field, totalField) in podLevelFields
            where isRequested(field, by: spec) || spec.overhead[keyPath: field] != nil {
                omitted[keyPath: totalField] = 0
            }
        }
        return total(spec, omitted: omitted, .placed(version))
    }

    /// v1.17: GetResourceRequest; current: component-helpers' PodRequests.
    ///
    /// - Parameter omitted: the amounts assumed for a container that has neither a request nor a limit.
    private static func total(_ spec: PodSpec, omitted: Resources, _ scope: Scope) -> Resources {
        var sum = peakOfContainers(spec, omitted: omitted, scope)
        guard scope == .everything else { return sum }
        if let podLevel = spec.podLevel { applyPodLevelRequests(&sum, of: spec, by: podLevel) }
        let overhead = spec.overhead
        return sum.adding(
            Resources(
                cpuMilli: overhead.cpuMilli ?? 0, memoryBytes: overhead.memoryBytes ?? 0, others: overhead.others))
    }

    /// Pod-level requests replace those of the containers. If the pod has limits, an omitted request defaults to the
    /// containers' total, or to its limit if they request none (defaults.go, defaultPodRequests). Huge pages are
    /// ignored.
    private static func applyPodLevelRequests(_ sum: inout Resources, of spec: PodSpec, by podLevel: PodLevelResources)
    {
        let written = peakOfContainers(spec, omitted: Resources(), .everything)
        let hasLimits = podLevel.limits != ContainerResources()
        for (field, totalField) in podLevelFields {
            if let request = podLevel.requests[keyPath: field] {
                sum[keyPath: totalField] = request
            } else if hasLimits, isRequested(field, by: spec) {
                sum[keyPath: totalField] = written[keyPath: totalField]
            } else if let limit = podLevel.limits[keyPath: field] {
                sum[keyPath: totalField] = limit
            }
        }
    }

    /// For each pod-level resource, the key paths to its request and to its total.
    private static var podLevelFields: [(KeyPath<ContainerResources, Int?>, WritableKeyPath<Resources, Int>)] {
        [(\.cpuMilli, \.cpuMilli), (\.memoryBytes, \.memoryBytes)]
    }

    /// Whether any container or init container has a request or a limit for the resource.
    private static func isRequested(_ field: KeyPath<ContainerResources, Int?>, by spec: PodSpec) -> Bool {
        (spec.containers + spec.initContainers).contains {
            $0.requests[keyPath: field] != nil || $0.limits[keyPath: field] != nil
        }
    }

    /// The peak of the containers' requests. An init container runs alongside the sidecars that are listed before it.
    private static func peakOfContainers(_ spec: PodSpec, omitted: Resources, _ scope: Scope) -> Resources {
        var sum = Resources()
        for container in spec.containers { sum.add(request(of: container, omitted: omitted)) }
        guard scope != .containers else { return sum }
        var sidecars = Resources()
        var initPeak = Resources()
        for container in spec.initContainers {
            let request = request(of: container, omitted: omitted)
            if scope == .everything, container.isSidecar {
                sidecars.add(request)
                initPeak.raise(to: sidecars)
            } else {
                initPeak.raise(to: sidecars.adding(request))
            }
        }
        sum.add(sidecars)
        sum.raise(to: initPeak)
        return sum
    }

    /// A request that is omitted takes the limit's value (API defaulting), then `omitted`.
    private static func request(of container: Container, omitted: Resources) -> Resources {
        var others = container.limits.others
        others.join(container.requests.others) { _, requested in requested }
        return Resources(
            cpuMilli: container.requests.cpuMilli ?? container.limits.cpuMilli ?? omitted.cpuMilli,
            memoryBytes: container.requests.memoryBytes ?? container.limits.memoryBytes ?? omitted.memoryBytes,
            others: others)
    }
}

extension PodSpec {
    /// The resources that the pod's node must reserve for it under `version`.
    package func requests(_ version: KubernetesVersion) -> Resources { PodRequests.written(self, .incoming(version)) }
}

extension Resources {
    /// Wraps around as upstream's int64 does; sums that large mean nothing either way, but must not trap.
    mutating func add(_ other: Resources) {
        cpuMilli &+= other.cpuMilli
        memoryBytes &+= other.memoryBytes
        others.join(other.others, by: &+)
    }

    /// Upstream's SetMaxResource: the larger of each.
    mutating func raise(to other: Resources) {
        cpuMilli = max(cpuMilli, other.cpuMilli)
        memoryBytes = max(memoryBytes, other.memoryBytes)
        others.join(other.others, by: max)
    }

    func adding(_ other: Resources) -> Resources {
        var sum = self
        sum.add(other)
        return sum
    }
}
