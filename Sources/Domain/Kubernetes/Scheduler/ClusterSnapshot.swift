/// A node with the pods that are assigned to it: upstream's NodeInfo. It is a class, because every filter and score
/// would otherwise copy its dozens of references.
final class NodeSnapshot {
    let node: KubernetesNode
    let pods: [Pod]
    /// The sum of the requests as written; an omitted request counts as 0.
    let requested: Resources
    /// The sum of the requests, with upstream's defaults for omitted ones.
    let nonZeroRequested: Resources

    init(_ node: KubernetesNode, _ totals: PlacedPodTotals.NodeTotals) {
        self.node = node
        pods = totals.pods
        requested = totals.requested
        nonZeroRequested = totals.nonZero
    }

    var name: String { node.name }
}

/// The state of the cluster for one scheduling cycle.
struct ClusterSnapshot {
    let objects: ClusterObjects
    /// In the order of the objects' nodes.
    let nodes: [NodeSnapshot]

    /// Finished pods use no resources: the scheduler's informers leave them out.
    ///
    /// - Parameter placedTotals: cached totals for a prefix of `objects.pods`. Only the other pods are summed here.
    init(objects: ClusterObjects, version: KubernetesVersion, placedTotals: PlacedPodTotals? = nil) {
        self.objects = objects
        var cached = PlacedPodTotals([], version)
        if let placedTotals, placedTotals.count <= objects.pods.count { cached = placedTotals }
        let uncached = PlacedPodTotals(objects.pods[cached.count...], version)
        nodes = objects.nodes.map { node in
            var totals = uncached.byNode[node.name] ?? PlacedPodTotals.NodeTotals()
            if var combined = cached.byNode[node.name] {
                if !totals.pods.isEmpty { combined.add(totals) }
                totals = combined
            }
            return NodeSnapshot(node, totals)
        }
    }
}

/// Per-node totals of pods that are already placed. A namespace may have hundreds that never move.
struct PlacedPodTotals: Sendable {
    struct NodeTotals: Sendable {
        var pods: [Pod] = []
        var requested = Resources()
        var nonZero = Resources()

        mutating func add(_ pod: Pod, requested: Resources, nonZero: Resources) {
            pods.append(pod)
            self.requested.add(requested)
            self.nonZero.add(nonZero)
        }

        mutating func add(_ other: NodeTotals) {
            pods += other.pods
            requested.add(other.requested)
            nonZero.add(other.nonZero)
        }
    }

    /// The number of pods that were appended, including finished ones.
    private(set) var count: Int = 0
    private(set) var byNode: [String: NodeTotals] = [:]

    init(_ pods: some Collection<Pod>, _ version: KubernetesVersion) { append(pods, version) }

    mutating func append(_ pods: some Collection<Pod>, _ version: KubernetesVersion) {
        count += pods.count
        var requested = Resources()
        var nonZero = Resources()
        var previous: Pod?
        for pod in pods where !pod.isFinished {
            // The pods of one workload usually follow each other, so the previous pod's sums can often be reused.
            if previous?.hasSameResources(as: pod) != true {
                requested = PodRequests.written(pod.spec, .placed(version))
                nonZero = PodRequests.nonZeroOfPlaced(pod.spec, version)
                previous = pod
            }
            byNode[pod.nodeName ?? "", default: NodeTotals()].add(pod, requested: requested, nonZero: nonZero)
        }
    }
}

extension Pod {
    /// It compares field by field, because passing a whole spec would copy it.
    fileprivate func hasSameResources(as other: Pod) -> Bool {
        spec.containers == other.spec.containers && spec.initContainers == other.spec.initContainers
            && spec.podLevel == other.spec.podLevel && spec.overhead == other.spec.overhead
    }
}
