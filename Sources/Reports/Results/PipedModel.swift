/// What was piped in can't be read again: commands that go on with it name the file that it has to be saved to.
package enum PipedModel {
    private static let file = "FILE"

    /// As such a command names the model.
    package static func named(_ path: String) -> String { path == "-" ? file : path }

    /// Behind the first of them; empty for models that are files.
    static func explanation(of path: String) -> String {
        path.split(separator: " ").contains { $0 == file }
            ? " (\(file) stands for the piped input: save it as a file)" : ""
    }
}
