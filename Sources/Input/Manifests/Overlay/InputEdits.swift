package import SavedText
package import SystemModel

/// The edits that words such as `storage=local` make while a model is read. They come after the user's patch folders,
/// and before a patch that the planner evaluates.
package struct InputEdits: Sendable {
    /// Merge patches of objects.
    package var patches: [Fragment] = []
    package var added: [Fragment] = []
    package var removed: Set<ObjectKey> = []
    /// The number of servers changes, so the roles and the placement in a patch folder no longer fit.
    package var resizesCluster: Bool = false
    /// Changes the workers, the placement and the roles of the model that was read.
    package var arrange: @Sendable (inout SystemModel) -> Void = { _ in }
    /// The location of the new values, for messages.
    package var location: InputLocation = .option("")

    package init() {}

    /// The documents with the patches and the removals. Applying them twice is the same as applying them once.
    package func applied(to documents: [YAMLNode]) -> [YAMLNode] {
        guard !patches.isEmpty || !removed.isEmpty else { return documents }
        let patchesByName = Dictionary(grouping: patches.map { $0.node(at: location) }) { ObjectKey($0)?.name }
        var edits: [ListedObject.Position: YAMLNode?] = [:]
        for object in ListedObject.all(in: documents) {
            let own = patchesByName[object.key.name, default: []].filter { ObjectKey($0)?.matches(object.key) == true }
            if removed.contains(object.key) {
                edits.updateValue(nil, forKey: object.position)
            } else if !own.isEmpty {
                edits[object.position] = own.reduce(object.node) { MergePatch.apply($1, to: $0) }
            }
        }
        return ListedObject.editing(documents, edits)
    }
}
