import Manifests
package import SavedText
package import SystemModel

/// Changes that are applied to a model's files as they are read: from a `--patch` folder, or a patch under evaluation.
package struct ModelPatch: Sendable {
    /// YAML that is added to the values of a chart.
    package var values: String?
    /// Each object replaces the object of the same name, or is added.
    var objects: [YAMLNode] = []
    /// Merge patches of existing objects.
    var patches: [YAMLNode] = []
    /// The objects and merge patches that have the same effect as the chart's values, or as a change of an operator's
    /// resource that the input lacks. They are used if Helm or the operator can't be asked for the result.
    package var equivalentObjects: [YAMLNode] = []
    package var equivalentPatches: [YAMLNode] = []
    /// The equivalents replace chart values, so they are skipped if Helm renders the chart.
    package var areEquivalentsOfValues = false
    /// The equivalent patches include edits to make by hand. No rendering shows those, so they always apply.
    package var hasEditsByHand = false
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
