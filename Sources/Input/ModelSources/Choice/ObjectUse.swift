import InputFields
package import Manifests
package import SavedText

/// Decides which objects the servers can't be using, so that an error in one of those does not stop an answer.
///
/// It has to judge objects that can't be decoded, so it goes by names and labels. In doubt, an object counts as used.
package struct ObjectUse {
    private let serverNames: [String]
    /// The Deployments of single servers beside the cluster.
    private let standaloneNames: Set<String>
    /// All values in the objects that may run servers, and in the claims and default classes that those use.
    private var values: Set<String>

    private static let workloadKinds: Set<String> = [
        "StatefulSet", "Deployment", "ReplicaSet", "ReplicationController", "DaemonSet", "Job", "CronJob",
    ]
    /// Kinds that reach a server only if it names them, or not at all.
    private static let namedKinds: Set<String> = [
        "ConfigMap", "Secret", "Namespace", "PersistentVolumeClaim", "Service", "StorageClass",
    ]
    private static let idleKinds: Set<String> = [
        "Ingress", "IngressRoute", "HTTPRoute", "Route", "Certificate", "Issuer", "ClusterIssuer", "ServiceAccount",
        "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding", "ServiceMonitor", "PodMonitor", "PrometheusRule",
        "CustomResourceDefinition", "Config", "pipeline", "Gateway", "IngressClass", "Middleware", "BackendConfig",
    ]
    private static let serverWords: [String] = [
        "redis-server", "valkey-server", "cluster-enabled", "--cluster", "redis-trib",
    ]

    package init(_ objects: [ListedObject]) {
        var servers: [ListedObject] = objects.filter { $0.key.kind != "Pod" && Self.mayRunServers($0.node) }
        let members: [ListedObject] = servers.filter { !Self.isStandalone($0, among: objects) }
        let hasCluster: Bool = members.contains { !["Job", "CronJob"].contains($0.key.kind) }
        standaloneNames = hasCluster ? Set(servers.map(\.key.name)).subtracting(members.map(\.key.name)) : []
        if hasCluster { servers = members }
        serverNames = servers.map(\.key.name)
        values = Set(servers.flatMap { Self.values(in: $0.node) })
        for claim in objects where claim.key.kind == "PersistentVolumeClaim" && values.contains(claim.key.name) {
            values.formUnion(Self.values(in: claim.node))
        }
        for object in objects where object.key.kind == "StorageClass" && object.node["metadata"]?["annotations"] != nil
        {
            values.insert(object.key.name)
        }
    }

    /// Leaves out the names of containers and ports, which refer to no object.
    private static func values(in node: YAMLNode?) -> [String] {
        if let text = node?.text { return [text] }
        let hasOwnName: Bool = node?["image"] != nil || node?["containerPort"] != nil
        let fields: [YAMLNode]? = node?.entries?.filter { !hasOwnName || $0.key != "name" }.map(\.value)
        return (fields ?? node?.elements ?? []).flatMap(values)
    }

    /// A Deployment of one pod that never mentions a cluster, and neither do its ConfigMaps.
    private static func isStandalone(_ object: ListedObject, among objects: [ListedObject]) -> Bool {
        guard object.key.kind == "Deployment", object.node["spec"]?["replicas"]?.text ?? "1" == "1" else {
            return false
        }
        let own: [String] = values(in: object.node)
        let maps: [ListedObject] = objects.filter { $0.key.kind == "ConfigMap" && own.contains($0.key.name) }
        return !(own + maps.flatMap { values(in: $0.node) }).contains { $0.lowercased().contains("cluster") }
    }

    package static func namesProduct(_ text: String) -> Bool {
        ["redis", "valkey"].contains(where: text.lowercased().contains)
    }

    private static func namesServer(_ image: String) -> Bool {
        let name: String = PathText.name(of: image)
        return namesProduct(name) && !["exporter", "operator", "insight", "commander"].contains(where: name.contains)
    }

    /// Whether an object is an operator's resource, or has a container that looks like a server.
    package static func mayRunServers(_ object: YAMLNode) -> Bool {
        if namesProduct(object["kind"]?.text ?? "") { return true }
        let pod: YAMLNode? = object["spec"]?["template"]?["spec"] ?? object["spec"]
        return (pod?["containers"]?.elements ?? []).contains { container in
            namesServer(container["image"]?.text ?? "") || container["ports"]?.mentions("6379") == true
                || serverWords.contains(where: container.mentions)
        }
    }

    private func isNamed(_ name: String) -> Bool {
        values.contains(name) || name.contains("dns") || serverNames.contains { name.contains("-\($0)-") }
    }

    package func mayAffectServers(_ object: YAMLNode) -> Bool {
        !Self.idleKinds.contains(object["kind"]?.text ?? "") && mayUse(object)
    }

    func mayUse(_ object: YAMLNode) -> Bool {
        let kind: String = object["kind"]?.text ?? ""
        let name: String = object["metadata"]?["name"]?.text ?? ""
        let spec: YAMLNode? = object["spec"]
        if serverNames.isEmpty { return true }
        switch kind {
        // Other programs have an apiVersion in their configuration too.
        case "": return object.entries == nil || ["metadata", "spec", "items"].contains { object[$0] != nil }
        case "Service" where spec?["selector"] == nil: return isNamed(name)
        case "Service", "PodDisruptionBudget":
            let selector: YAMLNode? = kind == "Service" ? spec?["selector"] : spec?["selector"]?["matchLabels"]
            let labels: [String] = Self.values(in: selector)
            // An operator derives labels from the name of its resource.
            return isNamed(name) || labels.allSatisfy { values.contains($0) || $0.contains("{") }
                || labels.contains { serverNames.contains(where: $0.hasPrefix) }
        case "PersistentVolume":
            if let claim = spec?["claimRef"]?["name"]?.text { return isNamed(claim) }
            return spec?["storageClassName"]?.text.map { $0.isEmpty || isNamed($0) } ?? true
        case "Pod" where spec?["nodeName"] != nil: return true
        case _ where kind == "Pod" || Self.workloadKinds.contains(kind):
            return serverNames.contains(name) || (Self.mayRunServers(object) && !standaloneNames.contains(name))
        default:
            return !Self.namedKinds.contains(kind) || isNamed(name) || Self.serverWords.contains(where: object.mentions)
        }
    }

    /// The same for a document that can't be parsed.
    private func mayUse(_ lines: [Substring]) -> Bool {
        let text: String = lines.joined(separator: "\n")
        let kinds = lines.compactMap { $0.prefixMatch(of: /kind:\s*"?(\w+)/)?.1 }
        guard !serverNames.isEmpty, kinds.count == 1 else { return true }
        let kind = String(kinds[0])
        if Self.idleKinds.contains(kind) { return false }
        let name = String(text.firstMatch(of: /[\s{]name:\s*["']?([\w.-]*)/)?.1 ?? "")
        if (Self.serverWords + ["is-default-class"]).contains(where: text.contains) { return true }
        if kind.hasSuffix("PodAutoscaler") { return name.isEmpty || serverNames.contains(where: text.contains) }
        if !Self.namesProduct(text), !serverNames.contains(where: text.contains) {
            if let target = Self.target(ofKind: kind, in: text) { return isNamed(String(target)) }
            if ["SealedSecret", "ExternalSecret", "ScaledObject", "VirtualService"].contains(kind) {
                return isNamed(name)
            }
        }
        if Self.workloadKinds.contains(kind) {
            return serverNames.contains(name) || text.contains(/containerPort:\s*6379/)
                || lines.contains { $0.contains("image:") && Self.namesServer(String($0)) }
        }
        return !Self.namedKinds.contains(kind) || isNamed(name) || (kind == "Service" && text.contains("6379"))
            || (name.isEmpty && Self.namesProduct(text))
    }

    /// The storage class or the label value that a server must have to be affected by an unparsed object.
    private static func target(ofKind kind: String, in text: String) -> Substring? {
        switch kind {
        case "PersistentVolume": text.firstMatch(of: /\n\s*storageClassName: *["']?([\w.-]+)/)?.1
        case "PodDisruptionBudget": text.firstMatch(of: /matchLabels:[\s{]*[\w.\/-]+: *["']?([\w.-]+)/)?.1
        case "NetworkPolicy": text.firstMatch(of: /spec:\s*podSelector:\s*matchLabels:\s*[\w.\/-]+: *["']?([\w.-]+)/)?.1
        default: nil
        }
    }

    /// The documents without the unused objects that are invalid or defined twice. Each of those gets a warning.
    static func removingUnusedErrors(
        from documents: [YAMLNode], unparsed: [(lines: [Substring], error: Diagnostic)], _ notes: inout Notes,
        _ log: DiagnosticLog
    ) -> [YAMLNode] {
        let objects: [ListedObject] = ListedObject.all(in: documents)
        let use = ObjectUse(objects)
        var skipped: [Diagnostic] = []
        for (lines, error) in unparsed {
            if use.mayUse(lines) { log.add(error) } else { skipped.append(error) }
        }
        func isSkipped(_ object: YAMLNode, after first: YAMLNode? = nil) -> Bool {
            guard !use.mayUse(object) else { return false }
            let trial = DiagnosticLog()
            var manifests = ManifestSet(notes: ManifestNotes(log: trial))
            manifests.add(all: [first, object].compactMap(\.self))
            skipped += trial.errors.prefix(1)
            return !trial.errors.isEmpty
        }
        var kept: [ObjectKey: YAMLNode] = [:]
        var edits: [ListedObject.Position: YAMLNode?] = [:]
        for object in objects {
            let key = ObjectKey(object.key.kind, object.key.namespace ?? "default", object.key.name)
            let first: YAMLNode? = kept[key]
            if first.map({ !use.mayUse($0) }) ?? !object.isLive, isSkipped(object.node, after: first) {
                edits.updateValue(nil, forKey: object.position)
            } else {
                kept[key] = first ?? object.node
            }
        }
        let rest: [YAMLNode] = ListedObject.editing(documents, edits).filter { ObjectKey($0) != nil || !isSkipped($0) }
        for error in skipped {
            notes.advise(at: error.location, error.what, "no server uses it, so it is skipped", instead: error.instead)
        }
        return rest
    }
}
