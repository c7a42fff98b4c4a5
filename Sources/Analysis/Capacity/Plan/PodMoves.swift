import Kubernetes
import SystemModel

/// Where the scheduler lets the pods of a lost worker go, by its own filters: required affinity, taints, selectors,
/// ports, requests. Volumes are handled separately: they differ per pod, while the rest differs per set.
struct PodMoves {
    private let deployment: KubernetesDeployment
    private let placement: [String?]
    private let nodes: [KubernetesNode]
    /// Caches by set and worker, and by set: all pods of a set have the same constraints.
    private var cachedTargets: [SetOnWorker: Set<Int>] = [:]
    private var cachedKeepsApart: [Int: Bool] = [:]

    private struct SetOnWorker: Hashable {
        var set: Int
        var worker: Int
    }

    /// - Parameters:
    ///   - placement: the node of each pod, by number.
    ///   - nodes: the nodes that the results index.
    init(_ deployment: KubernetesDeployment, placement: [String?], nodes: [KubernetesNode]) {
        self.deployment = deployment
        self.placement = placement
        self.nodes = nodes
    }

    /// The workers that can take a pod after its own is lost, assuming that no other pod has to move.
    mutating func targets(of pod: Int, from worker: Int) -> Set<Int> {
        let lost = SetOnWorker(set: deployment.roster.seats[pod].set, worker: worker)
        if let targets = cachedTargets[lost] { return targets }
        let name = nodes[worker].name
        let remaining = placement.enumerated().filter { $0.element != name }
        let found = feasibleNodes(of: pod, beside: remaining.map { ($0.offset, $0.element) }, without: name)
        let targets = Set(nodes.indices.filter { found.contains(nodes[$0].name) })
        cachedTargets[lost] = targets
        return targets
    }

    /// Whether a worker that has only one pod of this kind rejects a second one.
    mutating func keepsApart(_ pod: Int) -> Bool {
        let set = deployment.roster.seats[pod].set
        if let known = cachedKeepsApart[set] { return known }
        let alone = feasibleNodes(of: pod, beside: [], without: nil)
        let isApart =
            alone.first.map { !feasibleNodes(of: pod, beside: [(pod, $0)], without: nil).contains($0) } ?? false
        cachedKeepsApart[set] = isApart
        return isApart
    }

    /// Names of the nodes that can take a pod like this one, given the placement of `others`.
    private func feasibleNodes(of pod: Int, beside others: [(pod: Int, node: String?)], without lost: String?)
        -> [String]
    {
        var objects = deployment.objects
        objects.nodes.removeAll { $0.name == lost }
        objects.pods.removeAll { deployment.roster.owns($0) || $0.nodeName == lost }
        for (other, node) in others where node != nil {
            var running = deployment.roster.pod(other, version: deployment.version)
            running.nodeName = node
            running.phase = .running
            objects.pods.append(running)
        }
        var set = deployment.roster.set(of: pod)
        set.volumeClaimTemplates = []
        let ordinal = deployment.roster.seats[pod].ordinal
        let decision = Scheduler(version: deployment.version).evaluate(
            pod: set.pod(ordinal: ordinal, version: deployment.version), in: objects)
        return decision.nodes.filter(\.feasible).map(\.node)
    }
}
