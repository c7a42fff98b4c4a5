import Synchronization

/// The output of a program that the command line ran, such as `helm template`. Readers take it like a named file, and
/// it exists only in memory.
package struct GeneratedText: Sendable {
    package let file: SourceFile
    /// The name of a model that has no other file.
    package let title: String
    /// The file that a user edits to change it.
    package let editedFile: String
    /// The namespace of its objects that state none.
    package let namespace: String?

    private static let registered = Mutex<[String: GeneratedText]>([:])

    package init(_ file: SourceFile, title: String, editedFile: String, namespace: String? = nil) {
        self.namespace = namespace
        (self.file, self.title, self.editedFile) = (file, title, editedFile)
    }

    /// Registers `word` as the name of this text among the paths of a model.
    package func register(as word: String) { Self.registered.withLock { $0[word] = self } }

    package static func named(_ word: String) -> GeneratedText? { registered.withLock { $0[word] } }

    /// The text with the given path, as it appears in locations and results.
    package static func at(path: String) -> GeneratedText? {
        registered.withLock { all in all.values.first { $0.file.path == path } }
    }
}
