/// The output of a program, such as `helm template`. Readers take it like a named file, and it exists only in memory.
package struct GeneratedText: Sendable {
    /// A reason why the cluster may get other objects than these.
    package struct Gap: Sendable {
        /// Its name in a policy file.
        package let id: String
        /// Says what is unknown, and how to supply it.
        package let clause: String
        package let location: InputLocation

        package init(_ id: String, _ clause: String, at location: InputLocation) {
            self.id = id
            self.clause = clause
            self.location = location
        }
    }

    package let file: SourceFile
    /// The name of a model that has no other file.
    package let title: String
    /// The file that a user edits to change it.
    package let editedFile: String
    /// The namespace of its objects that state none.
    package let namespace: String?
    /// The real paths of the files that kustomize has made it from. They are not read by themselves.
    package var sources: Set<String> = []
    package var gaps: [Gap] = []
    package var isOfChart: Bool = false

    package init(_ file: SourceFile, title: String, editedFile: String, namespace: String? = nil) {
        self.namespace = namespace
        self.file = file
        self.title = title
        self.editedFile = editedFile
    }
}
