/// A node with the pods that are assigned to it: upstream's NodeInfo.
struct NodeSnapshot {
    let node: KubernetesNode
    let pods: [Pod]
    /// The sum of the requests as written; an omitted request counts as 0.
    let requested: Resources
    /// Σ requests with upstream's defaults for omitted ones.
    let nonZeroRequested: Resources

    var name: String { node.name }
}

/// The state of the cluster for one scheduling cycle.
struct ClusterSnapshot {
    let objects: ClusterObjects
    /// In the order of the objects' nodes.
    let nodes: [NodeSnapshot]

    /// Finished pods use no resources: the scheduler's informers leave them out.
    ///
    /// - Parameter standing: cached totals for the leading pods in `objects`.
    init(objects: ClusterObjects, version: KubernetesVersion, standing: StandingPods? = nil) {
        self.objects = objects
        let known = standing.flatMap { $0.count <= objects.pods.count ? $0 : nil }
        let standing = known ?? StandingPods([], version)
        let added = StandingPods(objects.pods[standing.count...], version)
        nodes = objects.nodes.map { node in
            var here = standing.byNode[node.name] ?? StandingPods.Here()
            if let more = added.byNode[node.name] { here.add(more) }
            return NodeSnapshot(
                node: node, pods: here.pods, requested: here.requested, nonZeroRequested: here.nonZero)
        }
    }
}

/// Per-node totals of pods that are already placed. A namespace may have hundreds that never move.
struct StandingPods: Sendable {
    struct Here: Sendable {
        var pods: [Pod] = []
        var requested = Resources()
        var nonZero = Resources()

        mutating func add(_ other: Here) {
            pods += other.pods
            requested.add(other.requested)
            nonZero.add(other.nonZero)
        }
    }

    let count: Int
    private(set) var byNode: [String: Here] = [:]

    init(_ pods: some Collection<Pod>, _ version: KubernetesVersion) {
        count = pods.count
        for pod in pods where !pod.isFinished {
            let requested = PodRequests.written(pod.spec, .inPlace(version))
            let nonZero = PodRequests.nonZeroInPlace(pod.spec, version)
            byNode[pod.nodeName ?? "", default: Here()].add(
                Here(pods: [pod], requested: requested, nonZero: nonZero))
        }
    }
}
