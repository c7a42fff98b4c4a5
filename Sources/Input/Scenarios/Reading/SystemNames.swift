import Kubernetes
package import SystemModel

/// The names in a model that a scenario may use: pods, workers or hosts, and server numbers.
package struct SystemNames {
    package let pods: [String]
    /// Workers, or hosts of bare processes.
    package let nodes: [String]
    /// The workers with their topology labels.
    let labelledNodes: [KubernetesNode]
    /// The zones and racks of bare hosts.
    let hostDomains: [FaultDomain]
    /// The servers as answers name them: pods, addresses, or "process 0".
    let servers: [String]
    package let processCount: Int
    package let isKubernetes: Bool

    package init(_ model: SystemModel) {
        processCount = model.shape.nodes
        servers = (0..<processCount).map(model.name(ofProcess:))
        switch model.deployment {
        case .processes(let deployment):
            pods = []
            nodes = deployment.hosts
            labelledNodes = []
            hostDomains = deployment.domains
            isKubernetes = false
        case .kubernetes(let deployment):
            pods = deployment.roster.names
            nodes = deployment.objects.nodes.map(\.name)
            labelledNodes = deployment.objects.nodes
            hostDomains = []
            isKubernetes = true
        }
    }

    /// A special worker name that means the worker or host of a master, chosen at random in each run.
    package static let nodeOfMaster = "with-master"

    /// Workers that are cordoned from the start.
    package var cordoned: [String] { labelledNodes.filter(\.unschedulable).map(\.name) }
}

extension SystemNames {
    /// Workers that have the same value of a topology label.
    package struct TopologyDomain {
        package var name: String
        package var nodes: [String]
    }

    /// The domains of a kind (`zone`, `rack`, or any label), by name.
    package func domains(_ kind: String) -> [TopologyDomain] {
        if !isKubernetes {
            return hostDomains.filter { $0.kind == kind }.map { TopologyDomain(name: $0.name, nodes: $0.workers) }
        }
        var domains: [TopologyDomain] = []
        for node in labelledNodes {
            guard let name = SystemNames.domain(of: node, kind) else { continue }
            if let index = domains.firstIndex(where: { $0.name == name }) {
                domains[index].nodes.append(node.name)
            } else {
                domains.append(TopologyDomain(name: name, nodes: [node.name]))
            }
        }
        return domains.sorted { $0.name < $1.name }
    }

    private static func domain(of node: KubernetesNode, _ kind: String) -> String? {
        switch kind {
        case "zone": node.zone
        case "rack": node.labels.entries.first { $0.key.split(separator: "/").last == "rack" }?.value
        default: node.labels[kind]
        }
    }

    /// The distinct keys of the workers' labels.
    package var labels: [String] {
        var labels: [String] = []
        for key in labelledNodes.flatMap({ $0.labels.entries.map(\.key) }) where !labels.contains(key) {
            labels.append(key)
        }
        return labels
    }
}
