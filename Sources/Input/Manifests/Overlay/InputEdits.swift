package import InputFields
package import SavedText
package import SystemModel

/// The changes that a what-if argument such as `storage=local` makes to the input while a model is read. They apply
/// after the user's patch folders, and before a patch that the planner evaluates.
package struct InputEdits: Sendable {
    /// Merge patches of objects.
    package var patches: [Fragment] = []
    package var added: [Fragment] = []
    package var removed: Set<ObjectKey> = []
    /// The number of servers changes, so the roles and the placement in a patch folder no longer fit.
    package var resizesCluster: Bool = false
    /// Changes the workers, the placement and the roles of the model that was read.
    package var arrange: @Sendable (inout SystemModel) -> Notes = { _ in Notes() }
    /// The location of the new values, for messages.
    package var location: InputLocation = .option("")

    package init() {}

    /// The documents with the patches and the removals. Applying them twice is the same as applying them once.
    package func applied(to documents: [YAMLNode]) -> [YAMLNode] {
        guard !patches.isEmpty || !removed.isEmpty else { return documents }
        let patchesByName = Dictionary(grouping: patches.map { $0.node(at: location) }) { ObjectKey($0)?.name }
        var edits: [ListedObject.Position: YAMLNode?] = [:]
        for object in ListedObject.all(in: documents) {
            let matchingPatches = patchesByName[object.key.name, default: []].filter {
                ObjectKey($0)?.matches(object.key) == true
            }
            if removed.contains(object.key) {
                edits.updateValue(nil, forKey: object.position)
            } else if !matchingPatches.isEmpty {
                edits[object.position] = matchingPatches.reduce(object.node) { MergePatch.apply($1, to: $0) }
            }
        }
        return ListedObject.editing(documents, edits)
    }
}
