import Kubernetes
import SystemModel

/// The servers that a fault may take down: up to `capacity` from each group.
struct Exposure {
    struct Group {
        let servers: [Int]
        let capacity: Int
    }

    let groups: [Group]

    /// Exactly these servers.
    init(_ servers: [Int]) { groups = [Group(servers: servers, capacity: servers.count)] }

    init(groups: [Group]) { self.groups = groups }

    /// The maximum number of servers in a subset that the fault can take down at once.
    func maxLost(where isIncluded: (Int) -> Bool) -> Int {
        groups.reduce(0) { total, group in total + min(group.capacity, group.servers.count(where: isIncluded)) }
    }
}

/// The limits on placement that always hold: required pod anti-affinity. Preferences and topology spread constraints
/// don't count, because the scheduler breaks them after a drain or the loss of a worker.
struct PlacementRules: Sendable {
    private static let hostname = "kubernetes.io/hostname"

    /// By topology key: the servers in groups of which no two members can be in one domain.
    private var groups: [String: [[Int]]] = [:]

    init(_ model: SystemModel) {
        guard case .kubernetes(let deployment) = model.deployment else {
            groups[Self.hostname] = (0..<model.shape.nodes).map { [$0] }
            return
        }
        let roster = deployment.roster
        let pods = roster.seats.map { roster.sets[$0.set].pod(ordinal: $0.ordinal, version: deployment.version) }
        let keys = Set(pods.flatMap { $0.spec.affinity.podAnti.required.map(\.topologyKey) })
        // Anti-affinity has no effect on a node without the label.
        let labelled = keys.filter { key in
            model.evidence.workers.isKnown && deployment.objects.nodes.allSatisfy { $0.labels[key] != nil }
        }
        for key in labelled.union([Self.hostname]) { groups[key] = Self.exclusiveGroups(of: pods, key: key) }
    }

    /// Partitions the pods' numbers greedily into groups whose members all have anti-affinity with each other.
    private static func exclusiveGroups(of pods: [Pod], key: String) -> [[Int]] {
        func repels(_ pod: Pod, _ other: Pod) -> Bool {
            pod.spec.affinity.podAnti.required.contains { term in
                // Label keys narrow a term, for example to the pods of one revision.
                term.topologyKey == key && term.matchLabelKeys.isEmpty && term.mismatchLabelKeys.isEmpty
                    && term.namespaceSelector == nil && term.matches(other, ofOwnerIn: pod.namespace)
            }
        }
        var groups: [[Int]] = []
        for (number, pod) in pods.enumerated() {
            let fitting = groups.firstIndex { group in
                group.allSatisfy { member in repels(pod, pods[member]) || repels(pods[member], pod) }
            }
            if let fitting { groups[fitting].append(number) } else { groups.append([number]) }
        }
        return groups
    }

    /// Upper bounds on the servers that one worker holds, one for each topology key. All of them hold at once.
    var exposuresOfWorker: [Exposure] { groups.keys.sorted().compactMap { exposure($0, capacity: 1) } }

    /// Upper bounds for a zone or rack: of each group it holds one server per worker, or only one in all if the
    /// anti-affinity is for the domain's own key.
    func exposures(of domain: FaultDomain) -> [Exposure] {
        [exposure(Self.hostname, capacity: domain.workers.count), exposure(domain.key, capacity: 1)].compactMap(\.self)
    }

    private func exposure(_ key: String, capacity: Int) -> Exposure? {
        guard let exclusive = groups[key] else { return nil }
        return Exposure(groups: exclusive.map { Exposure.Group(servers: $0, capacity: capacity) })
    }
}
