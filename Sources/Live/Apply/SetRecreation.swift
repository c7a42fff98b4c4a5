import FoundationEssentials
import Manifests
import Rollouts
import SavedText
import SystemModel

/// Deletes a StatefulSet and creates it again, which is the only way to change an immutable field. Its pods and
/// claims stay. For the moment in between, a Secret has a copy of it.
struct SetRecreation {
    let client: KubernetesClient
    /// Such as `statefulset/redis`.
    let resource: String

    private var name: ObjectName { ObjectName(resource: resource) }
    private var secret: String { "rehearse-copy-\(resource.trimmingPrefix("statefulset/"))" }

    /// The live object with the spec of a manifest. The API server validates it under a name that is free.
    func edit(from live: Fragment, to manifest: Fragment) throws(CallFailure) -> ObjectEdit {
        var object = live
        object[at: ["spec"]] = manifest["spec"]
        for path in [["metadata", "labels"], ["metadata", "annotations"]] {
            if let added = manifest[at: path], added.entries != nil {
                object[at: path] = (live[at: path] ?? [:]).overlaid(with: added)
            }
        }
        // Without the annotation of an earlier kubectl rollout restart, every pod would be outdated.
        let restart = WorkloadPath.restartAnnotation
        object[at: restart] = manifest[at: restart] ?? live[at: restart]
        var edit = ObjectEdit(from: live, to: object)
        var candidate = Self.creatable(edit.new)
        candidate[at: ["metadata", "name"]] = "rehearse-dry-run"
        let validated = try client.objects(["create", "--dry-run=server", "-f", "-"], input: candidate.json)
        edit.new[at: ["spec"]] = validated.first?["spec"] ?? edit.new["spec"]
        return edit
    }

    /// The object without the fields that the API server sets, and without the last-applied annotation. With that
    /// annotation, kubectl would record the rollout's temporary fields as applied, and the user's next apply would
    /// remove them.
    private static func creatable(_ object: Fragment) -> Fragment {
        var object = object
        for key in ["resourceVersion", "uid", "generation", "creationTimestamp", "deletionTimestamp", "finalizers"] {
            object[at: ["metadata", key]] = nil
        }
        object[at: ["status"]] = nil
        object[at: ObjectEdit.lastApplied] = nil
        return object
    }

    func replace(with object: Fragment) throws(CallFailure) {
        try saveCopy(of: object)
        try client.run(
            ["replace", "--force", "--cascade=orphan", "--field-manager", KubernetesClient.fieldManager, "-f", "-"],
            input: Self.creatable(object).json)
        try finish()
    }

    /// For Helm, which creates it again.
    func delete(_ live: Fragment) throws(CallFailure) {
        try saveCopy(of: live)
        try client.run(["delete", resource, "--cascade=orphan"])
    }

    /// Fails if a copy exists, so `finish` must have ended any earlier recreation.
    private func saveCopy(of object: Fragment) throws(CallFailure) {
        try client.run(["create", "secret", "generic", secret, "--from-file=object=/dev/stdin"], input: object.json)
    }

    func savedCopy() throws(CallFailure) -> Fragment? {
        guard let text = try client.get(ObjectName(resource: "secret/\(secret)"))?.text("data", "object"),
            let json = Data(base64Encoded: text)
        else { return nil }
        return try Fragment(json: String(decoding: json, as: UTF8.self))
    }

    /// Ends a recreation, however far it has got. Afterwards the StatefulSet exists, and its copy does not.
    func finish() throws(CallFailure) {
        guard let copy = try savedCopy() else { return }
        let live = try client.get(name)
        if live?[at: ["metadata", "deletionTimestamp"]] != nil {
            throw CallFailure("\(resource) is still being deleted")
        }
        if live == nil {
            try client.run(
                ["create", "--field-manager", KubernetesClient.fieldManager, "-f", "-"],
                input: Self.creatable(copy).json)
        }
        var patch: Fragment = [:]
        for path in [ObjectEdit.lastApplied, WorkloadPath.restartAnnotation] where live?[at: path] == nil {
            patch[at: path] = copy[at: path]
        }
        if patch != [:] { try client.patch(name, patch.json) }
        try client.run(["delete", "secret/\(secret)", "--ignore-not-found"])
    }
}

extension Fragment {
    func needsRecreation(toBecome other: Fragment) -> Bool {
        !AppliedForm.immutableFields(changedFrom: node(at: .option("")), to: other.node(at: .option(""))).isEmpty
    }
}
