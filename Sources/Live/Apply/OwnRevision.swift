import Manifests
import Patching
import Rollouts
import SystemModel

/// Digests of the pod templates and their ConfigMaps as the rollout has found or written them. The rollout deletes pods
/// only while these are unchanged, so that it never rolls out somebody else's ("foreign") change.
struct OwnRevision: Codable {
    /// Keyed by resource, such as `statefulset/redis`. Claim templates have a descriptive key of their own.
    private var digests: [String: String] = [:]
    /// The templates have the plan's change.
    var isChanged: Bool = false

    /// Computes the digests from the live workloads and the ConfigMaps that they use.
    init(of workloads: [String], _ client: KubernetesClient) throws(CallFailure) {
        let objects = try client.objects(["get", "--ignore-not-found"] + workloads)
        for object in objects {
            digests[object.objectName.resource] = Self.digest(object[at: Fragment.templatePath])
            let claims: Fragment = ["claims": object[at: ["spec", "volumeClaimTemplates"]] ?? []]
            digests["the claim templates of \(object.objectName.resource)"] = Self.digest(claims)
        }
        let configMapResources = Set(objects.flatMap(\.configMapNames)).sorted().map { "configmap/\($0)" }
        guard !configMapResources.isEmpty else { return }
        for map in try client.objects(["get", "--ignore-not-found"] + configMapResources) {
            digests[map.objectName.resource] = Self.digest(["data": map["data"] ?? [:]])
        }
    }

    private static func digest(_ content: Fragment?) -> String {
        var content = content ?? [:]
        content[at: ["$patch"]] = nil
        content[at: ["metadata", "creationTimestamp"]] = nil
        return ObjectChange.Fingerprint.digest(of: content.json)
    }

    func changes(in now: OwnRevision) -> [String] { digests.filter { now.digests[$0.key] != $0.value }.keys.sorted() }

    func isForeign(_ workload: Fragment) -> Bool {
        guard let expectedDigest = digests[workload.objectName.resource] else { return false }
        return expectedDigest != Self.digest(workload[at: Fragment.templatePath])
    }

    /// Restores a workload's expected template from its ControllerRevision. Applying the plan's files again would not
    /// be enough, because that keeps the fields that somebody else has added.
    func restoreTemplate(of name: String, _ client: KubernetesClient) throws(CallFailure) {
        guard let live = try client.get(ObjectName(resource: name)), isForeign(live) else { return }
        let revisions = try client.objects(["get", "controllerrevisions"]).filter {
            $0[at: ["metadata", "ownerReferences"]]?.items?.first?.text("uid") == live.text("metadata", "uid")
        }
        let templates = revisions.compactMap { $0[at: ["data"] + Fragment.templatePath] }
        guard var template = templates.last(where: { Self.digest($0) == digests[name] }) else {
            throw CallFailure(
                "\(name) has somebody else's change of its pod template; take that back, or add --accept \(name) to "
                    + "roll it out too", isFinal: true)
        }
        template[at: ["$patch"]] = nil
        try client.setTemplate(of: live, to: template)
    }
}

extension KubernetesClient {
    /// Writes a pod template, but only under `updateStrategy: OnDelete`. Otherwise Kubernetes would restart the masters
    /// without a planned failover.
    func setTemplate(of live: Fragment, to template: Fragment) throws(CallFailure) {
        var changed = live
        changed[at: Fragment.templatePath] = template
        let edit = ObjectEdit(from: live, to: changed)
        guard !edit.isEmpty else { return }
        guard live.text("spec", "updateStrategy", "type") == "OnDelete" else {
            throw CallFailure("\(edit.name.resource) no longer has updateStrategy OnDelete")
        }
        try write(edit)
        try disown(edit.name)
    }
}

extension Fragment {
    static let templatePath: [String] = ["spec", "template"]
    private static let configMapFields: Set<String> = ["configMap", "configMapRef", "configMapKeyRef"]

    /// The names of the ConfigMaps that volumes and environment variables refer to.
    var configMapNames: [String] {
        guard let entries else { return (items ?? []).flatMap(\.configMapNames) }
        return entries.flatMap { entry -> [String] in
            guard Self.configMapFields.contains(entry.key) else { return entry.value.configMapNames }
            return entry.value["name"]?.texts ?? []
        }
    }

    func renamingConfigMaps(_ names: [String: String]) -> Fragment {
        if let items { return .list(items.map { $0.renamingConfigMaps(names) }) }
        var result = self
        for entry in entries ?? [] {
            if Self.configMapFields.contains(entry.key), let new = names[entry.value.text("name") ?? ""] {
                result[at: [entry.key, "name"]] = .string(new)
            } else {
                result[at: [entry.key]] = entry.value.renamingConfigMaps(names)
            }
        }
        return result
    }
}
