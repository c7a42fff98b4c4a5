/// Piped input can't be read again, so follow-up commands name the file to which it must be saved.
package enum PipedModel {
    private static let file = "FILE"

    /// The model's name in such a command.
    package static func named(_ path: String) -> String { path == "-" ? file : path }

    /// Printed after the first such command; empty for models that are files.
    package static func explanation(of path: String) -> String {
        path.split(separator: " ").contains { $0 == file }
            ? " (\(file) stands for the piped input: save it as a file)" : ""
    }
}
