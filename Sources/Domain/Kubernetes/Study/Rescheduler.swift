package import Randomness

/// Schedules the pods of a roster again and again, as years of drains and restarts do.
///
/// Decisions are cached. Pods of one set, and nodes that differ only in name, are interchangeable in the cache, so a
/// few thousand decisions cover most of the placements that occur.
package struct Rescheduler {
    /// The volumes that the pods got when they were first placed.
    package final class Volumes {
        fileprivate let objects: ClusterObjects
        /// By pod and node: the node can mount the pod's volumes.
        fileprivate let reach: [[Bool]]

        fileprivate init(objects: ClusterObjects, reach: [[Bool]]) {
            self.objects = objects
            self.reach = reach
        }
    }

    private let study: PlacementStudy
    private let pods: [Pod]
    /// By pod: a hash of its set.
    private let setKeys: [UInt64]
    /// By node: a hash that interchangeable nodes share.
    private let nodeKeys: [UInt64]
    /// The keys of the best nodes, by the hash of the whole scheduling input.
    private var decisions: [UInt64: [UInt64]] = [:]
    private var keys: [UInt64]

    /// The number of decisions that were not in the cache.
    package var evaluations: Int { decisions.count }

    package init(objects: ClusterObjects, roster: PodRoster, version: KubernetesVersion) {
        let study = PlacementStudy(objects: objects, roster: roster, version: version)
        self.study = study
        pods = study.pods
        setKeys = roster.seats.map { Self.hash(UInt64($0.set)) }
        let decisions = roster.sets.map { set in
            var alone = set
            alone.volumeClaimTemplates = []
            return study.scheduler.evaluate(pod: alone.pod(ordinal: 0, version: version), in: study.start)
        }
        let others = Dictionary(grouping: study.start.pods.filter { !$0.isFinished }) { $0.nodeName ?? "" }
        let traits = study.start.nodes.enumerated().map { index, node in
            NodeTraits(node, pods: others[node.name] ?? [], verdicts: decisions.map { $0.nodes[index] })
        }
        nodeKeys = traits.map { own in Self.hash(UInt64(traits.firstIndex(of: own) ?? 0) << 32) }
        keys = nodeKeys
    }

    package func volumes(placedAt nodes: [String?]) -> Volumes {
        let objects = study.settled(nodes.map { $0.map(Placement.node) ?? .notCreated })
        let reach = pods.map { pod in
            evaluate(pod, in: objects, placements: []).nodes.map { node in
                node.filters.allSatisfy { $0.passes || !$0.name.hasPrefix("Volume") }
            }
        }
        return Volumes(objects: objects, reach: reach)
    }

    /// The node that the scheduler picks for a pod, by its index among the objects' nodes; nil if none takes it.
    ///
    /// - Parameters:
    ///   - nodeOfPod: -1 for a pod without a node. The pod's own entry is ignored.
    ///   - isClosed: whether each node is cordoned or down.
    package mutating func node(
        for pod: Int, nodeOfPod: [Int], isClosed: [Bool], volumes: Volumes, random: inout RandomStream
    ) -> Int? {
        let reach = volumes.reach[pod]
        for node in keys.indices { keys[node] = nodeKeys[node] &+ (isClosed[node] ? 1 : 0) &+ (reach[node] ? 2 : 0) }
        for other in nodeOfPod.indices where other != pod && nodeOfPod[other] >= 0 {
            keys[nodeOfPod[other]] &+= setKeys[other]
        }
        // A sum does not depend on the order of the nodes.
        let question = keys.reduce(setKeys[pod]) { $0 &+ Self.hash($1) }
        let answer = decisions[question] ?? decide(question, pod, nodeOfPod, isClosed, volumes)
        let tied = keys.count(where: answer.contains)
        guard tied > 0 else { return nil }
        var rank = random.below(tied)
        for node in keys.indices where answer.contains(keys[node]) {
            if rank == 0 { return node }
            rank -= 1
        }
        return nil
    }

    private mutating func decide(
        _ question: UInt64, _ pod: Int, _ nodeOfPod: [Int], _ isClosed: [Bool], _ volumes: Volumes
    ) -> [UInt64] {
        var objects = volumes.objects
        for node in objects.nodes.indices where isClosed[node] { objects.nodes[node].unschedulable = true }
        let placements = nodeOfPod.enumerated().map { other, node -> Placement in
            other == pod || node < 0 ? .notCreated : .node(objects.nodes[node].name)
        }
        let tied = Set(evaluate(pods[pod], in: objects, placements: placements).tied)
        let answer = Set(keys.indices.filter { tied.contains(objects.nodes[$0].name) }.map { keys[$0] }).sorted()
        decisions[question] = answer
        return answer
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
