import InputFields
import Kubernetes
import Manifests
import ModelFile
import PodAnalysis
import RedisCluster
import SavedText
import SystemModel

/// Whether clients still reach the servers in the ways that they do today.
extension VersionPair {
    /// The Services that lead to the servers today, and no longer do so for all clients after the change.
    var lostServices: [Consequence] {
        let services = objects.filter { $0.key.kind == "Service" }
        return services.compactMap { service in
            guard let before = service.old, !old.clientPorts(of: before).isEmpty,
                let result = loss(of: service, among: services)
            else { return nil }
            // The cause is a change of the Service outside its metadata, or of a pod label in its selector.
            return Consequence(service.key, result) { field in
                guard field.object.key != service.key else { return field.path.parts.first != "metadata" }
                return field.path.parts.starts(with: ["spec", "template", "metadata", "labels"])
                    && before.at("spec.selector")?[field.path.parts.last ?? ""] != nil
            }
        }
    }

    /// How the change affects the clients of one Service; nil if it does not.
    private func loss(of service: ObjectPair, among all: [ObjectPair]) -> FieldClass? {
        guard let before = service.old else { return nil }
        // The Service of a single pod is no longer needed once that pod is removed.
        if let pod = before.at("spec.selector")?["statefulset.kubernetes.io/pod-name"]?.text,
            new.deployment.roster.number(ofPod: pod) == nil
        {
            return nil
        }
        guard let after = service.new else {
            let anotherServiceRemains = all.contains { $0.old != nil && $0.new.map(new.clientPorts)?.isEmpty == false }
            let givesPodsDNSNames =
                before.isHeadless && new.deployment.roster.sets.contains { $0.serviceName == service.key.name }
            guard givesPodsDNSNames || !anotherServiceRemains else {
                return .notUnderstood("it is deleted, and clients may still use it")
            }
            return .harmful(
                .unreachableServers, "it is deleted: clients that use its name can't connect",
                advice: "keep it until no client uses it")
        }
        guard new.isSelected(byService: after) else {
            return .harmful(
                .unreachableServers, "it no longer selects any server: its clients can't connect",
                advice: "make its selector match the labels of the pods")
        }
        if let port = old.clientPorts(of: before).subtracting(new.clientPorts(of: after)).min() {
            return .harmful(
                .unreachableServers,
                "its port \(YAMLNode.shortened(port)) no longer leads to the servers: its clients can't connect",
                advice: "keep that port until no client uses it")
        }
        guard old.isSelected(byService: after) else {
            return .notUnderstood("it selects no server until the first pod has been replaced")
        }
        let oldPorts = before.nodePorts
        let newPorts = after.nodePorts
        let movesNodePort = !oldPorts.isSubset(of: newPorts) && !newPorts.isSubset(of: oldPorts)
        guard after.exposure < before.exposure || movesNodePort else { return nil }
        return .notUnderstood("clients outside Kubernetes may still use its old address")
    }

    /// Set if NetworkPolicies no longer admit some peer to the client port. The input does not show the clients, so
    /// the change is reported as not understood, rather than as harmful. The links between the servers are checked
    /// when the model is read.
    var narrowedIngress: Consequence? {
        guard let (policy, allowed) = new.allowedClients else { return nil }
        if let (_, before) = old.allowedClients,
            before.allSatisfy({ peer in allowed.contains { Fragment(peer).isSame(as: Fragment($0)) } })
        {
            return nil
        }
        return Consequence(
            policy, .notUnderstood("it admits fewer clients than today, and the input does not show yours")
        ) {
            $0.object.key.kind == "NetworkPolicy" && $0.path.parts.first != "metadata"
        }
    }
}

extension ServerObjects {
    private var ports: Set<String> {
        let numbers: [Int?] = [loaded.model.conf.port, deployment.login.tlsPort, deployment.login.secondPort?.port]
        return Set(numbers.compactMap(\.self).filter { $0 > 0 }.map(String.init))
    }

    /// - Parameter target: a port number, or the name of a container port.
    private func isClientPort(_ target: String?) -> Bool {
        let namedPort = workloads.flatMap { $0.server?.list("ports") ?? [] }.first { $0["name"]?.text == target }
        return ports.contains(namedPort?["containerPort"]?.text ?? target ?? "")
    }

    /// The ports at which a Service leads to the servers. A headless one only gives their addresses.
    fileprivate func clientPorts(of service: YAMLNode) -> Set<String> {
        guard isSelected(byService: service), service.at("spec.type")?.text != "ExternalName" else { return [] }
        let portsToServers = service.list("spec.ports").filter {
            isClientPort(($0.at("targetPort") ?? $0["port"])?.text) && $0["protocol"]?.text ?? "TCP" == "TCP"
        }
        let isForMetrics = portsToServers.isEmpty && service.at("spec.ports")?.mentions("metrics") == true
        return service.isHeadless && !isForMetrics ? ports : Set(portsToServers.compactMap { $0["port"]?.text })
    }

    /// The peers that NetworkPolicies admit to the clients' port, and one of those policies. Nil if all are admitted.
    fileprivate var allowedClients: (policy: ObjectKey, peers: [YAMLNode])? {
        let policies = all.filter { key, object in
            key.kind == "NetworkPolicy" && object.selectsServers(of: deployment, labels: labels)
                && object.node.at("spec.policyTypes")?.texts.contains("Ingress") != false
        }
        let rules = policies.values.flatMap { $0.node.list("spec.ingress") }.filter { rule in
            rule.list("ports").isEmpty
                || rule.list("ports").contains { $0["port"] == nil || isClientPort($0["port"]?.text) }
        }
        guard let first = policies.keys.min(by: { $0.name < $1.name }),
            !rules.contains(where: { $0.list("from").isEmpty })
        else { return nil }
        return (first, rules.flatMap { $0.list("from") })
    }
}

/// How far outside Kubernetes a Service can be reached. Each type includes those before it.
private enum ServiceExposure: Comparable { case clusterOnly, nodePort, loadBalancer }

/// The fields of a Service.
extension YAMLNode {
    var isHeadless: Bool { at("spec.clusterIP")?.text == "None" }

    fileprivate var nodePorts: Set<String> { Set(list("spec.ports").compactMap { $0["nodePort"]?.text }) }

    fileprivate var exposure: ServiceExposure {
        switch at("spec.type")?.text {
        case "LoadBalancer": .loadBalancer
        case "NodePort": .nodePort
        default: .clusterOnly
        }
    }
}
