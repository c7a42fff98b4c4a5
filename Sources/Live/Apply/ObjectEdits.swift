import Manifests
import Rollouts
import SavedText
import SystemModel

/// An object as it is, and as the plan wants it.
struct ObjectEdit {
    /// Nil if it does not exist.
    let old: Fragment?
    var new: Fragment

    static let lastApplied: [String] = ["metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"]

    /// Some fields keep their old values: the rollout itself sets a StatefulSet's strategy and size, and the API server
    /// sets the status and the versions.
    init(from old: Fragment?, to new: Fragment) {
        self.old = old
        self.new = new
        guard let old else { return }
        var preservedPaths: [[String]] = []
        if old.text("kind") == "StatefulSet" { preservedPaths = [["spec", "updateStrategy"], ["spec", "replicas"]] }
        preservedPaths += [["status"], ["metadata", "generation"], ["metadata", "resourceVersion"]]
        for path in preservedPaths {
            self.new[at: path] = old[at: path]
        }
    }

    var name: ObjectName { new.objectName }

    var mergePatch: Fragment { MergePatch.difference(old, new) }

    /// Whether nothing changes, apart from kubectl's last-applied annotation.
    var isEmpty: Bool {
        var before = old ?? [:]
        var after = new
        before[at: Self.lastApplied] = ""
        after[at: Self.lastApplied] = ""
        return before.isSame(as: after)
    }

    var needsRecreation: Bool { old?.needsRecreation(toBecome: new) == true }

    var changesTemplate: Bool { old != nil && mergePatch[at: ["spec", "template"]] != nil }

    var changesImages: Bool {
        func images(_ object: Fragment?) -> [String?] {
            (object?[at: WorkloadPath.podSpec + ["containers"]]?.items ?? []).map { $0.text("image") }
        }
        return old != nil && images(old) != images(new)
    }
}

/// Finds the edits that a plan's manifests and patches still have to make. It only reads: the API server computes and
/// validates each result in a dry run.
struct PendingEdits {
    let client: KubernetesClient
    let folder: PlanFolder
    let change: ObjectChange
    /// The objects of the manifests.
    let objects: [Fragment]
    let recreationCheck: RecreationCheck

    /// The workloads come last, so that a pod that restarts finds everything that it needs.
    func all() throws(CallFailure) -> [ObjectEdit] {
        var edits = try objects.map(applying)
        var renamed: [(old: String, new: String)] = []
        for patch in change.patches {
            guard let edit = try patching(patch) else { continue }
            guard let generated = GeneratedConfigMap(edit.new) else {
                edits.append(edit)
                continue
            }
            renamed.append((generated.oldName, generated.name))
            if try client.get(generated.object.objectName) == nil { edits.append(try applying(generated.object)) }
        }
        // A generated ConfigMap gets a new name with its new content, so the workloads must refer to that name.
        let workloads = folder.plan.workloads
        for name in workloads where !renamed.isEmpty && !edits.contains(where: { $0.name.resource == name }) {
            if let live = try client.get(ObjectName(resource: name)) { edits.append(ObjectEdit(from: live, to: live)) }
        }
        var workloadEdits = edits.filter { workloads.contains($0.name.resource) }
        for index in workloadEdits.indices {
            for (old, new) in renamed {
                let template = workloadEdits[index].new[at: Fragment.templatePath]?.json ?? "{}"
                let changed = try Fragment(json: template.replacing(old, with: new))
                workloadEdits[index].new[at: Fragment.templatePath] = changed
            }
        }
        let otherEdits = edits.filter { !workloads.contains($0.name.resource) }
        return (otherEdits + workloadEdits).filter { !$0.isEmpty }
    }

    private func applying(_ manifest: Fragment) throws(CallFailure) -> ObjectEdit {
        var object = manifest
        let name = object.objectName
        let live = try client.get(name)
        if var edit = try recreating(live, as: object) {
            if live != nil { try recreationCheck.require(edit, changesOnly: plannedFields(of: name.resource)) }
            if live?[at: ObjectEdit.lastApplied] != nil {
                edit.new[at: ObjectEdit.lastApplied] = .string(manifest.json)
            }
            return edit
        }
        if object[at: ["spec", "updateStrategy", "rollingUpdate"]]?.entries != nil {
            // Otherwise these settings would be merged with the rollout's temporary OnDelete, which is invalid.
            object[at: ["spec", "updateStrategy", "type"]] = "RollingUpdate"
        }
        // kubectl apply removes only the fields that its annotation lists. Flux and kubectl create leave none.
        if let live, live[at: ObjectEdit.lastApplied] == nil, let removals = change.removals?[name.reference] {
            let patch = MergePatch.combining(object, removals: try Fragment(json: removals))
            let result = try client.patch(name, type: "strategic", patch.json, options: ["--dry-run=server"])
            return ObjectEdit(from: live, to: result ?? live)
        }
        do {
            let result = try client.objects(
                ["apply", "--dry-run=server", "-f", "-"], in: name.namespace, input: object.json)
            guard let live else { return ObjectEdit(from: nil, to: object) }
            return ObjectEdit(from: live, to: result.first ?? object)
        } catch {
            // A new binding can't be validated before its role exists, nor a new object before its namespace.
            guard live == nil, error.description.contains("(NotFound)") else { throw error }
            return ObjectEdit(from: nil, to: object)
        }
    }

    /// An older plan lists no fields, and neither does that of a chart without a release. It may then change the
    /// template and the immutable fields.
    private func plannedFields(of resource: String) -> [String] {
        change.changedFields?[resource] ?? AppliedForm.immutableFields + ["template"]
    }

    private func patching(_ patch: ObjectChange.Patch) throws(CallFailure) -> ObjectEdit? {
        let name = ObjectName(resource: patch.resource)
        let isGenerated = patch.isGeneratedConfigMap
        guard let live = try client.get(name) else {
            // Once the change is in the repository, a sync prunes the old ConfigMap.
            if isGenerated { return nil }
            if change.recreated.contains(patch.resource),
                let copy = try SetRecreation(client: client, resource: patch.resource).savedCopy()
            {
                return ObjectEdit(from: nil, to: copy)
            }
            throw CallFailure("\(patch.resource) does not exist")
        }
        let arguments = ["patch", "--local", "-f", "-", "--type", patch.type, "--patch-file", folder.path(patch.file)]
        if isGenerated || change.recreated.contains(patch.resource),
            let locallyPatched = try client.objects(arguments, input: live.json).first
        {
            // A generated ConfigMap may be immutable.
            if isGenerated { return ObjectEdit(from: live, to: locallyPatched) }
            if let edit = try recreating(live, as: locallyPatched) { return edit }
        }
        // The API server drops a field that an operator's CRD lacks, and only warns.
        let options = ["--dry-run=server"] + (patch.isCustomResource ? ["--warnings-as-errors"] : [])
        let result = try client.patch(name, type: patch.type, folder.text(of: patch.file), options: options)
        return result.map { ObjectEdit(from: live, to: $0) }
    }

    /// Nil unless the plan recreates this StatefulSet, and has not done so yet.
    private func recreating(_ live: Fragment?, as object: Fragment) throws(CallFailure) -> ObjectEdit? {
        let resource = object.objectName.resource
        guard change.recreated.contains(resource) else { return nil }
        guard let live else {
            var held = object
            held[at: ["spec", "updateStrategy"]] = ["type": "OnDelete"]
            held[at: ["spec", "replicas"]] = .plain("\(folder.plan.finalSize(of: resource))")
            return ObjectEdit(from: nil, to: held)
        }
        guard live.needsRecreation(toBecome: object) else { return nil }
        // A merge would keep the fields that only the live template has, and restart no pod.
        var wanted = object
        if change.newTemplates?.contains(resource) == false {
            wanted[at: Fragment.templatePath] = live[at: Fragment.templatePath]
        }
        return try SetRecreation(client: client, resource: resource).edit(from: live, to: wanted)
    }
}

/// A ConfigMap from kustomize's configMapGenerator, under the name that kustomize gives its new content.
///
/// If it were changed in place, the same change in the repository would rename it, and restart all pods again.
struct GeneratedConfigMap {
    let oldName: String
    let name: String
    let object: Fragment

    init?(_ changed: Fragment) {
        guard changed.text("kind") == "ConfigMap", let oldName = changed.text("metadata", "name"),
            let stem = ObjectChange.generatorName(ofConfigMap: oldName)
        else { return nil }
        self.oldName = oldName
        name = "\(stem)-\(Self.hash(of: changed))"
        var object = changed
        object[at: ["metadata"]] = ["name": .string(name)]
        object[at: ["metadata", "labels"]] = changed[at: ["metadata", "labels"]]
        self.object = object
    }

    /// kustomize, api/hasher: the start of the SHA-256 of Go's JSON, with five digits replaced so that no word results.
    private static func hash(of object: Fragment) -> String {
        let escapes: [Unicode.Scalar: String] = [
            "<": "\\u003c", ">": "\\u003e", "&": "\\u0026", "\r": "\\r", "\u{2028}": "\\u2028", "\u{2029}": "\\u2029",
        ]
        func quoted(_ text: String) -> String {
            let parts = text.unicodeScalars.map {
                escapes[$0] ?? String(Fragment.json(String($0)).unicodeScalars.dropFirst().dropLast())
            }
            return "\"\(parts.joined())\""
        }
        let maps = ["binaryData", "data"].compactMap { key in
            object[key]?.entries.map { entries in
                let pairs = entries.sorted { $0.key < $1.key }.map {
                    "\(quoted($0.key)):\(quoted($0.value.text ?? ""))"
                }
                return "\"\(key)\":{\(pairs.joined(separator: ","))},"
            }
        }
        let digits = SHA256.digits(of: Array("{\(maps.joined())\"kind\":\"ConfigMap\",\"name\":\"\"}".utf8))
        let letters: [Character: Character] = ["0": "g", "1": "h", "3": "k", "a": "m", "e": "t"]
        return String(digits.prefix(10).map { letters[$0] ?? $0 })
    }
}
