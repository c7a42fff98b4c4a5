/// The output of a program, such as `helm template`. Readers take it like a named file, and it exists only in memory.
package struct GeneratedText: Sendable {
    package let file: SourceFile
    /// The name of a model that has no other file.
    package let title: String
    /// The file that a user edits to change it.
    package let editedFile: String
    /// The namespace of its objects that state none.
    package let namespace: String?

    package init(_ file: SourceFile, title: String, editedFile: String, namespace: String? = nil) {
        self.namespace = namespace
        self.file = file
        self.title = title
        self.editedFile = editedFile
    }
}
