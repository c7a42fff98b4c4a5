import Manifests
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
        self.patches = patches.map { $0.node(at: location) }
        self.objects = objects.map { $0.node(at: location) }
    }
}
