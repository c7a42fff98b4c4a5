import Kubernetes
import SystemModel

/// Where the scheduler lets the pods of a lost worker go, by its own filters: required affinity, taints, selectors,
/// ports, requests. Volumes are handled separately: they differ per pod, while the rest differs per set.
struct PodMoves {
    private let deployment: KubernetesDeployment
    private let placement: [String?]
    private let nodes: [KubernetesNode]
    /// By number, without their nodes.
    private let pods: [Pod]
    /// The cluster without those pods.
    private var objects: ClusterObjects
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
        pods = deployment.roster.seats.indices.map { deployment.roster.pod($0, version: deployment.version) }
        objects = deployment.objects
        objects.pods.removeAll(where: deployment.roster.owns)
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

    /// Whether a worker that has only one pod of this kind rejects a second one. A spread constraint does
    /// so only while other workers are empty, so it does not count.
    mutating func keepsApart(_ pod: Int) -> Bool {
        let set = deployment.roster.seats[pod].set
        if let known = cachedKeepsApart[set] { return known }
        let alone = feasibleNodes(of: pod, beside: [], without: nil)
        let isApart =
            alone.first.map { !feasibleNodes(of: pod, beside: [(pod, $0)], without: nil, spreads: false).contains($0) }
            ?? false
        cachedKeepsApart[set] = isApart
        return isApart
    }

    /// Whether the scheduler finds a place for all pods of a cordoned worker, one after another.
    ///
    /// - Parameter servers: their `fallbackWorkers` say where each pod's volumes can be mounted.
    func canDrain(_ worker: Int, of servers: [ClusterSite.Server]) -> Bool {
        let name: String = nodes[worker].name
        var moved: [String?] = placement.map { $0 == name ? nil : $0 }
        for pod in placement.indices where placement[pod] == name {
            let reachable: [String] = servers[pod].fallbackWorkers.map { nodes[$0].name }
            guard !reachable.isEmpty else { return false }
            let feasible: [String] = feasibleNodes(of: pod, beside: moved.enumerated().map { ($0, $1) }, without: nil)
            func load(of node: String) -> Int { moved.count { $0 == node } }
            guard let target = feasible.filter(reachable.contains).min(by: { load(of: $0) < load(of: $1) }) else {
                return false
            }
            moved[pod] = target
        }
        return true
    }

    /// Names of the nodes that can take a pod like this one, given the placement of `others`.
    private func feasibleNodes(
        of pod: Int, beside others: [(pod: Int, node: String?)], without lost: String?, spreads: Bool = true
    )
        -> [String]
    {
        var objects: ClusterObjects = objects
        objects.nodes.removeAll { $0.name == lost }
        objects.pods.removeAll { $0.nodeName == lost }
        for (other, node) in others where node != nil {
            var running: Pod = pods[other]
            running.nodeName = node
            running.phase = .running
            objects.pods.append(running)
        }
        var set = deployment.roster.set(of: pod)
        set.volumeClaimTemplates = []
        if !spreads { set.template.spec.topologySpreadConstraints = [] }
        let ordinal = deployment.roster.seats[pod].ordinal
        let decision = Scheduler(version: deployment.version).evaluate(
            pod: set.pod(ordinal: ordinal, version: deployment.version), in: objects)
        return decision.nodes.filter(\.feasible).map(\.node)
    }
}

extension CapacityModel {
    /// The workers whose drain leaves a pod Pending; nil without Kubernetes, or if the workers are only assumed.
    package var undrainableWorkers: Set<String>? {
        guard let deployment = model.kubernetes, site.workers.allSatisfy({ $0.memoryBytes != nil }) else { return nil }
        let names: [String] = site.workers.map(\.name)
        let moves = PodMoves(
            deployment, placement: site.servers.map { server in server.worker.map { names[$0] } },
            nodes: deployment.objects.nodes.filter { names.contains($0.name) })
        return Set(names.indices.filter { !moves.canDrain($0, of: site.servers) }.map { names[$0] })
    }
}
