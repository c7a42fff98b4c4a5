import Parallelism
package import SavedText
package import SystemModel

/// Changes that are applied to a model's files as they are read: from a `--patch` folder, or a patch under evaluation.
package struct ModelPatch: Sendable {
    /// YAML that is added to the values of a chart.
    package var values: String?
    /// Each object replaces the object of the same name, or is added.
    var objects: [YAMLNode] = []
    var patches: [YAMLNode] = []
    /// The object changes caused by values, or by patching a resource that the input lacks.
    package var equivalentObjects: [YAMLNode] = []
    package var equivalentPatches: [YAMLNode] = []
    /// The equivalents are left out if Helm renders the values.
    package var areEquivalentsOfValues = false
    /// New texts of other files, by path.
    package var texts: [String: String] = [:]
    package var outcome: PatchOutcome?

    /// It changes nothing but a chart's values.
    package var hasOnlyValues: Bool {
        (objects + patches + equivalentObjects + equivalentPatches).isEmpty && texts.isEmpty && outcome == nil
    }

    package init(values: String? = nil) { self.values = values }

    package init(patches: [Fragment], objects: [Fragment] = [], at location: InputLocation) {
        (self.patches, self.objects) = (patches.map { $0.node(at: location) }, objects.map { $0.node(at: location) })
    }
}

/// Reads a model again with a patch.
package struct ModelRereader: Sendable {
    /// The model comes from `--chart`, so a patch's values take effect.
    package let rendersChart: Bool
    /// Nil if the result can't be read.
    package let read: @Sendable (ModelPatch) -> LoadedModel?
    private let effects = Memo<Edits, Bool>()

    /// The edits of one of the input's clusters.
    package struct Edits: Equatable, Sendable {
        let cluster: String
        let change: FileChange

        package init(_ change: FileChange, of loaded: LoadedModel) {
            (cluster, self.change) = (loaded.model.name, change)
        }
    }

    package init(rendersChart: Bool = false, read: @escaping @Sendable (ModelPatch) -> LoadedModel?) {
        (self.rendersChart, self.read) = (rendersChart, read)
    }

    /// Whether the last of some edits has its effect. `check` runs once for them, because many plans begin alike.
    package func confirms(_ edits: Edits, by check: () -> Bool) -> Bool { effects.value(for: edits, check) }
}

extension ModelDirectory {
    mutating func applyPatch(_ patch: ModelPatch, _ log: DiagnosticLog) {
        let isRendered = patch.areEquivalentsOfValues && files.keys.contains { inputFiles.generatedText(at: $0) != nil }
        for object in (isRendered ? [] : patch.equivalentObjects) + patch.objects {
            guard let key = ObjectKey(object) else { continue }
            if let old = ListedObject.all(in: manifests).last(where: { $0.key.matches(key) }) {
                // A file that is applied with -n leaves the namespace out.
                let path = ["metadata", "namespace"]
                let placed = key.namespace == nil ? object.setting(path, to: old.node.value(at: path)) : object
                manifests = ListedObject.editing(manifests, [old.position: placed])
            } else if key.isWorkload || key.kind == "ConfigMap" {
                // A patch only changes such objects, and never adds one.
                rejectUnknownTarget(object, log)
            } else {
                manifests.append(object)
            }
        }
        for change in (isRendered ? [] : patch.equivalentPatches) + patch.patches { applyPatch(change, log) }
        outcomes += [patch.outcome].compactMap(\.self)
    }

    private func rejectUnknownTarget(_ patch: YAMLNode, _ log: DiagnosticLog) {
        log.error(
            at: patch.location, "a patch of \(ObjectKey(patch)?.reference ?? "an object without kind and name")",
            "the input has no such object", instead: "pass the files that the patch was made for")
    }

    private mutating func applyPatch(_ patch: YAMLNode, _ log: DiagnosticLog) {
        let key = ObjectKey(patch)
        guard let old = ListedObject.all(in: manifests).last(where: { key?.matches($0.key) == true }) else {
            return rejectUnknownTarget(patch, log)
        }
        var changed = MergePatch.apply(patch, to: old.node)
        if OperatorResource(changed) != nil {
            let mark = Fragment.string("true").node(at: patch.location)
            changed = changed.setting(["metadata", "annotations", OperatorResource.patchedAnnotation], to: mark)
        }
        manifests = ListedObject.editing(manifests, [old.position: changed])
    }
}
