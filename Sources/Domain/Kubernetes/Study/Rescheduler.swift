package import Randomness

/// Schedules the pods of a roster again and again, as years of drains and restarts do.
///
/// Decisions are cached. Pods of one set, and nodes that differ only in name, are interchangeable in the cache, so a
/// few thousand decisions cover most of the placements that occur.
///
/// To that end, each node gets a state key: a hash of everything that affects its score. The cache maps a hash of all
/// state keys to the keys of the best nodes, and any node with such a key may be chosen. Pods are indexed by their
/// number in the roster, and nodes by their position in `ClusterObjects.nodes`.
package struct Rescheduler {
    /// The volumes that the pods got when they were first placed.
    package final class Volumes {
        fileprivate let objects: ClusterObjects
        /// By pod and node: the node can mount the pod's volumes.
        fileprivate let canMount: [[Bool]]

        fileprivate init(objects: ClusterObjects, canMount: [[Bool]]) {
            self.objects = objects
            self.canMount = canMount
        }
    }

    private let study: PlacementStudy
    private let pods: [Pod]
    /// By pod: a hash of its set.
    private let setKeys: [UInt64]
    /// By node: a hash that interchangeable nodes share.
    private let nodeKeys: [UInt64]
    /// The keys of the best nodes, by the hash of the whole scheduling input.
    private var bestKeysByInput: [UInt64: [UInt64]] = [:]
    /// By node, during one decision: a hash of its traits, its state and the pods on it. Nodes with the same key get
    /// the same score. It is a property only to avoid an allocation for each decision.
    private var stateKeys: [UInt64]

    /// The number of decisions that were not in the cache.
    package var evaluations: Int { bestKeysByInput.count }

    package init(objects: ClusterObjects, roster: PodRoster, version: KubernetesVersion) {
        let study = PlacementStudy(objects: objects, roster: roster, version: version)
        self.study = study
        pods = study.pods
        setKeys = roster.seats.map { Self.hash(UInt64($0.set)) }
        let lonePodDecisions = roster.sets.map { set in
            var withoutClaims = set
            withoutClaims.volumeClaimTemplates = []
            return study.scheduler.evaluate(pod: withoutClaims.pod(ordinal: 0, version: version), in: study.start)
        }
        let otherPodsByNode = Dictionary(grouping: study.start.pods.filter { !$0.isFinished }) { $0.nodeName ?? "" }
        let traits = study.start.nodes.enumerated().map { index, node in
            NodeTraits(node, pods: otherPodsByNode[node.name] ?? [], verdicts: lonePodDecisions.map { $0.nodes[index] })
        }
        nodeKeys = traits.map { nodeTraits in
            let firstEqualNode = traits.firstIndex(of: nodeTraits) ?? 0
            // The shift separates these numbers from those of the sets.
            return Self.hash(UInt64(firstEqualNode) << 32)
        }
        stateKeys = nodeKeys
    }

    /// Binds the claims of pods that run on these nodes, given by pod number.
    package func volumes(placedAt nodes: [String?]) -> Volumes {
        let objects = study.settled(nodes.map { $0.map(Placement.node) ?? .notCreated })
        let canMount = pods.map { pod in
            evaluate(pod, in: objects, placements: []).nodes.map { node in
                node.filters.allSatisfy { $0.passes || !$0.name.hasPrefix("Volume") }
            }
        }
        return Volumes(objects: objects, canMount: canMount)
    }

    /// The node that the scheduler picks for a pod, by its index among the objects' nodes; nil if none takes it.
    ///
    /// - Parameters:
    ///   - nodeOfPod: the node index of each pod, or -1 if it has no node. The entry of `pod` is ignored.
    ///   - isClosed: whether each node is cordoned or down.
    package mutating func node(
        for pod: Int, nodeOfPod: [Int], isClosed: [Bool], volumes: Volumes, random: inout RandomStream
    ) -> Int? {
        let canMount = volumes.canMount[pod]
        for node in stateKeys.indices {
            let closedBit: UInt64 = isClosed[node] ? 1 : 0
            let mountBit: UInt64 = canMount[node] ? 2 : 0
            stateKeys[node] = nodeKeys[node] &+ closedBit &+ mountBit
        }
        for other in nodeOfPod.indices where other != pod && nodeOfPod[other] >= 0 {
            stateKeys[nodeOfPod[other]] &+= setKeys[other]
        }
        // A sum does not depend on the order of the nodes.
        let inputHash = stateKeys.reduce(setKeys[pod]) { $0 &+ Self.hash($1) }
        let bestKeys = bestKeysByInput[inputHash] ?? decide(inputHash, pod, nodeOfPod, isClosed, volumes)
        // Picks one of the best nodes at random.
        let tiedCount = stateKeys.count(where: bestKeys.contains)
        guard tiedCount > 0 else { return nil }
        var tiedNodesToSkip = random.below(tiedCount)
        for node in stateKeys.indices where bestKeys.contains(stateKeys[node]) {
            if tiedNodesToSkip == 0 { return node }
            tiedNodesToSkip -= 1
        }
        return nil
    }

    /// Runs the scheduler, and caches the state keys of the nodes that tie for the best score.
    private mutating func decide(
        _ inputHash: UInt64, _ pod: Int, _ nodeOfPod: [Int], _ isClosed: [Bool], _ volumes: Volumes
    ) -> [UInt64] {
        var objects = volumes.objects
        for node in objects.nodes.indices where isClosed[node] { objects.nodes[node].unschedulable = true }
        let placements = nodeOfPod.enumerated().map { other, node -> Placement in
            other == pod || node < 0 ? .notCreated : .node(objects.nodes[node].name)
        }
        let tied = Set(evaluate(pods[pod], in: objects, placements: placements).tied)
        let bestKeys = Set(stateKeys.indices.filter { tied.contains(objects.nodes[$0].name) }.map { stateKeys[$0] })
            .sorted()
        bestKeysByInput[inputHash] = bestKeys
        return bestKeys
    }

    private func evaluate(_ pod: Pod, in objects: ClusterObjects, placements: [Placement]) -> Decision {
        let bound = VolumeBranches.binding(pod, in: objects, on: nil)[0].objects
        return study.scheduler.evaluate(pod: pod, in: study.populated(bound, pods, placements))
    }

    private static func hash(_ value: UInt64) -> UInt64 {
        var stream = RandomStream(key: value)
        return stream.next()
    }
}

/// Everything about a node, apart from its name, that can change a decision.
private struct NodeTraits: Equatable {
    private var labels: Labels
    private let allocatable: Resources
    private let allocatablePods: Int
    private let podLabels: [Labels]
    private let podSpecs: [PodSpec]
    /// By set: the score of a lone pod, or nil if it does not fit.
    private let scores: [Int?]

    init(_ node: KubernetesNode, pods: [Pod], verdicts: [NodeVerdict]) {
        labels = node.labels
        labels["kubernetes.io/hostname"] = nil
        allocatable = node.allocatable
        allocatablePods = node.allocatablePods
        podLabels = pods.map(\.labels)
        podSpecs = pods.map(\.spec)
        scores = verdicts.map { $0.feasible ? $0.total : nil }
    }
}
