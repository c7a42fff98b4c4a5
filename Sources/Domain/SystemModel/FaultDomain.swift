package import Kubernetes

/// Workers that fail together because they share a location, such as a zone or rack.
package struct FaultDomain: Sendable, Hashable {
    /// The label of the nodes that names the domain, such as `topology.kubernetes.io/zone`.
    package let key: String
    /// The label's value.
    package let name: String
    /// In the order of the nodes.
    package let workers: [String]

    package init(key: String, name: String, workers: [String]) {
        self.key = key
        self.name = name
        self.workers = workers
    }

    /// The kind of domain: the last part of the label.
    package var kind: String { key.split(separator: "/").last.map(String.init) ?? key }

    package var displayName: String { "\(kind) \(name)" }
}

extension FaultDomain {
    /// The domains whose loss needs a verdict of its own. A topology is the list of domains of one label key.
    ///
    /// It leaves out a topology with a single domain, or with one worker per domain. It also leaves out duplicates,
    /// because clouds report the same zones under several labels.
    fileprivate static func significant(_ topologies: [[FaultDomain]]) -> [FaultDomain] {
        var kept: [[FaultDomain]] = []
        for domains in topologies where domains.count > 1 && domains.contains(where: { $0.workers.count > 1 }) {
            if !kept.contains(where: { $0.map(\.workers) == domains.map(\.workers) }) { kept.append(domains) }
        }
        return kept.flatMap { $0.sorted { $0.name < $1.name } }
    }
}

extension SystemModel {
    /// Zones and other fault domains whose loss differs from that of one worker, or of all.
    package var faultDomains: [FaultDomain] { FaultDomain.significant(topologies) }

    /// All zones, including a single zone or zones of one worker; empty if the files name none.
    package var zones: [FaultDomain] { topologies.first { $0.first?.kind == "zone" } ?? [] }

    private var topologies: [[FaultDomain]] {
        switch deployment {
        case .kubernetes(let deployment): return deployment.topologies
        case .processes(let deployment):
            var keys: [String] = []
            for key in deployment.domains.map(\.key) where !keys.contains(key) { keys.append(key) }
            return keys.map { key in deployment.domains.filter { $0.key == key } }
        }
    }
}

extension KubernetesNode {
    /// The zone labels of nodes; the second is from releases before 1.17.
    package static let zoneKeys = ["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"]
}

extension KubernetesDeployment {
    /// The domains of each topology that `FaultDomain.significant` keeps, zones first. Some may have only one worker.
    package var faultDomains: [FaultDomain] { FaultDomain.significant(topologies) }

    fileprivate var topologies: [[FaultDomain]] {
        let workerNames = Set((placement ?? []).compactMap(\.self)).union(usableWorkers)
        let workers = objects.nodes.filter { workerNames.contains($0.name) }
        var topologies: [[FaultDomain]] = []
        for key in topologyKeys(of: workers) {
            var domains: [(name: String, workers: [String])] = []
            for worker in workers {
                guard let name = worker.labels[key] else { continue }
                if let index = domains.firstIndex(where: { $0.name == name }) {
                    domains[index].workers.append(worker.name)
                } else {
                    domains.append((name, [worker.name]))
                }
            }
            topologies.append(domains.map { FaultDomain(key: key, name: $0.name, workers: $0.workers) })
        }
        return topologies
    }

    /// Zones, other Kubernetes topology labels, racks, and the keys used to spread the pods.
    private func topologyKeys(of workers: [KubernetesNode]) -> [String] {
        let spreadKeys = roster.sets.flatMap { set in
            let antiAffinity = set.template.spec.affinity.podAnti
            return (antiAffinity.required + antiAffinity.preferred.map(\.term)).map(\.topologyKey)
                + set.template.spec.topologySpreadConstraints.map(\.topologyKey)
        }
        var keys = KubernetesNode.zoneKeys
        for key in workers.flatMap({ $0.labels.entries.map(\.key) }) where !keys.contains(key) {
            let isTopology = key.hasPrefix("topology.kubernetes.io/") || key.split(separator: "/").last == "rack"
            if isTopology || spreadKeys.contains(key) { keys.append(key) }
        }
        return keys.filter { $0 != "kubernetes.io/hostname" }
    }
}
