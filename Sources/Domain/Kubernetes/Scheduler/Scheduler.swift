package import Randomness

/// The default scheduler as a function from a pod and the cluster's objects to a verdict on each node.
///
/// Follows v1.17 (pkg/scheduler/core/generic_scheduler.go with the default algorithm provider) and v1.34.1
/// (pkg/scheduler/schedule_one.go with the default plugins). Filters and scores carry the names of the framework
/// plugins under which both versions register them. In v1.17 the older priority names (`LeastRequestedPriority`,
/// `SelectorSpreadPriority`, ...) are only keys of the policy API, mapped to these plugins before anything runs
/// (framework/plugins/default_registry.go).
///
/// Every node is examined, as upstream does below 100 nodes. Preemption, nominated pods, extenders and scheduling gates
/// are not modelled, nor the filters for disks that pods name without a claim and for how many volumes a node takes.
package struct Scheduler: Sendable {
    package var version: KubernetesVersion
    /// `hardPodAffinitySymmetricWeight` (v1.17) or `hardPodAffinityWeight` (current); 1 by default in both.
    package var hardPodAffinityWeight: Int
    /// The alpha gate BalanceAttachedNodeVolumes of v1.17, off by default; current releases have dropped it.
    package var balancesAttachedVolumes: Bool
    /// The cached totals of the first `placedTotals.count` pods in `ClusterObjects.pods`; nil without a cache.
    private var placedTotals: PlacedPodTotals?
    /// Whether a cached pod has an affinity term with a namespace selector or label keys.
    private var placedPodsReferToLabels = false

    package init(version: KubernetesVersion, hardPodAffinityWeight: Int = 1, balancesAttachedVolumes: Bool = false) {
        self.version = version
        self.hardPodAffinityWeight = hardPodAffinityWeight
        self.balancesAttachedVolumes = balancesAttachedVolumes
    }

    /// A copy that caches the totals of `pods`. In every later evaluation, `objects.pods` must start with these pods.
    func caching(_ pods: [Pod]) -> Scheduler {
        var scheduler = self
        scheduler.placedTotals = PlacedPodTotals(pods, version)
        scheduler.placedPodsReferToLabels = pods.contains(where: \.spec.refersToLabels)
        return scheduler
    }

    /// Extends the cache by one pod, which must be the next element of `objects.pods` in later evaluations.
    mutating func cache(_ pod: Pod) {
        placedTotals?.append([pod], version)
        if pod.spec.refersToLabels { placedPodsReferToLabels = true }
    }

    /// Evaluates every node for `pod`. Pods in `objects` count if they are bound and not finished.
    ///
    /// With `explainingAll`, nodes that fail a filter have scores too: those that they would have if every node passed.
    /// They only explain and do not affect the decision; upstream never computes them.
    package func evaluate(pod: Pod, in objects: ClusterObjects, explainingAll: Bool = false) -> Decision {
        guard !objects.nodes.isEmpty else {
            return Decision(nodes: [], tied: [], unschedulableReason: "no nodes available to schedule pods")
        }
        let needsResolving = refersToLabels(pod, in: objects)
        let (pod, objects) = needsResolving ? resolvingReferences(of: pod, in: objects) : (pod, objects)
        let snapshot = ClusterSnapshot(
            objects: objects, version: version, placedTotals: needsResolving ? nil : placedTotals)
        var verdicts = filter(pod, snapshot)
        let preFilterFailure = preFilterFailure(of: pod, in: objects)
        if let preFilterFailure { for index in verdicts.indices { verdicts[index].refuse(preFilterFailure) } }
        if explainingAll {
            // Keep only the rejected nodes' scores. The feasible nodes are scored again below, among themselves.
            score(pod, snapshot, &verdicts, where: { _ in true })
            for index in verdicts.indices where verdicts[index].feasible { verdicts[index].scores = [] }
            for index in verdicts.indices { verdicts[index].total = 0 }
        }
        if let preFilterFailure {
            var reason = preFilterFailure.reasons[0]
            if version != .v117 { reason = "0/\(verdicts.count) nodes are available: \(reason)." }
            return Decision(nodes: verdicts, tied: [], unschedulableReason: reason)
        }
        if let failure = VolumeFilter.abortingProblem(of: pod, version: version, verdicts: verdicts) {
            for index in verdicts.indices { verdicts[index].feasible = false }
            return Decision(nodes: verdicts, tied: [], unschedulableReason: failure)
        }
        score(pod, snapshot, &verdicts, where: \.feasible)
        let bestTotal = verdicts.lazy.filter(\.feasible).map(\.total).max()
        let tied = verdicts.compactMap { $0.feasible && $0.total == bestTotal ? $0.node : nil }
        return Decision(nodes: verdicts, tied: tied, unschedulableReason: tied.isEmpty ? fitError(verdicts) : nil)
    }

    /// Whether any affinity term has a namespace selector or label keys. Resolving them changes the pods, so the cached
    /// totals can't be used then.
    private func refersToLabels(_ pod: Pod, in objects: ClusterObjects) -> Bool {
        guard version == .current else { return false }
        if placedPodsReferToLabels || pod.spec.refersToLabels { return true }
        let cachedCount: Int = placedTotals?.count ?? 0
        return objects.pods[cachedCount...].contains(where: \.spec.refersToLabels)
    }

    private func resolvingReferences(of pod: Pod, in objects: ClusterObjects) -> (Pod, ClusterObjects) {
        let references = AffinityReferences(objects: objects, pod: pod)
        var resolved = objects
        resolved.pods = objects.pods.map(references.resolved)
        return (references.resolved(pod), resolved)
    }

    /// Picks one of the tied nodes uniformly at random, with one draw for each node after the first.
    ///
    /// Reservoir sampling as upstream's selectHost: the k-th of the tied replaces the choice with probability 1/k.
    package func choose(_ decision: Decision, random: inout RandomStream) -> String? {
        Self.choose(among: decision.tied, random: &random)
    }

    package static func choose(among tied: [String], random: inout RandomStream) -> String? {
        guard var chosen = tied.first else { return nil }
        for (index, node) in tied.enumerated().dropFirst() where random.below(index + 1) == 0 { chosen = node }
        return chosen
    }

    private func filter(_ pod: Pod, _ snapshot: ClusterSnapshot) -> [NodeVerdict] {
        let filters = Filters(pod: pod, snapshot: snapshot, version: version)
        // If the affinity names specific nodes, the current release considers only those (PreFilterResult).
        let allowedNodeNames = version == .current ? RequiredNodeAffinity.nodeNames(pod.spec) : nil
        return snapshot.nodes.map { node in
            let verdicts = filters.verdicts(on: node)
            var reasons = verdicts.first { !$0.passes }?.reasons ?? []
            if let allowedNodeNames, !allowedNodeNames.contains(node.name) {
                reasons = ["node(s) didn't satisfy plugin(s) [NodeAffinity]"]
            }
            return NodeVerdict(
                node: node.name, feasible: reasons.isEmpty, filters: verdicts, reasons: reasons, scores: [], total: 0)
        }
    }

    /// Adds each plugin's score and the weighted total to the selected verdicts. Scores are normalized among those
    /// nodes.
    private func score(
        _ pod: Pod, _ snapshot: ClusterSnapshot, _ verdicts: inout [NodeVerdict],
        where isSelected: (NodeVerdict) -> Bool
    ) {
        let indices = verdicts.indices.filter { isSelected(verdicts[$0]) }
        let cycle = ScoringCycle(
            pod: pod, feasible: indices.map { snapshot.nodes[$0] }, snapshot: snapshot, scheduler: self)
        let plugins = ScorePlugin.defaults(of: version)
        for index in indices { verdicts[index].scores.reserveCapacity(plugins.count) }
        for plugin in plugins {
            let scores = plugin.score(cycle)
            for (position, index) in indices.enumerated() {
                verdicts[index].scores.append(
                    PluginScore(name: plugin.name, score: scores[position], weight: plugin.weight))
                verdicts[index].total &+= scores[position] &* plugin.weight
            }
        }
    }

    /// The problem that ends the cycle before any node is checked, with its filter; nil if there is none.
    private func preFilterFailure(of pod: Pod, in objects: ClusterObjects) -> FilterVerdict? {
        if version == .current, RequiredNodeAffinity.nodeNames(pod.spec)?.isEmpty == true {
            return FilterVerdict(name: "NodeAffinity", reasons: ["pod affinity terms conflict"])
        }
        return VolumeFilter.preliminaryProblem(of: pod, in: objects, version: version).map {
            FilterVerdict(name: "VolumeBinding", reasons: [$0])
        }
    }

    /// Upstream's FitError: each reason with the number of nodes that gave it, sorted as text.
    private func fitError(_ verdicts: [NodeVerdict]) -> String {
        var counts: [String: Int] = [:]
        for reason in verdicts.flatMap(\.reasons) { counts[reason, default: 0] += 1 }
        let parts = counts.map { "\($0.value) \($0.key)" }.sorted()
        return "0/\(verdicts.count) nodes are available: \(parts.joined(separator: ", "))."
    }
}
