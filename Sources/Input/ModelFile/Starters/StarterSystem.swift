import InputFields
import Kubernetes
import RedisCluster
import Settings
import SystemModel

/// Writes the placement and replication sections of a starter environment.yaml, which is generated for the user to
/// edit. Each section is returned as lines of YAML, indented to go under `spec:`.
extension StarterEnvironment {
    static func system(of model: SystemModel) -> [String] {
        switch model.deployment {
        case .kubernetes(let deployment): return pods(of: deployment) + cluster(of: model)
        case .processes(let deployment):
            var lines = cluster(of: model)
            lines += model.evidence.placement == .unknown ? unknownHosts : hosts(of: deployment)
            lines.append("  storage: \(deployment.storage.rawValue)")
            return lines + directives(of: model)
        }
    }

    private static func pods(of deployment: KubernetesDeployment) -> [String] {
        let roster = deployment.roster
        let objects = deployment.objects
        var lines = ["  kubernetes:", "    version: \(Scalars.quoted(deployment.version.rawValue))"]
        // A placement that the Pod objects give is not pinned, so that newer listings take effect.
        let listedPlacement = roster.names.map { name in
            objects.pods.first { $0.name == name && $0.namespace == roster.namespace }?.nodeName
        }
        if let placement = deployment.placement, placement != listedPlacement {
            lines.append("    placement:")
            lines += zip(roster.names, placement).map { pod, worker in
                "      \(Scalars.quoted(pod)): \(Scalars.quoted(worker ?? ""))"
            }
        }
        let names = roster.sets.map { set in
            let isUnique = objects.statefulSets.count { $0.name == set.name } < 2
            return Scalars.quoted(isUnique ? set.name : "\(set.namespace)/\(set.name)")
        }
        lines.append("  redis: {statefulSet: \(names.count == 1 ? names[0] : flowList(names))}")
        return lines
    }

    static func cluster(of model: SystemModel) -> [String] {
        let shape = model.shape
        let initialState = model.initialState
        var lines = ["  cluster:", "    masters: \(shape.masters)"]
        // If masters have different numbers of replicas, no single number is right.
        if shape.nodes == shape.masters * (1 + shape.replicasPerMaster) {
            lines.append("    replicasPerMaster: \(shape.replicasPerMaster)")
        }
        lines.append("    # follows: the master of each replica, by number. See CLUSTER NODES.")
        lines.append("    follows: \(shape.pairing)")
        var createdFields: [String] = []
        if let nodeIDs = initialState.nodeIDs {
            createdFields.append("nodeIds: \(flowList(nodeIDs.map { Scalars.quoted($0.text) }))")
        }
        if let addresses = initialState.addresses { createdFields.append("addresses: \(flowList(addresses))") }
        if case .processes(let deployment) = model.deployment, !deployment.names.isEmpty {
            createdFields.append("addresses: \(flowList(deployment.names.map(Scalars.quoted)))")
        }
        if let epochs = initialState.configEpochs { createdFields.append("configEpochs: \(epochs)") }
        if let slots = initialState.slots {
            let ranges = slots.map { range in range.map { "\($0.lowerBound)-\($0.upperBound)" } ?? "none" }
            createdFields.append("slots: \(flowList(ranges))")
        }
        if let epoch = initialState.currentEpoch { createdFields.append("currentEpoch: \(epoch)") }
        if !initialState.lastAddresses.isEmpty {
            let addressByWorker = initialState.lastAddresses.map { "\(Scalars.quoted($0.worker)): \($0.address)" }
            createdFields.append("lastAddresses: {\(addressByWorker.joined(separator: ", "))}")
        }
        if !createdFields.isEmpty { lines.append("    created:") }
        return lines + createdFields.map { "      \($0)" }
    }

    /// Written instead of a host list if the hosts are unknown.
    static let unknownHosts = [
        "  # hosts: unknown. If each address in CLUSTER NODES is a host, and not a pod, write addresses: hosts under",
        "  # cluster.",
    ]

    static func hosts(of deployment: ProcessDeployment) -> [String] {
        let hosts = deployment.hosts.enumerated().map { hostIndex, name in
            let processes = deployment.placement.indices.filter { deployment.placement[$0] == hostIndex }
            let resources = deployment.resources[name] ?? HostResources()
            let resourceFields = [
                ("memory", resources.memoryBytes), ("cores", resources.cores), ("disk", resources.diskBytes),
            ].compactMap { key, value in value.map { ", \(key): \($0)" } }
            let domainFields = deployment.domains.filter { $0.workers.contains(name) }.map {
                ", \($0.kind): \(Scalars.quoted($0.name))"
            }
            let nameAndDomains = "name: \(Scalars.quoted(name))\(domainFields.joined())"
            return "    - {\(nameAndDomains), processes: \(processes)\(resourceFields.joined())}"
        }
        return ["  hosts:"] + hosts
    }

    /// The `redisConf` section, with the directives that differ from the server's defaults.
    private static func directives(of model: SystemModel) -> [String] {
        var defaults = model.engine.defaults
        defaults.clusterEnabled = model.conf.clusterEnabled
        let changed = zip(model.conf.texts, defaults.texts).compactMap { actual, standard in
            actual.value == standard.value ? nil : actual
        }
        if changed.isEmpty { return [] }
        return [
            "  # redisConf: overrides a redis.conf in this directory, but not one given on the command line.",
            "  redisConf:",
        ]
            + changed.map { "    \($0.name): \(yamlValue($0.value))" }
    }

    /// Most values are one word, or `""`. Other values have redis.conf quoting inside YAML quoting.
    private static func yamlValue(_ value: String) -> String {
        let isWord = value.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_./".contains($0)) }
        return isWord || value == "\"\"" ? value : Scalars.quoted(Scalars.quoted(value))
    }

    private static func flowList(_ elements: [String]) -> String { "[\(elements.joined(separator: ", "))]" }
}
