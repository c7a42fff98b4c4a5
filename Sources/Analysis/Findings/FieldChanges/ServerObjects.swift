import Kubernetes
import Manifests
import ModelFile
import PodAnalysis
import SavedText
import SystemModel

/// The Kubernetes objects of one version of a cluster: the servers' workloads, the objects that they use, and those
/// that select them. `VersionPair` compares two of these.
final class ServerObjects {
    /// An object, or one of its keys, that the pods name.
    struct Reference: Hashable {
        let object: ObjectKey
        /// Nil if they use all keys.
        let key: String?
        /// The pods start without it.
        let isOptional: Bool
    }

    let loaded: LoadedModel
    let deployment: KubernetesDeployment
    /// The labels of the servers' pods.
    let labels: [Labels]
    /// The objects in the servers' namespace and the cluster-scoped ones. The dictionary's keys have a nil namespace.
    private(set) var all: [ObjectKey: ListedObject] = [:]
    /// The servers' workloads, or the custom resource that they are created from. It is never empty.
    let owners: [ObjectKey]
    private(set) var references: [Reference] = []

    /// Nil without Kubernetes.
    ///
    /// - Parameter written: objects from manifests, which replace the loaded ones of the same name.
    /// - Parameter deleted: loaded objects to leave out.
    init?(_ loaded: LoadedModel, written: [ListedObject], without deleted: [ObjectKey] = []) {
        guard let deployment = loaded.model.kubernetes else { return nil }
        self.loaded = loaded
        self.deployment = deployment
        labels = deployment.serverLabels
        if case .resource(let resource) = loaded.owner, resource.node != nil {
            owners = [ObjectKey(resource.kind, nil, resource.name)]
        } else {
            owners = deployment.roster.sets.map {
                ObjectKey($0.controller == .deployment ? "Deployment" : "StatefulSet", nil, $0.name)
            }
        }
        let namespace = deployment.roster.namespace
        let kept = loaded.editable.listed.filter { !deleted.contains(where: $0.key.matches) }
        for object in kept + written where object.key.namespace == nil || object.key.namespace == namespace {
            all[ObjectKey(object.key.kind, nil, object.key.name)] = object
        }
        let specs: [YAMLNode] = resource?["spec"].map { [$0] } ?? pods
        references = specs.flatMap(Self.references)
    }

    /// The custom resource of an operator.
    var resource: YAMLNode? { owners[0].isWorkload ? nil : all[owners[0]]?.node }
    var workloads: [EditableObjects.Workload] { loaded.editable.workloads }
    /// The pod spec of each workload.
    var pods: [YAMLNode] { workloads.compactMap { $0.node.at("spec.template.spec") } }
    var isFromDump: Bool { all[owners[0]]?.node.isFromCluster == true }
    var configuration: WrittenConfiguration? { loaded.writtenConfiguration }

    func owner(of workload: String) -> ObjectKey { owners.first { $0.name == workload } ?? owners[0] }
    func uses(_ object: ObjectKey) -> Bool { references.contains { $0.object == object } }

    /// The last value of a directive in the files.
    func directive(_ name: String) -> String? { configuration?.lines[name]?.last.flatMap { $0.isEmpty ? nil : $0 } }

    /// The keys of the objects that concern the servers.
    var related: Set<ObjectKey> {
        let used = Set(references.map(\.object) + owners)
        var claims = deployment.roster.sets.flatMap { set in (0..<set.replicas).flatMap(set.claims(ordinal:)) }
        claims += deployment.objects.persistentVolumeClaims.filter {
            used.contains(ObjectKey("PersistentVolumeClaim", nil, $0.name))
        }
        let claimNames = Set(claims.map(\.name))
        let storageClassNames = Set(
            claims.map { VolumeBinder.storageClass(of: $0, in: deployment.objects)?.name ?? $0.storageClass ?? "" })
        let relatedObjects = all.filter { key, object in
            if used.contains(key) || Self.secret(providedBy: object).map(used.contains) == true { return true }
            switch key.kind {
            case "Node", "LimitRange", "ResourceQuota": return true
            case "Pod": return deployment.roster.number(ofPod: key.name) != nil
            case "Namespace": return key.name == deployment.roster.namespace
            case "StorageClass": return storageClassNames.contains(key.name)
            case "PersistentVolumeClaim": return claimNames.contains(key.name)
            case "PersistentVolume":
                return object.node.at("spec.claimRef.name")?.text.map(claimNames.contains)
                    ?? storageClassNames.contains(object.node.at("spec.storageClassName")?.text ?? "")
            case "Service":
                return isSelected(byService: object.node)
                    || deployment.roster.sets.contains { $0.serviceName == key.name }
            case "StatefulSet", "Deployment", "ReplicaSet", "ReplicationController", "DaemonSet", "Job", "CronJob":
                return false
            default: return object.selectsServers(of: deployment, labels: labels)
            }
        }
        return Set(relatedObjects.keys)
    }

    func isSelected(byService service: YAMLNode) -> Bool {
        guard let selector = service.at("spec.selector"), selector.entries?.isEmpty == false else { return false }
        return labels.contains(where: LabelSelector(matchLabels: Labels(node: selector)).matches)
    }

    /// The Secret that a controller creates from this object.
    static func secret(providedBy object: ListedObject) -> ObjectKey? {
        guard object.key.kind == "Certificate" || object.key.kind.hasSuffix("Secret") else { return nil }
        let target = ["spec.secretName", "spec.target.name", "spec.destination.name"].compactMap(object.node.at).first
        return ObjectKey("Secret", nil, target?.text ?? object.key.name)
    }

    /// The commands of a container, and the files of the ConfigMaps that they name.
    func scripts(of container: YAMLNode) -> [String] {
        let commands = ["command", "args"].flatMap { container[$0]?.texts ?? [] }
        let files = loaded.editable.configMaps.flatMap { $0["data"]?.entries ?? [] }.filter { file in
            !file.key.hasSuffix(".conf") && commands.contains { $0.contains("/\(file.key)") }
        }
        return commands + files.compactMap(\.value.text)
    }

    // MARK: References

    /// The kind of object that each field names.
    private static let referringFields: [String: String] = [
        "configMap": "ConfigMap", "configMapRef": "ConfigMap", "configMapKeyRef": "ConfigMap",
        "additionalRedisConfig": "ConfigMap", "secret": "Secret", "secretRef": "Secret", "secretKeyRef": "Secret",
        "redisSecret": "Secret", "passwordSecret": "Secret", "certificate": "Secret",
        "persistentVolumeClaim": "PersistentVolumeClaim",
        "serviceAccountName": "ServiceAccount", "serviceAccount": "ServiceAccount",
        "priorityClassName": "PriorityClass",
    ]

    /// Searches a spec recursively for the fields in `referringFields`.
    private static func references(in node: YAMLNode) -> [Reference] {
        guard let entries = node.entries else { return (node.elements ?? []).flatMap(references) }
        return entries.flatMap { entry -> [Reference] in
            let value = entry.value
            let nameNode: YAMLNode = ["secretName", "claimName", "name"].compactMap(value.at).first ?? value
            guard let kind = referringFields[entry.key], let name = nameNode.text, !name.isEmpty else {
                return references(in: value)
            }
            let isBuiltIn =
                (kind == "ServiceAccount" && name == "default")
                || (kind == "PriorityClass" && name.hasPrefix("system-"))
            let isOptional = isBuiltIn || name == "kube-root-ca.crt" || value["optional"]?.text == "true"
            let namedKeys: [String] = ([value] + value.list("items")).compactMap { $0["key"]?.text }
            let keys: [String?] = namedKeys.isEmpty ? [nil] : namedKeys
            return keys.map { Reference(object: ObjectKey(kind, nil, name), key: $0, isOptional: isOptional) }
        }
    }
}

extension EditableObjects.Workload {
    var server: YAMLNode? { node.list("spec.template.spec.containers").first { $0["name"]?.text == container } }
}

extension YAMLNode {
    /// The decoded values of a Secret. They are only compared.
    var secretValues: [String: String] {
        var values: [String: String] = [:]
        for entry in self["data"]?.entries ?? [] {
            let text = entry.value.text ?? ""
            values[entry.key] = TextBytes.fromBase64(text).flatMap { String(validating: $0, as: UTF8.self) } ?? text
        }
        for entry in self["stringData"]?.entries ?? [] { values[entry.key] = entry.value.text ?? "" }
        return values
    }
}
