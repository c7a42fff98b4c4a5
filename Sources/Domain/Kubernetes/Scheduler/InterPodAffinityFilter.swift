/// Required pod affinity and anti-affinity in both directions: the incoming pod's terms against the existing pods, and
/// the existing pods' anti-affinity terms against the incoming pod.
///
/// v1.17: predicates.go (satisfiesExistingPodsAntiAffinity, satisfiesPodsAffinityAntiAffinity) and metadata.go;
/// current: interpodaffinity/filtering.go.
struct InterPodAffinityFilter {
    private let pod: Pod
    private let version: KubernetesVersion
    private let hasAffinityTerms: Bool
    /// Topologies that hold a pod matching all of the incoming pod's required affinity terms, for each term.
    private var affinity: [Topology] = []
    /// Topologies that the incoming pod must avoid because of its own terms.
    private var avoidedByOwnTerms: [Topology] = []
    /// Topologies that the incoming pod must avoid because of existing pods' terms.
    private var avoidedByExistingPods: [Topology] = []

    private struct Topology: Equatable {
        let key: String
        let value: String

        func contains(_ node: KubernetesNode) -> Bool { node.labels[key] == value }
    }

    init(pod: Pod, snapshot: ClusterSnapshot, version: KubernetesVersion) {
        self.pod = pod
        self.version = version
        let wanted = pod.spec.affinity.pod.required
        let unwanted = pod.spec.affinity.podAnti.required
        hasAffinityTerms = !wanted.isEmpty
        for node in snapshot.nodes {
            for resident in node.pods {
                // An existing pod counts for affinity only if it matches every term.
                if !wanted.isEmpty, wanted.allSatisfy({ $0.matches(resident, ofOwnerIn: pod.namespace) }) {
                    for term in wanted { Self.add(term, node, to: &affinity) }
                }
                for term in unwanted where term.matches(resident, ofOwnerIn: pod.namespace) {
                    Self.add(term, node, to: &avoidedByOwnTerms)
                }
                for term in resident.spec.affinity.podAnti.required
                where term.matches(pod, ofOwnerIn: resident.namespace) {
                    Self.add(term, node, to: &avoidedByExistingPods)
                }
            }
        }
    }

    private static func add(_ term: PodAffinityTerm, _ node: NodeSnapshot, to topologies: inout [Topology]) {
        guard let value = node.node.labels[term.topologyKey] else { return }
        let topology = Topology(key: term.topologyKey, value: value)
        if !topologies.contains(topology) { topologies.append(topology) }
    }

    func reasons(on node: NodeSnapshot) -> [String] {
        let meetsAffinity = satisfiesAffinity(node.node)
        let meetsAntiAffinity = !avoidedByOwnTerms.contains { $0.contains(node.node) }
        let meetsExistingAntiAffinity = !avoidedByExistingPods.contains { $0.contains(node.node) }
        switch version {
        case .v117:
            // One reason per node. Existing pods' terms are checked first, and a failed affinity rule, which no
            // eviction can fix, is reported before the general reason.
            if !meetsExistingAntiAffinity { return ["node(s) didn't match pod affinity/anti-affinity"] }
            if !meetsAffinity { return ["node(s) didn't match pod affinity rules"] }
            return meetsAntiAffinity ? [] : ["node(s) didn't match pod affinity/anti-affinity"]
        case .current:
            if !meetsAffinity { return ["node(s) didn't match pod affinity rules"] }
            if !meetsAntiAffinity { return ["node(s) didn't match pod anti-affinity rules"] }
            return meetsExistingAntiAffinity ? [] : ["node(s) didn't satisfy existing pods anti-affinity rules"]
        }
    }

    private func satisfiesAffinity(_ node: KubernetesNode) -> Bool {
        guard hasAffinityTerms else { return true }
        let terms = pod.spec.affinity.pod.required
        let hasTopologyLabels = terms.allSatisfy { node.labels[$0.topologyKey] != nil }
        let matches = terms.allSatisfy { term in
            guard let value = node.labels[term.topologyKey] else { return false }
            return affinity.contains(Topology(key: term.topologyKey, value: value))
        }
        if matches { return true }
        // The first pod of a group with affinity to itself may go anywhere. Current releases still require the node
        // labels.
        let isFirst = affinity.isEmpty && terms.allSatisfy { $0.matches(pod, ofOwnerIn: pod.namespace) }
        return isFirst && (hasTopologyLabels || version == .v117)
    }
}
